/**
 * Computes the configuration that results from a change (paper §6; dissertation §4). The functions
 * are pure, so a rejected change has no effect.
 */

import { assert } from '#base/assert.ts';
import { NO_NODE, type NodeId } from '#base/brand.ts';
import { isJoint, sortedIds, type Configuration } from '#etcd/raft/membership/configuration.ts';
import {
  classifyConfChange,
  type ConfChangeSingle,
  type ConfChangeV2,
} from '#etcd/raft/membership/conf-change-entry.ts';
import type { ConfState } from '#etcd/raft/state.ts';

/** Why a change was rejected. See {@link formatConfChangeError}. */
export type ConfChangeError =
  | 'already-joint'
  | 'zero-voter-joint'
  | 'not-joint'
  | 'simple-while-joint'
  | 'removed-all-voters'
  | 'more-than-one-voter';

const ERROR_TEXTS: Readonly<Record<ConfChangeError, string>> = {
  'already-joint': 'config is already joint',
  'zero-voter-joint': "can't make a zero-voter config joint",
  'not-joint': "can't leave a non-joint config",
  'simple-while-joint': "can't apply simple config change in joint config",
  'removed-all-voters': 'removed all voters',
  'more-than-one-voter': 'more than one voter changed without entering joint config',
};

/** Returns etcd's message for a rejected change. */
export const formatConfChangeError = (error: ConfChangeError): string => ERROR_TEXTS[error];

/**
 * The result of a change. `fresh` lists the nodes whose progress is reset because they were added
 * or re-added.
 */
export type ConfChangeOutcome =
  | { readonly ok: true; readonly config: Configuration; readonly fresh: ReadonlySet<NodeId> }
  | { readonly ok: false; readonly error: ConfChangeError };

/** A mutable configuration under construction. */
interface Draft {
  readonly voters: Set<NodeId>;
  readonly outgoing: Set<NodeId>;
  readonly learners: Set<NodeId>;
  readonly learnersNext: Set<NodeId>;
  readonly fresh: Set<NodeId>;
}

const draftOf = (config: Configuration): Draft => ({
  voters: new Set(config.voters),
  outgoing: new Set(config.outgoing),
  learners: new Set(config.learners),
  learnersNext: new Set(config.learnersNext),
  fresh: new Set(),
});

const reject = (error: ConfChangeError): ConfChangeOutcome => ({ ok: false, error });

function finish(draft: Draft, autoLeave: boolean): ConfChangeOutcome {
  for (const id of draft.learners) {
    assert(!draft.voters.has(id) && !draft.outgoing.has(id), () => `learner ${id} is also a voter`);
  }
  for (const id of draft.learnersNext)
    assert(draft.outgoing.has(id), () => `next learner ${id} is not in the outgoing half`);
  const config: Configuration = {
    voters: sortedIds(draft.voters),
    outgoing: sortedIds(draft.outgoing),
    learners: sortedIds(draft.learners),
    learnersNext: sortedIds(draft.learnersNext),
    autoLeave,
  };
  return { ok: true, config, fresh: draft.fresh };
}

const isKnown = (draft: Draft, id: NodeId): boolean =>
  draft.voters.has(id) || draft.outgoing.has(id) || draft.learners.has(id);

function addVoter(draft: Draft, id: NodeId): void {
  if (!isKnown(draft, id)) draft.fresh.add(id);
  draft.learners.delete(id);
  draft.learnersNext.delete(id);
  draft.voters.add(id);
}

function addLearner(draft: Draft, id: NodeId): void {
  if (!isKnown(draft, id)) draft.fresh.add(id);
  draft.voters.delete(id);
  draft.learnersNext.delete(id);
  // An outgoing voter becomes a learner only on leaving the joint configuration, because no node
  // may be both.
  if (draft.outgoing.has(id)) draft.learnersNext.add(id);
  else draft.learners.add(id);
}

function removeNode(draft: Draft, id: NodeId): void {
  draft.voters.delete(id);
  draft.learners.delete(id);
  draft.learnersNext.delete(id);
  draft.fresh.delete(id);
}

function applyOperations(
  draft: Draft,
  changes: readonly ConfChangeSingle[],
): ConfChangeError | undefined {
  for (const { type, nodeId } of changes) {
    if (nodeId === NO_NODE) continue; // etcd turns a rejected change into one for node 0
    if (type === 'add-node') addVoter(draft, nodeId);
    else if (type === 'add-learner-node') addLearner(draft, nodeId);
    else if (type === 'remove-node') removeNode(draft, nodeId);
  }
  return draft.voters.size === 0 ? 'removed-all-voters' : undefined;
}

/** Counts the IDs that are in exactly one of the sets. */
function symmetricDifference(a: ReadonlySet<NodeId>, b: ReadonlySet<NodeId>): number {
  let n = 0;
  for (const id of a) if (!b.has(id)) n += 1;
  for (const id of b) if (!a.has(id)) n += 1;
  return n;
}

/**
 * Applies a change to at most one voter, which guarantees that old and new majorities overlap
 * (dissertation §4.1).
 */
export function simpleChange(
  config: Configuration,
  changes: readonly ConfChangeSingle[],
): ConfChangeOutcome {
  if (isJoint(config)) return reject('simple-while-joint');
  const draft = draftOf(config);
  const error = applyOperations(draft, changes);
  if (error !== undefined) return reject(error);
  const before = new Set(config.voters);
  if (symmetricDifference(before, draft.voters) > 1) return reject('more-than-one-voter');
  return finish(draft, false);
}

/**
 * Enters a joint configuration. The current voters become the outgoing half, and the operations
 * apply to the incoming half.
 */
export function enterJoint(
  config: Configuration,
  autoLeave: boolean,
  changes: readonly ConfChangeSingle[],
): ConfChangeOutcome {
  if (isJoint(config)) return reject('already-joint');
  if (config.voters.length === 0) return reject('zero-voter-joint');
  const draft = draftOf(config);
  for (const id of config.voters) draft.outgoing.add(id);
  const error = applyOperations(draft, changes);
  return error === undefined ? finish(draft, autoLeave) : reject(error);
}

/** Drops the outgoing half and turns `learnersNext` into learners. */
export function leaveJoint(config: Configuration): ConfChangeOutcome {
  if (!isJoint(config)) return reject('not-joint');
  const draft = draftOf(config);
  for (const id of draft.learnersNext) draft.learners.add(id);
  draft.learnersNext.clear();
  draft.outgoing.clear();
  return finish(draft, false);
}

/** Applies a change with the transition that it requests. */
export function changeConfiguration(
  config: Configuration,
  change: ConfChangeV2,
): ConfChangeOutcome {
  const plan = classifyConfChange(change);
  if (plan.type === 'leave-joint') return leaveJoint(config);
  return plan.type === 'enter-joint'
    ? enterJoint(config, plan.autoLeave, change.changes)
    : simpleChange(config, change.changes);
}

/**
 * Rebuilds the configuration from a snapshot or the storage.
 * @throws AssertionError if the state is inconsistent
 */
export function restoreConfiguration(state: ConfState): Configuration {
  const voters = state.voters.length + state.votersOutgoing.length;
  assert(
    voters > 0 || state.learners.length === 0,
    () => `${state.learners.length} learners and ${voters} voters`,
  );
  const outcome = finish(
    {
      voters: new Set(state.voters),
      outgoing: new Set(state.votersOutgoing),
      learners: new Set(state.learners),
      learnersNext: new Set(state.learnersNext),
      fresh: new Set(),
    },
    state.autoLeave,
  );
  assert(outcome.ok, 'an empty configuration change must be accepted');
  return outcome.config;
}
