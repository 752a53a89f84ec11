/** Checks the meters that count votes, copies and read confirmations. */

import type { TallyView } from '#protocol/frame.ts';
import { lastBetween, simMemberOf } from '#runtime/explain/testing/witness.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { fieldChecker, type Scope } from './checks.ts';

interface TallyScope extends Scope {
  readonly member: SimMember;
  /** Whether the picture leaves out the votes and copies that the member has not counted. */
  readonly hidesUncounted: boolean;
}

/** Counts the other members that granted or refused a vote in the tally's election. */
function ballots(
  type: 'vote-cast' | 'vote-rejected',
  { subject, term }: TallyView,
  { member, run }: TallyScope,
): number {
  const message = subject === 'vote' ? 'MsgVote' : 'MsgPreVote';
  // The voter of a pre-vote keeps its own term.
  const isInTerm = (own: number): boolean =>
    subject === 'pre-vote' || (type === 'vote-cast' ? own === term : own >= term);
  return run.members.filter(
    (voter) =>
      voter !== member &&
      run.lastCore(
        voter,
        type,
        (event) =>
          event.peer === member.status?.id && event.message === message && isInTerm(event.term),
      ),
  ).length;
}

/** Returns the least and the most copies that can exist, since some logs cannot be read. */
function copies({ entry }: TallyView, { member, run }: TallyScope): readonly [number, number] {
  const found = run.votersOf(member).map((voter) => run.entry(voter, entry?.index ?? 0));
  const known = found.filter(
    (cell) => typeof cell !== 'string' && cell.term === entry?.term && isLabel(entry, cell.label),
  ).length;
  return [known, known + found.filter((cell) => cell === 'unknown').length];
}

/** The page replaces the ID in a membership change with the member's name. */
export const isLabel = (drawn: NonNullable<TallyView['entry']>, label: string): boolean =>
  drawn.kind === 'conf-change' ? drawn.label[0] === label[0] : drawn.label === label;

const isCommitted = ({ entry }: TallyView, { member }: TallyScope): boolean =>
  entry !== undefined && entry.index <= (member.status?.commit ?? 0);

const ROLES: Readonly<Record<TallyView['subject'], readonly string[]>> = {
  'pre-vote': ['pre-candidate'],
  vote: ['candidate', 'leader'],
  entry: ['leader'],
  read: ['leader'],
};

type TallyCheck = (tally: TallyView, scope: TallyScope) => boolean;

const countsVotes: TallyCheck = (tally, scope) => {
  const { counted, quorum } = tally;
  if (counted > 1 + ballots('vote-cast', tally, scope)) return false;
  if (scope.member.status?.role === 'leader')
    return counted === (tally.outcome === 'unelected' ? 0 : quorum);
  return counted === scope.run.raftOf(scope.member)?.votes.filter((each) => each.granted).length;
};

const COUNTED: Readonly<Record<TallyView['subject'], TallyCheck>> = {
  'pre-vote': countsVotes,
  vote: countsVotes,
  entry: (tally, scope) => {
    const { progress = [] } = scope.run.raftOf(scope.member) ?? {};
    const acknowledged = progress.filter(
      (peer) => !peer.learner && peer.match >= (tally.entry?.index ?? 0),
    );
    return tally.counted <= Math.min(1 + acknowledged.length, copies(tally, scope)[1]);
  },
  read: ({ counted }, { member, run }) => counted === run.raftOf(member)?.readAcks,
};

const OUTCOMES: Readonly<Record<NonNullable<TallyView['outcome']> | 'open', TallyCheck>> = {
  open: (tally, scope) =>
    tally.subject === 'entry'
      ? !isCommitted(tally, scope) && tally.term === scope.member.status?.term
      : tally.subject === 'read' || scope.member.status?.role !== 'leader',
  reached: (tally, scope) =>
    tally.subject === 'entry'
      ? isCommitted(tally, scope)
      : scope.run.lastCore(scope.member, 'became-leader')?.event.term === tally.term,
  unelected: ({ term }, { member, run }) =>
    run.lastCore(member, 'became-leader')?.event.term !== term,
  'earlier-term': (tally, scope) =>
    !isCommitted(tally, scope) && tally.term < (scope.member.status?.term ?? 0),
  failed: (tally, scope) =>
    isCommitted(tally, scope) &&
    scope.run.lastTrace('applied', ({ at, actor, event }) => {
      if (event.index !== tally.entry?.index) return false;
      const isError = scope.run.lastTrace(
        'request-answered',
        (answer) => answer.at === at && answer.actor === actor && answer.event.code !== 0,
        at,
      );
      return isError !== undefined;
    }) !== undefined,
};

const isMajority = ({ quorum, voters }: TallyView): boolean =>
  quorum * 2 > voters && (quorum - 1) * 2 <= voters;

const checkFields = fieldChecker<TallyView, TallyScope>('tallies', {
  member: (_, { member }) => member.life === 'up',
  subject: ({ subject }, { member }) => ROLES[subject].includes(member.status?.role ?? ''),
  entry: ({ entry }, { member, run }) => {
    const cell = entry && run.entry(member, entry.index);
    return (
      cell && typeof cell !== 'string' && cell.term === entry?.term && isLabel(entry, cell.label)
    );
  },
  term: ({ term, entry }, { member }) => term === (entry ?? member.status)?.term,
  voters: ({ voters }, { member }) => voters === member.status?.voters.length,
  quorum: isMajority,
  counted: (tally, scope) => COUNTED[tally.subject](tally, scope),
  uncounted: (tally, scope) => {
    const { subject, counted, uncounted, refused, voters } = tally;
    const drawn = counted + uncounted;
    if (drawn + refused > voters) return false;
    if (subject === 'vote') return drawn <= 1 + ballots('vote-cast', tally, scope);
    if (subject !== 'entry' || scope.hidesUncounted) return uncounted === 0;
    const [least, most] = copies(tally, scope);
    return least <= drawn && drawn <= most;
  },
  refused: (tally, scope) =>
    tally.refused === 0 ? undefined : tally.refused <= ballots('vote-rejected', tally, scope),
  outcome: (tally, scope) => OUTCOMES[tally.outcome ?? 'open'](tally, scope),
});

export function checkTally(tally: TallyView, scope: Omit<TallyScope, 'member'>): void {
  const member = scope.run.member(tally.member);
  if (member === undefined) scope.verdicts.add('tallies', 'member', false, tally, scope.run.at);
  else checkFields(tally, { ...scope, member });
}

/** The tally of a confirmed read, which an example's label keeps from the time `at`. */
export type KeptTally = TallyView & { readonly at: number };

/** Returns the last read that the member confirmed before the label, and its status then. */
function confirmationOf({ member, at }: KeptTally, { run }: Scope) {
  const events = run.witness.core('read-confirmed');
  const read = lastBetween(events, 0, at, ({ actor }) => run.name(actor) === member);
  const [still] = read === undefined ? [] : run.witness.stills(read.at);
  return { acks: read?.event.acks, status: still && simMemberOf(still, member)?.status };
}

export const checkKeptTally = fieldChecker<KeptTally>('tallies', {
  at: ({ at }, { run }) => at <= run.at,
  member: (tally, scope) => confirmationOf(tally, scope).status?.role === 'leader',
  subject: ({ subject }) => subject === 'read',
  entry: ({ entry }) => entry === undefined,
  term: (tally, scope) => tally.term === confirmationOf(tally, scope).status?.term,
  voters: (tally, scope) => tally.voters === confirmationOf(tally, scope).status?.voters.length,
  quorum: isMajority,
  counted: (tally, scope) => tally.counted === confirmationOf(tally, scope).acks?.length,
  uncounted: ({ uncounted }) => uncounted === 0,
  refused: ({ refused }) => refused === 0,
  outcome: ({ outcome, counted, quorum }) => outcome === 'reached' && counted >= quorum,
});
