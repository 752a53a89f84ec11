/** The `add-nodes` command and all of its options. */

import { logIndex, nodeId, term, type NodeId } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { sortedIds } from '#etcd/raft/membership/configuration.ts';
import type { ReadOnlyOption } from '#etcd/raft/raft-state.ts';
import { EMPTY_SNAPSHOT, type Snapshot } from '#etcd/raft/state.ts';
import type { DirectiveHandler, NodeOptions } from '#node/conformance/raft/environment.ts';
import {
  argumentOf,
  flagOf,
  numberOf,
  parseNumber,
  positionals,
  valueOf,
  type Directive,
} from '#node/conformance/raft/script.ts';

function idsOf(directive: Directive, key: string): NodeId[] {
  return sortedIds(
    (argumentOf(directive, key)?.values ?? []).map((value) =>
      nodeId(BigInt(parseNumber(value, key))),
    ),
  );
}

/** The numeric settings, by their names in scripts. */
const LIMITS = {
  inflight: 'maxInflightMessages',
  'max-committed-size-per-ready': 'maxCommittedSizePerReady',
  'max-size-per-msg': 'maxSizePerMessage',
  'max-inflight-bytes': 'maxInflightBytes',
  'max-uncommitted-size': 'maxUncommittedSize',
} as const;

function optionsOf(directive: Directive, readOnly: ReadOnlyOption): NodeOptions {
  const limits: Partial<Record<(typeof LIMITS)[keyof typeof LIMITS], number>> = {};
  for (const [key, setting] of Object.entries(LIMITS)) {
    const value = numberOf(directive, key);
    if (value !== undefined) limits[setting] = value;
  }
  return {
    asyncStorageWrites: flagOf(directive, 'async-storage-writes'),
    preVote: flagOf(directive, 'prevote'),
    checkQuorum: flagOf(directive, 'checkquorum'),
    disableConfChangeValidation: flagOf(directive, 'disable-conf-change-validation'),
    stepDownOnRemoval: flagOf(directive, 'step-down-on-removal'),
    disableProposalForwarding: flagOf(directive, 'disable-proposal-forwarding'),
    readOnly,
    ...limits,
  };
}

/** `add-nodes N`: starts N nodes, from a snapshot if the arguments describe one. */
export const addNodes: DirectiveHandler = (env, directive) => {
  const count = parseNumber(positionals(directive)[0], directive.command);
  const hasBootstrap = ['voters', 'learners', 'index', 'content'].some(
    (key) => argumentOf(directive, key) !== undefined,
  );
  const index = numberOf(directive, 'index') ?? 0;
  const readOnly = valueOf(directive, 'read-only') ?? 'safe';
  if (readOnly !== 'safe' && readOnly !== 'lease-based')
    return `invalid read-only option "${readOnly}"`;
  if (hasBootstrap && index <= 1) return 'index must be specified as > 1 due to bootstrap';
  const snapshot: Snapshot = hasBootstrap
    ? {
        index: logIndex(index),
        term: term(1),
        confState: {
          voters: idsOf(directive, 'voters'),
          votersOutgoing: [],
          learners: idsOf(directive, 'learners'),
          learnersNext: [],
          autoLeave: false,
        },
        data: utf8(valueOf(directive, 'content') ?? ''),
      }
    : EMPTY_SNAPSHOT;
  for (let i = 0; i < count; i++)
    env.addNode(optionsOf(directive, readOnly), snapshot, flagOf(directive, 'record-snapshots'));
  return undefined;
};
