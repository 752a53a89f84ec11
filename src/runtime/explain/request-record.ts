/** Explanations that start from the record of one of the user's requests. */

import type { WhyFact, WhyReason } from '#protocol/explain/why.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { isRequestRecord, type RequestRecord } from '#protocol/request-record.ts';
import type { Selection } from '#protocol/selection.ts';
import { whyEntryNow, whyMember, whyNoLeader } from '#runtime/explain/cluster.ts';
import { cutBefore, processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  eventReason,
  feedReasons,
  simMemberNamed,
  stateReason,
  type ExplainContext,
  type Explanation,
} from '#runtime/explain/context.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { SimMember } from '#sim/state/sim-member.ts';

/** Longer than the timeouts of etcdctl and etcd. */
export const REQUEST_MICROS = 8_000_000;

type RecordItem = FeedItem & { readonly fact: RequestRecord };

const findRecord = (
  { run, now }: ExplainContext,
  matches: (item: RecordItem) => boolean,
): RecordItem | undefined =>
  run.recentFacts
    .filter((item): item is RecordItem => isRequestRecord(item.fact) && item.at <= now)
    .findLast(matches);

/** @param id the event that opened the request's call */
export const recordedFailure = (context: ExplainContext, id: number): RecordItem | undefined =>
  findRecord(context, (item) => item.id === id && item.fact.type === 'request-failed');

/** Returns the record that a selection stands for, unless it is a plain failure. */
function selectedRecord(context: ExplainContext, selection: Selection): RecordItem | undefined {
  return findRecord(context, ({ id, at, fact }) => {
    if (selection.type === 'event')
      return id === selection.id && at === selection.at && fact.type !== 'request-failed';
    if (fact.type !== 'write-settled') return false;
    const { entry } = fact.result;
    return selection.type === 'entry'
      ? entry?.index === selection.index && entry.term === selection.term
      : selection.type === 'request' && id === selection.id;
  });
}

/** The parts of a member's explanation that say why it lacks the latest writes. */
const LAG_FACTS: ReadonlySet<WhyFact['type']> = new Set<WhyFact['type']>([
  'behind',
  'missing-ack',
  'minority-side',
  'blocked',
  'commit-unknown',
  'not-applied',
  'slow-disk',
]);

function cutFromLeader(context: ExplainContext, member: SimMember): readonly WhyReason[] {
  const leader = leaderSimMember(context.run.sim.core);
  if (leader === undefined) return [];
  const { cut, known } = cutBefore(context, leader.actor, member.actor, context.end);
  return cut
    ? [stateReason(context, { type: 'blocked', from: leader.name, to: member.name }, known)]
    : [];
}

/** Explains a stale read by its member's lag, and a wait by its member's last stop and start. */
async function memberReasons(
  then: ExplainContext,
  { fact, member = '' }: RecordItem,
): Promise<readonly WhyReason[]> {
  const { reasons = [] } = (await whyMember(then, member)) ?? {};
  const slot = simMemberNamed(then, member);
  if (fact.type === 'read-stale') {
    const lag = [...reasons, ...whyNoLeader(then, slot)].filter((each) =>
      LAG_FACTS.has(each.fact.type),
    );
    const causes = lag.length > 0 || slot === undefined ? lag : cutFromLeader(then, slot);
    return [...causes, eventReason({ type: 'local-read' }, undefined)];
  }
  const actor = slot?.actor;
  const rule = eventReason({ type: 'no-timeout' }, undefined);
  if (fact.type === 'request-waiting' || actor === undefined) return [rule, ...reasons];
  const { known: back } = processStatusAt(then, actor, then.end);
  const gone = back && processStatusAt(then, actor, back.place).known;
  const wasStopped = fact.reason?.type === 'down' || fact.reason?.type === 'frozen';
  return [rule, ...(wasStopped ? [gone, back] : []).flatMap((each) => feedReasons(then, each))];
}

/** The record settles what the client's error left open. */
const withoutDoubt = (reason: WhyReason): WhyReason =>
  'effect' in reason.fact ? { ...reason, fact: { ...reason.fact, effect: 'none' } } : reason;

/**
 * Explains a selection that has a record, or returns undefined.
 * @param explain explains the selection from the trace alone
 */
export async function whyRecorded(
  context: ExplainContext,
  selection: Selection,
  explain: () => Promise<Explanation | undefined>,
): Promise<Explanation | undefined> {
  const item = selectedRecord(context, selection);
  if (item === undefined) return undefined;
  const { id, at, fact } = item;
  const said: WhyReason = { fact: { type: 'happened', item }, event: id, at, of: undefined };
  const since = Math.max(0, at - REQUEST_MICROS);
  let answer: Explanation | undefined;
  if (fact.type !== 'write-settled') {
    const then = await context.earlier(at, since);
    const reasons = then === undefined ? [] : await memberReasons(then, item);
    answer = { question: { type: 'event', item }, reasons, root: undefined };
  } else {
    answer = await explain();
    // After a reload, the events that settled an entry must be replayed.
    if (selection.type === 'entry' && answer && context.index.get(id) === undefined) {
      const then = await context.earlier(at, since);
      const old =
        then && (await whyEntryNow(then, selection.member, selection.index, selection.term));
      if (old !== undefined) answer = { ...old, question: answer.question, rootIn: then };
    }
  }
  return {
    question: { type: 'event', item },
    root: undefined,
    ...answer,
    reasons: [said, ...(answer?.reasons ?? []).map(withoutDoubt)],
  };
}
