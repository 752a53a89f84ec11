/**
 * Node processing for scripts: handling a Ready, running the storage threads, delivering messages,
 * and repeating these until stable.
 */

import { isVoter } from '#etcd/raft/membership/configuration.ts';
import { decodeConfChange } from '#etcd/raft/membership/conf-change-entry.ts';
import { describeMessage, describeReady } from '#etcd/raft/text/describe.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { formatRaftError } from '#etcd/raft/error.ts';
import type { Message, MessageType } from '#etcd/raft/message.ts';
import { isEmptyHardState, type HardState, type Snapshot } from '#etcd/raft/state.ts';
import { isLocal, type Environment, type ScriptNode } from '#node/conformance/raft/environment.ts';
import { ScriptError } from '#node/conformance/raft/script.ts';

/** Number of rounds after which {@link stabilize} assumes an infinite loop. */
const ROUNDS_MAX = 10_000;

/** Handles a node's next Ready. */
export function processReady(env: Environment, id: number): void {
  const node = env.node(id);
  const ready = node.raw.ready();
  env.write(describeReady(ready));
  if (node.raw.settings.asyncStorageWrites) {
    for (const message of ready.messages) {
      if (message.type === 'MsgStorageAppend') node.appendWork.push(message);
      else if (message.type === 'MsgStorageApply') node.applyWork.push(message);
      else env.messages.push(message);
    }
    return;
  }
  save(node, ready.hardState, ready.snapshot, ready.entries);
  apply(node, ready.committedEntries);
  env.messages.push(...ready.messages);
  node.raw.advance();
}

function save(
  node: ScriptNode,
  hardState: HardState | undefined,
  snapshot: Snapshot | undefined,
  entries: readonly Entry[],
): void {
  if (hardState !== undefined && !isEmptyHardState(hardState)) node.storage.setHardState(hardState);
  if (snapshot === undefined) {
    node.storage.append(entries);
    return;
  }
  if (entries.length > 0)
    throw new ScriptError(`a snapshot and ${entries.length} entries at the same time`);
  const error = node.storage.applySnapshot(snapshot);
  if (error !== undefined) throw new ScriptError(`snapshot ${snapshot.index}: ${error}`);
  if (node.recordsSnapshots) node.history.push(snapshot);
}

function apply(node: ScriptNode, entries: readonly Entry[]): void {
  for (const { type, index, term, data } of entries) {
    const last = node.history.at(-1);
    if (last === undefined) throw new ScriptError('a node without history');
    const confState =
      type === 'EntryNormal'
        ? last.confState
        : node.raw.applyConfChange(decodeConfChange(type, data));
    node.history.push({ index, term, confState, data: last.data });
  }
}

function writeResponses(env: Environment, responses: readonly Message[]): void {
  env.write('Responses:\n');
  for (const message of responses) env.write(`${describeMessage(message)}\n`);
  env.messages.push(...responses);
}

/** Processes one item of a node's append work. */
export function processAppendThread(env: Environment, id: number): void {
  const node = env.node(id);
  const work = node.appendWork.shift();
  if (work === undefined) {
    env.write('no append work to perform');
    return;
  }
  env.write(`Processing:\n${describeMessage({ ...work, responses: [] })}\n`);
  save(node, work.hardState, work.snapshot, work.entries);
  writeResponses(env, work.responses);
}

/** Processes one item of a node's apply work. */
export function processApplyThread(env: Environment, id: number): void {
  const node = env.node(id);
  const work = node.applyWork.shift();
  if (work === undefined) {
    env.write('no apply work to perform');
    return;
  }
  env.write(`Processing:\n${describeMessage({ ...work, responses: [] })}\n`);
  apply(node, work.entries);
  writeResponses(env, work.responses);
}

/** A node whose messages are delivered or dropped. */
export interface Recipient {
  readonly id: number;
  readonly isDropping: boolean;
}

/** Returns whether a message matches the recipient and type. */
function isFor(message: Message, recipient: Recipient, type: MessageType | undefined): boolean {
  if (message.to !== BigInt(recipient.id) || (type !== undefined && message.type !== type))
    return false;
  return !(recipient.isDropping && isLocal(message));
}

export function deliverOne(env: Environment, message: Message): void {
  env.write(`${describeMessage(message)}\n`);
  const error = env.node(Number(message.to)).raw.step(message);
  if (error !== undefined) env.write(`${formatRaftError(error)}\n`);
}

export function dropOne(env: Environment, message: Message): void {
  env.write(`dropped: ${describeMessage(message)}\n`);
}

/** Delivers or drops queued messages and returns their count. */
export function deliver(
  env: Environment,
  recipients: readonly Recipient[],
  type: MessageType | undefined,
): number {
  let count = 0;
  for (const recipient of recipients) {
    const taken = env.messages.filter((message) => isFor(message, recipient, type));
    env.messages = env.messages.filter((message) => !isFor(message, recipient, type));
    count += taken.length;
    for (const message of taken) (recipient.isDropping ? dropOne : deliverOne)(env, message);
  }
  return count;
}

/** Runs these nodes until none has pending work. */
export function stabilize(env: Environment, ids: readonly number[]): void {
  for (let round = 0; round < ROUNDS_MAX; round++) {
    if (!stabilizeRound(env, ids)) return;
  }
  throw new ScriptError(`not stable after ${ROUNDS_MAX} rounds`);
}

function stabilizeRound(env: Environment, ids: readonly number[]): boolean {
  let isBusy = false;
  const run = (id: number, header: string, work: () => void): void => {
    isBusy = true;
    env.write(`> ${id} ${header}\n`);
    work();
  };
  for (const id of ids) {
    if (env.node(id).raw.hasReady())
      run(id, 'handling Ready', () => env.indented(() => processReady(env, id)));
  }
  for (const id of ids) {
    const recipient = { id, isDropping: false };
    if (env.messages.some((message) => isFor(message, recipient, undefined))) {
      run(id, 'receiving messages', () => env.indented(() => deliver(env, [recipient], undefined)));
    }
  }
  for (const id of ids) {
    const { appendWork } = env.node(id);
    if (appendWork.length === 0) continue;
    run(id, 'processing append thread', () => {
      while (appendWork.length > 0) env.indented(() => processAppendThread(env, id));
    });
  }
  for (const id of ids) {
    const { applyWork } = env.node(id);
    if (applyWork.length === 0) continue;
    run(id, 'processing apply thread', () => {
      while (applyWork.length > 0) env.indented(() => processApplyThread(env, id));
    });
  }
  return isBusy;
}

/** Returns whether the node is a voter in either half of its own configuration. */
export const isOwnVoter = ({ raw }: ScriptNode): boolean => isVoter(raw.configuration, raw.id);
