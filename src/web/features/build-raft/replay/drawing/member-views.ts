/** Maps the state of a student's members and their clients to the playground's frame types. */

import type { LogEntry, Operation, RaftState } from '#protocol/build-raft/handler.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { ClientView, Frame, LogCell, MemberView, TallyView } from '#protocol/frame.ts';
import { leaderTally, voteTally } from '#protocol/tally.ts';
import type {
  ClusterRecord,
  MemberRecord,
} from '#web/features/build-raft/replay/drawing/run-index.ts';
import { unsavedIn } from '#web/features/build-raft/replay/drawing/unsaved.ts';

/** Frames count in µs, and runs on a student's code in ms. */
export const toMicros = (ms: number): number => ms * 1000;

/** Formats an operation as in the log: `x="1"`, `x+="1"` or `get x`. */
export function operationLabel(operation: Operation): string {
  if (operation.type === 'get') return `get ${operation.key}`;
  const operator = operation.type === 'put' ? '=' : '+=';
  return `${operation.key}${operator}${JSON.stringify(operation.value)}`;
}

function cellsOf(
  log: readonly LogEntry[],
  commit: number,
  applied: number,
  savedTo: number,
): LogCell[] {
  return log.slice(1).map(({ term, command }, at) => ({
    index: at + 1,
    term,
    kind: command === null ? 'empty' : 'normal',
    label: command === null ? '' : operationLabel(command.operation),
    committed: at < commit,
    applied: at < applied,
    stable: at < savedTo,
  }));
}

/** Timer names mean nothing, so the arc shows whichever timer expires first. */
function timerOf({ timers }: MemberRecord): MemberView['timer'] {
  const [next] = timers.toSorted((a, b) => a.to - b.to);
  return next && { startedAt: toMicros(next.from), firesAt: toMicros(next.to), ticks: 0 };
}

function votesOf(member: MemberRecord, all: readonly MemberRecord[]): MemberView['votes'] {
  const own = member.state?.persistent.votedFor === member.name ? true : undefined;
  return all.map(({ name }) => {
    const isGranted = name === member.name ? own : member.votes[name];
    return { name, vote: isGranted === undefined ? 'pending' : isGranted ? 'granted' : 'refused' };
  });
}

/** A student's code can store anything in `matchIndex`. Only numbers count. */
const progressOf = ({ matchIndex }: RaftState['volatile']): MemberView['progress'] =>
  Object.entries(matchIndex).flatMap(([name, match]) =>
    typeof match === 'number'
      ? {
          name,
          match,
          next: match + 1,
          state: 'replicate',
          inflight: 0,
          paused: false,
          active: true,
        }
      : [],
  );

/** Counts each candidate's votes, and the copies of each leader's entry. */
export const tallyViews = (
  members: readonly MemberView[],
  partition: Frame['partition'],
): readonly TallyView[] =>
  members.flatMap((member) => {
    if (member.role !== 'leader') return voteTally(member, members) ?? [];
    const tally = leaderTally({
      leader: member,
      voters: members,
      size: members.length,
      sizeOn: () => members.length,
      isCutOff: ({ name }) =>
        partition.some((side) => side.includes(name) !== side.includes(member.name)),
    });
    // A student's leader may never have had a quorum of votes.
    return tally?.subject === 'entry' ? tally : [];
  });

/**
 * A member that is down shows its disk, with the entries that it lost struck out. It keeps the
 * commit index it had, so that its log stays recognizable.
 */
export function memberViews({ members }: ClusterRecord): readonly MemberView[] {
  return members.map((member, at): MemberView => {
    const { name, isUp, state, disk } = member;
    const base = { ...DEFAULT_MEMBER_VIEW, name, number: at + 1 };
    if (state === undefined) return { ...base, life: 'dead', incarnation: 0, term: 0 };
    const { persistent, volatile } = state;
    const { currentTerm: term, log, snapshot } = isUp ? persistent : (disk ?? persistent);
    const savedTo = (unsavedIn(persistent, disk).entries?.first ?? Infinity) - 1;
    // A crash can bring back older entries, which the commit index never covered.
    const keptTo = isUp ? Infinity : savedTo;
    const commitIndex = Math.min(volatile.commitIndex, keptTo);
    const lastApplied = Math.min(volatile.lastApplied, keptTo);
    const compactedTo = snapshot?.index ?? 0;
    const cells = cellsOf(log, commitIndex, lastApplied, isUp ? savedTo : Infinity);
    const role = isUp ? state.volatile.role : 'follower';
    return {
      ...base,
      life: isUp ? 'up' : 'dead',
      role,
      term,
      commit: commitIndex,
      applied: lastApplied,
      lastIndex: log.length - 1,
      timer: role === 'leader' ? undefined : timerOf(member),
      votes: role === 'candidate' ? votesOf(member, members) : [],
      progress: role === 'leader' ? progressOf(state.volatile) : [],
      log: {
        ...base.log,
        compactedTo,
        cells: cells.slice(compactedTo),
        ...(keptTo < Infinity && { overwritten: cellsOf(persistent.log, 0, 0, 0).slice(keptTo) }),
      },
    };
  });
}

export function clientViews(
  names: readonly string[],
  { requests }: ClusterRecord,
): readonly ClientView[] {
  return names.map((name) => {
    const request = requests.find(({ clientId }) => clientId === name);
    const activity = request && operationLabel(request.operation);
    return { name, frozen: false, activity, endpoint: undefined };
  });
}

/** Returns the running leader with the highest term. */
export const newestLeader = (members: readonly MemberView[]): MemberView | undefined =>
  members.filter(({ role }) => role === 'leader').toSorted((a, b) => b.term - a.term)[0];
