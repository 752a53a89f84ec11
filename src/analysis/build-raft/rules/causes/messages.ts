/** Reads a message by its shape, so that a solution's own message types are understood too. */

import { messageOf } from '#analysis/build-raft/rules/causes/history.ts';
import { leavesOf } from '#analysis/build-raft/rules/causes/own-fields.ts';
import type { RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import { shapeOf } from '#analysis/build-raft/rules/message-shape.ts';
import type { RaftMessage, Snapshot } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';

const partsOf = (call: HandlerRan): unknown[] => Object.values(messageOf(call) ?? {});

const isSnapshot = (part: unknown): part is Snapshot =>
  typeof part === 'object' &&
  part !== null &&
  'store' in part &&
  'index' in part &&
  typeof part.index === 'number' &&
  'term' in part &&
  typeof part.term === 'number';

export const receivedSnapshot = (call: HandlerRan): Snapshot | undefined =>
  partsOf(call).find(isSnapshot);

export const receivesSnapshot = (call: HandlerRan): boolean =>
  messageOf(call)?.type === 'InstallSnapshot' || receivedSnapshot(call) !== undefined;

/** Whether a call's message has no room for entries or a snapshot. Go sends no entries as null. */
export const isBare = (call: HandlerRan): boolean =>
  partsOf(call).every((part) => typeof part !== 'object') &&
  messageOf(call)?.['prevLogIndex'] === undefined;

/** Whether a call's message has neither entries nor a snapshot. */
export const isEmpty = (call: HandlerRan): boolean =>
  partsOf(call).every((part) => typeof part !== 'object' || Object.keys(part ?? {}).length === 0);

const hasEntry = (part: unknown): boolean =>
  typeof part === 'object' &&
  part !== null &&
  ('command' in part || Object.values(part).some(hasEntry));

/** Whether a call's message has log entries or a snapshot, which stands for entries. */
export const receivesEntries = (call: HandlerRan): boolean =>
  receivesSnapshot(call) || partsOf(call).some(hasEntry);

/** Finds a field of a call's message, other than its term, that has this value. */
export const fieldWith = (call: HandlerRan, value: number): string | undefined =>
  Object.entries(messageOf(call) ?? {}).find(([key, own]) => key !== 'term' && own === value)?.[0];

const REJECTION = /reject|refus|fail|nack|mismatch|conflict/i;
const ACCEPTANCE = /succe|accept|match|ok$|ack$/i;

/**
 * Whether a call's message accepts a request. Flags and words such as `ok: true` or `'rejected'`
 * decide. A reply that has none must contain the index, at any depth.
 */
export function confirms(call: HandlerRan, index: number): boolean {
  const leaves = leavesOf(messageOf(call));
  const answers = leaves.flatMap(([path, value]) => {
    const word = typeof value === 'boolean' ? path : value;
    if (typeof word !== 'string') return [];
    if (REJECTION.test(word)) return value === false;
    return ACCEPTANCE.test(word) ? value !== false : [];
  });
  return answers.length > 0
    ? answers.every(Boolean)
    : leaves.some(([path, value]) => value === index && !/term$/i.test(path));
}

/** Returns the last index that a standard AppendEntries shows to match the leader's log. */
export function coveredBy(call: HandlerRan): number | undefined {
  const message = messageOf(call);
  const [previous, entries] = [message?.['prevLogIndex'], message?.['entries']];
  return typeof previous === 'number' && Array.isArray(entries)
    ? previous + entries.length
    : undefined;
}

/** Whether a field such as `preVote: true` or `kind: 'pre'` marks a message as a pre-vote. */
const isPreVote = (message: RaftMessage): boolean =>
  Object.entries(message).some(([key, value]) => {
    const word = value === true ? key : value;
    return typeof word === 'string' && /^(?:is)?pre/i.test(word);
  });

/** Whether a message is a standard vote reply with this answer. */
export const isVoteReply = (message: RaftMessage | undefined, isGranted: boolean): boolean =>
  message?.type === 'RequestVoteReply' &&
  message['voteGranted'] === isGranted &&
  !isPreVote(message);

/** Whether a message to an election's winner has the shape of the one that decided it. */
export function isLikeWinningVote(
  run: RunSoFar,
  message: RaftMessage,
  election: HandlerRan,
): boolean {
  const [last, ids] = [messageOf(election), run.members.map(({ id }) => id)];
  const shape = (one: RaftMessage): string => shapeOf(one, election.member, ids);
  return last !== undefined && shape(message) === shape(last);
}
