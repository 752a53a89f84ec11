/** Explains a slow search for the last matching entry. It has no influence on the verdict. */

import { leavesOf } from '#analysis/build-raft/rules/causes/own-fields.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import type { Sent } from '#analysis/build-raft/suite/efficiency/traffic.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

interface Rejection {
  /** The follower's call that sent it, and the leader's call that received it. */
  readonly sender: HandlerRan;
  readonly receiver: HandlerRan;
  /** The `prevLogIndex` that was rejected, and the one that the leader tried next. */
  readonly index: number;
  readonly next: number;
  /** The `conflictIndex`, or 0 if there is none. */
  readonly hint: number;
}

function rejectionsIn(sent: readonly Sent[], calls: readonly HandlerRan[]): Rejection[] {
  return sent.flatMap(({ call: sender, to, message: { success, conflictIndex } }) => {
    if (success !== false || sender.event.type !== 'message') return [];
    const receiver = calls.find(({ member, cause }) => member === to && cause === sender.id);
    if (receiver === undefined) return [];
    const retry = sent.find(({ call }) => call.member === to && call.id >= receiver.id);
    const [index, next] = [sender.event.message['prevLogIndex'], retry?.message['prevLogIndex']];
    if (typeof index !== 'number' || typeof next !== 'number') return [];
    const hint = typeof conflictIndex === 'number' ? conflictIndex : 0;
    return { sender, receiver, index, next, hint };
  });
}

/** Finds a number in the leader's requests, in any format, that keeps falling by the same step. */
function constantBackup(search: readonly Sent[], member: string): Fact[] {
  const requests = search
    .filter(({ call }) => call.member === member)
    .map(({ call, message }) => ({ call, fields: new Map(leavesOf(message)) }));
  const moves = requests.flatMap(({ call, fields }, at) =>
    [...fields].flatMap(([field, to]) => {
      const from = requests[at - 1]?.fields.get(field);
      const falls = typeof from === 'number' && typeof to === 'number' && to < from;
      return falls ? { call, values: { member, field, from, to, step: from - to } } : [];
    }),
  );
  const move = moves.find(({ values: { field, step } }) => {
    const same = moves.filter(({ values }) => values.field === field && values.step === step);
    return same.length > 0.8 * requests.length;
  });
  return move === undefined ? [] : [fact('constant-backup', move.call, move.values)];
}

/** Tells a leader that does not follow the rejections apart from rejections that say too little. */
export function searchMistakes(
  search: readonly Sent[],
  calls: readonly HandlerRan[],
  names: { readonly member: string; readonly follower: string },
): Fact[] {
  const all = rejectionsIn(search, calls);
  /** Returns the first rejection that fits, if most of them do. */
  const typical = (fits: (one: Rejection) => boolean): Rejection | undefined =>
    2 * all.filter(fits).length > all.length ? all.find(fits) : undefined;
  const repeated = typical(({ index, next }) => next === index);
  const ignored = typical(({ hint, next }) => hint > 0 && hint < next);
  const short = typical(({ hint, index }) => hint >= index);
  const valuesOf = ({ index, next, hint }: Rejection) => ({ ...names, index, next, hint });
  return [
    ...constantBackup(search, names.member),
    repeated && fact('probe-repeated', repeated.receiver, valuesOf(repeated)),
    ignored && fact('hint-ignored', ignored.receiver, valuesOf(ignored)),
    short && fact('hint-too-short', short.sender, valuesOf(short)),
  ].filter((one) => one !== undefined);
}
