/** Problems about one request, which are real deliveries picked from a random history. */

import { assertDefined, elementAt } from '#base/assert.ts';
import { NO_NODE } from '#base/brand.ts';
import type { Prng } from '#base/prng.ts';
import type { RaftEvent } from '#etcd/raft/event.ts';
import type { AppendOutcome, ReplyProblem, VoteOutcome } from '#protocol/practice.ts';
import { memberName } from '#runtime/manual/names.ts';
import type { Envelope } from '#runtime/manual/network.ts';
import { pick, randomHistory, type Shape } from '#runtime/practice/random-history.ts';
import type { RecordedRun, SolvedProblem } from '#runtime/practice/recorded-run.ts';

export type ReplyCase = `vote ${VoteOutcome}` | `append ${AppendOutcome}`;

/** Returns undefined if the member refuses because it has a leader, which is not in Figure 2. */
function voteOutcome(events: readonly RaftEvent[]): VoteOutcome | undefined {
  for (const event of events) {
    if (event.type === 'lower-term-ignored') return 'stale';
    if (event.type === 'vote-cast')
      return event.logTerm === event.peerLogTerm ? 'long-enough' : 'higher-last-term';
    if (event.type !== 'vote-rejected') continue;
    if (event.reason === 'voted-for-other') return 'voted';
    if (event.reason === 'log-not-up-to-date')
      return event.logTerm === event.peerLogTerm ? 'shorter' : 'lower-last-term';
  }
  return undefined;
}

/** Returns undefined below the commit index, where etcd skips entries that the paper appends. */
function appendOutcome(events: readonly RaftEvent[]): AppendOutcome | undefined {
  for (const event of events) {
    if (event.type === 'stale-append-answered') return undefined;
    if (event.type === 'lower-term-ignored') return 'stale';
    if (event.type === 'append-rejected') return event.ownTerm === 0 ? 'missing' : 'mismatch';
    if (event.type === 'conflict-found') return 'conflict';
    if (event.type === 'entries-appended') return 'extends';
  }
  return 'known';
}

/** Delivers a message, and returns it as a problem unless etcd and the paper could disagree. */
function observe(run: RecordedRun, envelope: Envelope): ReplyProblem | undefined {
  const { from, to: member, message } = envelope;
  const receiver = run.cluster.member(member);
  const { term, vote } = receiver.node.core;
  const log = run.logOf(member);
  run.handle('deliver', envelope);
  if (message.type !== 'MsgVote' && message.type !== 'MsgApp') return undefined;
  const { events, sent } = elementAt(run.cluster.reactions, 0);
  const delivery = {
    logs: [{ name: member, log }],
    member,
    term,
    vote: vote === NO_NODE ? undefined : memberName(vote),
    from,
    messageTerm: message.term,
    anchor: { index: message.index, term: message.logTerm },
    accepts: sent.some((reply) => 'reject' in reply && !reply.reject),
    termAfter: receiver.term,
  };
  if (message.type !== 'MsgApp') {
    const outcome = voteOutcome(events);
    return outcome && { ...delivery, type: 'vote', outcome };
  }
  const outcome = appendOutcome(events);
  const entries = message.entries.map((entry) => entry.term);
  return outcome && { ...delivery, type: 'append', outcome, entries, logAfter: run.logOf(member) };
}

/** Returns whether a problem has the level's size, and needs the rule that it is about. */
function isInstructive(problem: ReplyProblem, { length: [least, most] }: Shape): boolean {
  const { length } = elementAt(problem.logs, 0).log;
  const end = problem.anchor.index + (problem.type === 'append' ? problem.entries.length : 0);
  if (problem.anchor.index === 0 || length < Math.max(2, least - 2)) return false;
  if (Math.max(length, end) > most) return false;
  if (problem.type === 'append')
    return problem.entries.length > 0 && (problem.outcome !== 'known' || end < length);
  if (problem.outcome === 'higher-last-term') return end <= length;
  return problem.outcome === 'shorter' || end >= length;
}

export function replyProblem(
  random: Prng,
  shape: Shape,
  wanted: ReplyCase,
): SolvedProblem | undefined {
  const found: { problem: ReplyProblem; at: number; id: number }[] = [];
  const deliver = (run: RecordedRun, envelope: Envelope): void => {
    const at = run.moves.length;
    const problem = observe(run, envelope);
    if (problem && `${problem.type} ${problem.outcome}` === wanted && isInstructive(problem, shape))
      found.push({ problem, at, id: envelope.id });
  };
  // The request belongs to one more election than it took to make the logs.
  const longer = { ...shape, leaders: shape.leaders + 1 };
  const history = randomHistory(random, longer, { maxAppendEntries: 3, deliver });
  if (found.length === 0) return undefined;
  const { problem, at, id } = pick(random, found);
  const state = history.fork(at);
  state.handleAll('drop', (envelope) => envelope.id !== id);
  const run = state.fork();
  run.handle('deliver', assertDefined(run.cluster.network.waiting[0], 'the request'));
  return { problem, runs: new Map([[problem.member, run]]) };
}
