/** A check for each part of a puzzle's picture. A new part without a check is a compile error. */

import { elementAt } from '#base/assert.ts';
import type { MemberView, TallyView } from '#protocol/frame.ts';
import type { ManualView } from '#protocol/manual-run.ts';
import { memberText, type MemberText } from '#web/features/cluster/drawing/member-label.ts';
import { drawnCluster, MANUAL_DETAILS } from '#web/features/manual/drawing/manual-scene.ts';
import type { ManualWords } from '#web/features/manual/drawing/message-text.ts';
import { requestText, resultText } from '#web/features/manual/drawing/step-text.ts';
import { requestOf, resultOf } from './sentence-claims.ts';
import { appliedValue, holds, isMajority, nameOf, type State, type Witness } from './witness.ts';

interface Moment {
  readonly w: Witness;
  readonly view: ManualView;
  readonly words: ManualWords;
  /** Reports a claim unless it is true. */
  readonly claim: (isTrue: boolean, what: string, shown: unknown) => void;
}

/** Returns whether too few voters are running and still able to accept a leader's term. */
function isStale(w: Witness, { leads, voters, term }: State): boolean {
  const able = w.members.filter(
    (m) => voters.includes(m.name) && m.life === 'up' && m.term <= term,
  );
  return leads && !isMajority(able.length, voters.length);
}

function isNoteTrue(text: string, real: State, w: Witness): boolean {
  const ballots = w.ballots(real.name, real.term);
  return [
    `voted for ${ballots.join(', ')}`,
    `voted ${ballots.length} times`,
    `${real.voters.length} voter${real.voters.length === 1 ? '' : 's'}`,
    isStale(w, real) && 'no quorum',
  ].includes(text);
}

const isAbsent = (value: unknown): boolean => value === undefined;

const LABEL_CLAIMS: {
  readonly [Part in keyof MemberText]: (text: MemberText, real: State, w: Witness) => boolean;
} = {
  name: ({ name }, real) => name === real.name,
  status: ({ status }, { name, life, role, voters }) =>
    status === 'removed'
      ? !voters.includes(name)
      : life === 'up'
        ? status === role
        : status !== role,
  life: ({ life }, real) => life === real.life || (life === 'absent' && real.life !== 'up'),
  role: ({ role }, real) => role === (real.life === 'up' ? real.role : undefined),
  lacksQuorum: ({ lacksQuorum }, real, w) => lacksQuorum === isStale(w, real),
  term: ({ term = 0 }, real) => term === real.term,
  notes: ({ notes }, real, w) => notes.every(({ text }) => isNoteTrue(text, real, w)),
  badge: ({ badge }) => isAbsent(badge),
  value: ({ value }) => isAbsent(value),
  indexes: ({ indexes }) => isAbsent(indexes),
};

function isLogTrue({ log }: MemberView, real: State): boolean {
  return (
    log.cells.length === real.log.length &&
    log.cells.every(({ index, term, kind, label, committed }, at) => {
      const entry = elementAt(real.log, at);
      const isLabeled =
        entry.value === undefined ? kind !== 'normal' : label === `x=${entry.value}`;
      return (
        isLabeled &&
        index === entry.index &&
        term === entry.term &&
        committed === index <= real.commit
      );
    })
  );
}

type TallyCheck = (tally: TallyView, real: State, w: Witness) => boolean;

const isEntryTallyTrue: TallyCheck = (tally, real, w) => {
  const { entry: shown, counted, uncounted, outcome, quorum } = tally;
  const entry = real.log[(shown?.index ?? 0) - 1];
  if (!real.leads || entry?.term !== tally.term) return false;
  const holders = real.voters.filter((name) => holds(w.member(name), entry));
  const acknowledged = w.inOffice(real.name).flatMap(({ before, received: m }) => {
    const isAck = m?.type === 'MsgAppResp' && !m.reject && m.term === before.term;
    return isAck && m.index >= entry.index ? nameOf(m.from) : [];
  });
  const known = holders.filter((name) => name === real.name || acknowledged.includes(name));
  const isOld = entry.term < real.term;
  return (
    tally.voters === real.voters.length &&
    counted === known.length &&
    counted + uncounted === holders.length &&
    outcome === (entry.index <= real.commit ? 'reached' : isOld ? 'earlier-term' : undefined) &&
    (outcome !== undefined || counted < quorum)
  );
};

const TALLY_CLAIMS: { readonly [Subject in TallyView['subject']]: TallyCheck } = {
  // PreVote is off.
  'pre-vote': () => false,
  vote: ({ term, outcome, counted, uncounted, refused, voters }, real, w) => {
    const election = w.election(real.name, term);
    if (term !== real.term) return false;
    if (outcome === 'unelected') return real.leads && !election?.isWon && counted + uncounted === 0;
    if (election?.voters.length !== voters || election.granted.length !== counted) return false;
    const cast = election.voters.filter((name) => w.ballots(name, term).includes(real.name));
    if (counted + uncounted > cast.length) return false;
    return outcome === 'reached'
      ? real.leads && election.isWon
      : real.role === 'candidate' && !election.isWon && refused === election.refused.length;
  },
  entry: isEntryTallyTrue,
  read: ({ counted, quorum, voters }, real, w) => {
    const read = w.calls.find(
      ({ type, member, outcome }) =>
        type === 'read' && member === real.name && outcome === 'pending',
    );
    if (read === undefined) return false;
    const contexts = (from: number, to?: number): readonly string[] =>
      w.actions
        .slice(from, to)
        .filter(({ after }) => after.name === real.name && after.term === real.term)
        .flatMap(({ sent }) => sent)
        .flatMap((m) =>
          m.type === 'MsgHeartbeat' && m.context.length > 0 ? m.context.join() : [],
        );
    const earlier = contexts(0, read.start);
    const fresh = contexts(read.start).filter((each) => !earlier.includes(each));
    const confirmed = w.inOffice(real.name).flatMap(({ received: m }) => {
      const isReply = m?.type === 'MsgHeartbeatResp' && m.term === real.term;
      return isReply && fresh.includes(m.context.join()) ? nameOf(m.from) : [];
    });
    const known = real.voters.filter((name) => name === real.name || confirmed.includes(name));
    return voters === real.voters.length && counted === known.length && counted < quorum;
  },
};

const routeOf = (from: string, to: string, term: number | undefined): string =>
  `${from} ${to} ${term}`;

export const PICTURE_CLAIMS: { readonly [Part in keyof ManualView]-?: (moment: Moment) => void } = {
  members: ({ w, view, words, claim }) => {
    const data = drawnCluster(view, words);
    for (const member of view.members) {
      const [text, real] = [
        memberText(member, data, MANUAL_DETAILS, words.page),
        w.member(member.name),
      ];
      for (const [part, check] of Object.entries(LABEL_CLAIMS))
        claim(check(text, real, w), `label ${part}`, text);
      claim(isLogTrue(member, real), 'log', member.log);
      for (const lost of member.log.overwritten ?? []) {
        const wasDeleted = w.actions.some(({ before: { name, log } }) => {
          const entry = log[lost.index - 1];
          return name === real.name && entry?.term === lost.term && !holds(real, entry);
        });
        claim(wasDeleted, 'overwritten entry', lost);
      }
    }
  },
  tallies: ({ w, view: { tallies = [], members }, claim }) => {
    for (const tally of tallies) {
      const { member, subject, quorum, voters, counted, uncounted, refused, entry } = tally;
      claim(TALLY_CLAIMS[subject](tally, w.member(member), w), `${subject} tally`, tally);
      const isQuorum = isMajority(quorum, voters) && !isMajority(quorum - 1, voters);
      claim(isQuorum && counted + uncounted + refused <= voters, 'tally cells', tally);
      const cell = members.find(({ name }) => name === member)?.log.cells[(entry?.index ?? 0) - 1];
      if (cell !== undefined)
        claim(
          cell.label === entry?.label && cell.committed === (tally.outcome === 'reached'),
          'tally and log agree',
          tally,
        );
    }
  },
  membership: ({ w, view: { membership }, claim }) =>
    claim(
      w.members.every(({ name, voters }) => membership?.voterCounts[name] === voters.length),
      'voter counts',
      membership,
    ),
  links: ({ w: { members, cluster }, view: { links }, claim }) =>
    claim(
      members.every((a) =>
        members.every(
          (b) =>
            cluster.network.isCut(a.name, b.name) ===
            links.some(({ from, to, cut }) => cut && from === a.name && to === b.name),
        ),
      ),
      'cut links',
      links,
    ),
  messages: ({ w, view: { messages }, claim }) =>
    claim(
      messages.map((m) => routeOf(m.from, m.to, m.term)).join() ===
        w.cluster.network.waiting
          .map(({ message: m }) => routeOf(nameOf(m.from), nameOf(m.to), m.term))
          .join(),
      'waiting messages',
      messages,
    ),
  handled: ({ w, view: { handled }, claim }) =>
    claim(
      handled.flatMap((m) => (m.lost ? [] : routeOf(m.from, m.to, m.term))).join() ===
        w.recent
          .flatMap(({ received: m }) => (m ? routeOf(nameOf(m.from), nameOf(m.to), m.term) : []))
          .join(),
      'delivered messages',
      handled,
    ),
  requests: ({ w, view: { requests }, words, claim }) =>
    claim(
      requests.map((r) => [r.member, requestText(r), resultText(r, words)]).join() ===
        w.calls.map((call) => [call.member, requestOf(call), resultOf(call)]).join(),
      'clients',
      requests,
    ),
  values: ({ w, view: { values }, claim }) =>
    claim(
      w.members.every(
        (real) => real.life === 'crashed' || values[real.name] === appliedValue(real),
      ),
      'values',
      values,
    ),
  // The meaning of each rule is checked in rule-tracker.test.ts.
  rules: ({ w, view: { rules }, claim }) =>
    claim(
      rules.every(({ member }) => w.recent.some(({ after }) => after.name === member)),
      'rules',
      rules,
    ),
  ballots: ({ w, view: { ballots }, claim }) =>
    claim(
      ballots.every(({ voter, term, candidate }) => w.ballots(voter, term).includes(candidate)),
      'ballots',
      ballots,
    ),
  victories: ({ w, view: { victories }, claim }) =>
    claim(
      victories.every(({ leader, term }) => w.election(leader, term)?.isWon === true),
      'victories',
      victories,
    ),
};
