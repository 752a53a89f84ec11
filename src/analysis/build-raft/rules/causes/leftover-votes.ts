/** Finds support from an earlier term that a voter or a candidate turned into a current vote. */

import { callsUpTo, callWithId, senderOf } from '#analysis/build-raft/rules/causes/history.ts';
import { isLikeWinningVote, isVoteReply } from '#analysis/build-raft/rules/causes/messages.ts';
import { extraOf, leavesOf } from '#analysis/build-raft/rules/causes/own-fields.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { majorityOf, termAfter, type RunSoFar } from '#analysis/build-raft/rules/run-so-far.ts';
import type { RaftState } from '#protocol/build-raft/handler.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

/** Whether a call sent the winner a vote for its term because a write of an earlier term ended. */
export function grantsOnOldWrite(run: RunSoFar, call: HandlerRan, election: HandlerRan): boolean {
  const [leader, term] = [election.member, termAfter(election)];
  if (call.event.type !== 'persisted' || call.after.persistent.votedFor === leader) return false;
  const write = callWithId(run, call.cause);
  if (write === undefined || termAfter(write) >= term) return false;
  return call.effects.some((effect) => {
    if (effect.type !== 'send' || effect.to !== leader) return false;
    const { message } = effect;
    const terms = 'term' in message ? [message['term']] : Object.values(message);
    const isVote =
      isVoteReply(message, true) ||
      (write.after.persistent.votedFor === leader && isLikeWinningVote(run, message, election));
    return isVote && terms.includes(term);
  });
}

/** Finds such a vote that the winner received from a member that was not among its voters. */
export function oldWriteVote(
  run: RunSoFar,
  election: HandlerRan,
  votes: readonly HandlerRan[],
): Fact | undefined {
  const sent = callsUpTo(run, election, election.member)
    .filter((call) => termAfter(call) === termAfter(election))
    .flatMap((call) => senderOf(run, call) ?? [])
    .filter((call) => !votes.some(({ member }) => member === call.member))
    .findLast((call) => grantsOnOldWrite(run, call, election));
  const write = sent && callWithId(run, sent.cause);
  if (sent === undefined || write === undefined) return undefined;
  return fact('voted-on-old-write', sent, {
    voter: sent.member,
    leader: election.member,
    term: termAfter(election),
    writeTerm: termAfter(write),
    votedFor: sent.after.persistent.votedFor ?? 'null',
  });
}

/** Returns the paths of the arrays with a member, and of the objects that map it to true. */
const talliesWith = (state: RaftState, member: string): string[] =>
  leavesOf(extraOf(state)).flatMap(([path, value]) => {
    const isListed =
      value === member ? /\.\d+$/.test(path) : value === true && path.endsWith(`.${member}`);
    return isListed ? path.slice(0, path.lastIndexOf('.')) : [];
  });

/** Finds a tally that the victory depended on, and that predates the election. It needs a trace. */
export function carriedTally(
  run: RunSoFar,
  election: HandlerRan,
  votes: readonly HandlerRan[],
): Fact | undefined {
  const [leader, term] = [election.member, termAfter(election)];
  const calls = callsUpTo(run, election, leader).slice(0, -1);
  const campaign = calls.find((call) => termAfter(call) === term);
  const victory = election.trace?.writes?.findLast(({ path }) => path === 'volatile.role');
  if (campaign === undefined || victory === undefined) return undefined;
  const others = run.members.filter(({ id }) => !votes.some(({ member }) => member === id));
  const carried = others.flatMap(({ id: voter }) =>
    talliesWith(election.before, voter).flatMap((field) => {
      const added = calls.findLast(({ before }) => !talliesWith(before, voter).includes(field));
      if (added?.event.type !== 'message' || added.event.from !== voter) return [];
      const isCounted = victory.names.conditions.some((name) => field.endsWith(`.${name}`));
      const isOld = added.before.persistent.currentTerm < term;
      return isCounted && isOld ? { voter, field, type: added.event.message.type } : [];
    }),
  );
  const [first] = carried;
  return first !== undefined && votes.length + carried.length >= majorityOf(run)
    ? fact('tally-carried-over', campaign, { leader, term, ...first })
    : undefined;
}
