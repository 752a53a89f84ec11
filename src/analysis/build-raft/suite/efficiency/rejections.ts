/**
 * Explains a slow search for the last matching entry. It reads the fields of the API's messages, so
 * it finds nothing in other formats, and has no influence on the verdict.
 */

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
    repeated && fact('probe-repeated', repeated.receiver, valuesOf(repeated)),
    ignored && fact('hint-ignored', ignored.receiver, valuesOf(ignored)),
    short && fact('hint-too-short', short.sender, valuesOf(short)),
  ].filter((one) => one !== undefined);
}
