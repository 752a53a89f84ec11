/** The rule for a cluster that cannot elect a leader. */

import { endOf } from '#analysis/diagnose/endings.ts';
import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember, nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { earliest, isAfter } from '#analysis/diagnose/facts/starts.ts';
import { DELAYS, MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import { joinEpisodes } from '#analysis/diagnose/recurrence.ts';
import { lastMembership } from '#analysis/diagnose/repair/detect-setup.ts';
import {
  activityOf,
  elapsed,
  isStart,
  roundedDuration,
  type Activity,
  type Entry,
} from '#analysis/diagnose/rules/peers/activity.ts';
import { GRACE, PROBE_AGE, symptomOfError } from '#analysis/diagnose/rules/peers/broken-links.ts';
import {
  LEADER_KNOWN,
  LINK_FAILURES,
  NO_LEADER,
  PEER_MESSAGES,
  PUBLISH_FAILED,
  SHUTDOWN,
} from '#analysis/diagnose/rules/peers/messages.ts';
import { isLastSurvivor, isUnwitnessed } from '#analysis/diagnose/rules/peers/silent-members.ts';
import {
  attemptsOf,
  durationOf,
  failuresOf,
  LEADERLESS,
  linesOf,
  SHUTDOWN_GRACE,
  spellsOf,
  type Spell,
} from '#analysis/diagnose/rules/peers/spells.ts';
import { withoutLeases } from '#analysis/diagnose/rules/peers/without-leases.ts';
import { clockTime, fillsExcerpt } from '#analysis/diagnose/rules/performance/timing.ts';
import { unresolved } from '#analysis/diagnose/rules/recurring.ts';
import {
  countOf,
  isUnidentifiedFailure,
  listOf,
  quote,
  type Detection,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import { commonSilence } from '#analysis/incident/incident.ts';
import { within } from '#analysis/incident/observation-index.ts';
import { parseInitialCluster } from '#analysis/logs/messages/identity.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';
import {
  BECAME_CANDIDATE,
  ELECTION_STARTED,
  STEPPED_DOWN,
  VOTE_ANSWERED,
  VOTE_REQUESTED,
} from '#analysis/logs/messages/raft.ts';
import { majorityOf } from '#base/majority.ts';

/** Peers answer within milliseconds, so an excerpt of one unanswered round suggests an outage. */
const isQuotedRound = (spell: Spell, facts: Facts): boolean =>
  linesOf(spell, VOTE_REQUESTED).length > 0 &&
  facts.occurrences(LEADER_KNOWN).length === 0 &&
  fillsExcerpt(facts, countOf(linesOf(spell, ...LEADERLESS, VOTE_ANSWERED)));

/** Returns whether a spell is more than a normal election, bootstrap or shutdown. */
function isOutage(spell: Spell, activity: Activity): boolean {
  const { first, end, isAfterStart } = spell;
  const attempts = countOf(attemptsOf(spell));
  const duration = durationOf(spell);
  if (end === undefined) {
    const hasSymptom = linesOf(spell, STEPPED_DOWN, NO_LEADER, PUBLISH_FAILED).length > 0;
    return (
      attempts >= (isAfterStart ? 3 : 2) ||
      hasSymptom ||
      (!isAfterStart && (failuresOf(spell).length > 0 || isQuotedRound(spell, activity.facts)))
    );
  }
  if (end.message === SHUTDOWN) {
    const hasCrash = activity.hasCrash((first.at ?? 0) - SHUTDOWN_GRACE, first.at ?? 0);
    if (!hasCrash && !isAfterStart) return duration > SHUTDOWN_GRACE;
  } else if (isAfterStart) return duration > GRACE;
  // A split vote takes a few attempts, but the candidates answer each other.
  const isLong = first.at === undefined ? attempts >= 5 : duration >= 4 * activity.electionTimeout;
  return isLong && attempts >= 2;
}

const covers = ({ first, last, end }: Spell, at: number, margin: number): boolean =>
  at >= (first.at ?? Infinity) - margin &&
  at <= (end === undefined ? Infinity : (end.at ?? last.at ?? 0));

/** Returns whether another member's log shows a leader while this one had none. */
function isStray(spell: Spell, all: readonly Spell[], activity: Activity): boolean {
  const { electionTimeout: timeout, entries, facts } = activity;
  const [from, to] = [spell.first.at, spell.last.at];
  if (from === undefined || to === undefined) return false;
  const isLeaderless = (member: string | undefined, at: number): boolean =>
    all.some((other) => other.member === member && covers(other, at, 3 * timeout));
  if (spell.end === undefined && isLastSurvivor(activity, spell.member, from)) return false;
  if (isUnwitnessed(activity, spell.member, from, spell.end?.at ?? to)) return false;
  const isLeading =
    (facts.incident?.lanes ?? [])
      .filter(
        ({ member, hasLog }) => hasLog && nameOfMember(facts.members, member) !== spell.member,
      )
      .flatMap(({ spans }) => spans.filter(({ role }) => role === 'leader'))
      .reduce(
        (sum, span) => sum + Math.max(0, Math.min(span.to, to) - Math.max(span.from, from)),
        0,
      ) >
    (to - from) / 2;
  // A member that keeps reporting an unreachable peer would also campaign if it had no leader.
  const isContent = ({ member, message, at = 0 }: Entry): boolean =>
    LINK_FAILURES.includes(message) &&
    at > from + 2 * timeout &&
    at < to - 2 * timeout &&
    !isLeaderless(member, at);
  // A member that has never had a leader may know no voters yet, and then it does not campaign.
  const showsContent = (own: readonly Entry[]): boolean =>
    (!own.some(isStart) || own.some(({ message }) => message === LEADER_KNOWN)) &&
    own.some(isContent);
  return (
    isLeading || [...entries].some(([member, own]) => member !== spell.member && showsContent(own))
  );
}

const namesIn = (entries: readonly Entry[]): Set<string> =>
  new Set(entries.flatMap(({ peer }) => peer ?? []));

/** Returns the members that answered in at least half of a spell's elections. */
function respondersOf(spell: Spell, facts: Facts): Set<string> {
  const answers = linesOf(spell, VOTE_ANSWERED).filter(
    ({ values }) => values.voterId !== values.selfId,
  );
  const ids = new Set(answers.flatMap(({ values }) => values.voterId ?? []));
  const isRegular = (id: string): boolean =>
    2 * countOf(answers.filter(({ values }) => values.voterId === id)) >=
    countOf(attemptsOf(spell));
  return new Set([...ids].filter(isRegular).map((id) => nameOfMember(facts.members, id)));
}

/** A log of warnings shows a peer's return only in that the repeated errors about it end. */
function hasRegainedMajority(spell: Spell, activity: Activity): boolean {
  if (!activity.hasOnlyWarnings(spell.member)) return false;
  const failures = failuresOf(spell);
  const isRecent = (one: Entry): boolean => elapsed(one, failures.at(-1)) < 3 * PROBE_AGE;
  if (isRecent(spell.last)) return false;
  return 2 * namesIn(failures.filter(isRecent)).size <= namesIn(failures).size;
}

/** Also covers lines that have no time or no known writer. Elections are logged as info. */
const lacksInfoLines = (spell: Spell, activity: Activity): boolean =>
  !spell.isAfterStart &&
  linesOf(spell, ELECTION_STARTED, BECAME_CANDIDATE, VOTE_REQUESTED).length === 0 &&
  (activity.hasOnlyWarnings(spell.member) || !activity.facts.logs.some(({ hasInfo }) => hasInfo));

/** Returns the other voters, and how many more the input has probably left out. */
function peersOf(spell: Spell, facts: Facts): { peers: string[]; unseen: number } {
  const { member } = spell;
  const requests = linesOf(spell, VOTE_REQUESTED);
  const asked = namesIn(requests);
  // A single request may be all that an excerpt shows of an election.
  if (countOf(requests) > 1 && asked.size > 0) return { peers: [...asked], unseen: 0 };
  const known = facts.members.flatMap(({ name }) => (name === member ? [] : name));
  const peers = [...new Set([...asked, ...known, ...namesIn(failuresOf(spell))])];
  const flags = member === undefined ? undefined : findMember(facts.members, member)?.flags;
  // Clusters of two are rare, so one known peer suggests a cluster of three.
  const isPair = parseInitialCluster(flags?.['initial-cluster']).length === 2;
  return { peers, unseen: peers.length === 1 && !isPair ? 1 : 0 };
}

function describeSpell(spell: Spell, all: readonly Spell[], activity: Activity): Detection[] {
  const { facts, electionTimeout } = activity;
  const { member, first, last } = spell;
  const failures = failuresOf(spell);
  const asked = namesIn(linesOf(spell, VOTE_REQUESTED));
  const { peers, unseen } = peersOf(spell, facts);
  const size = peers.length + unseen + 1;
  const isSizeKnown = size > 1 && unseen === 0;
  const quorum = majorityOf(size);
  const responders = respondersOf(spell, facts);
  if (hasRegainedMajority(spell, activity)) return [];
  if ((size > 1 && responders.size + 1 >= quorum) || isStray(spell, all, activity)) return [];
  const middle = first.at === undefined ? undefined : first.at + elapsed(first, last) / 2;
  const refusing = namesIn(failures.filter(({ text }) => symptomOfError(text) === 'refused'));
  const down = peers.filter((peer) =>
    activity.hasLog(peer)
      ? activity.wasDown(peer, middle)
      : refusing.has(peer) && !responders.has(peer),
  );
  const frozen = within(
    facts.incident?.events ?? [],
    (first.at ?? Infinity) - 2 * electionTimeout,
    first.at ?? -Infinity,
  ).filter(({ silence }) => silence !== undefined);
  const silent = frozen.map((one) => nameOfMember(facts.members, one.member));
  const isLeaderless = (peer: string): boolean =>
    silent.includes(peer) ||
    responders.has(peer) ||
    all.some((other) => other.member === peer && covers(other, middle ?? NaN, 2 * electionTimeout));
  const unaccounted = peers.filter((peer) => !down.includes(peer) && !isLeaderless(peer));
  // An excerpt may end before the rest of its only round.
  const mayBeCutShort =
    countOf(attemptsOf(spell)) < 2 && failures.length === 0 && isQuotedRound(spell, facts);
  // Warnings do not show that this member stopped, or that the others then elected a leader.
  const mayBeOutdated =
    activity.hasOnlyWarnings(member) &&
    peers.some((peer) => activity.endOfLog(peer) > activity.endOfLog(member) + SHUTDOWN_GRACE);
  const isCertain =
    size > 1 && unaccounted.length + unseen < quorum && !mayBeCutShort && !mayBeOutdated;
  const isQuiet = lacksInfoLines(spell, activity);
  // Warnings name only the peers that were unreachable.
  const showsSize = isSizeKnown && (!isQuiet || lastMembership(facts)?.voters.length === size);
  const provenDown = down.filter(
    (peer) => activity.hasLog(peer) && !activity.hasOnlyWarnings(peer),
  );
  const cannotConnect = failures.some(({ text }) => symptomOfError(text) !== 'silent');
  const hasOwnProof = peers.some((peer) => activity.hasLog(peer));
  const isSurvivor = isCertain && size - down.length < quorum;
  const attempts = attemptsOf(spell);
  const missing = size > 1 ? peers.filter((peer) => !responders.has(peer)) : [];
  // One log cannot tell a lost quorum from a member that its own problem keeps out.
  const causes = [...MEMBER_FAILURES, ...(isCertain || cannotConnect ? [] : DELAYS)];
  // The survivor's own problem does not explain why most of its peers are down.
  const except = (other: Detection): boolean =>
    other.isClientOnly === true || (isSurvivor && other.member === member);
  // A different member's failure does not keep this one out.
  const isGuess = (other: Detection): boolean =>
    spell.end === undefined &&
    other.errors !== undefined &&
    (peers.includes(other.member ?? '') ||
      (other.member !== member && isUnidentifiedFailure(facts, other)));
  return [
    {
      member: undefined,
      evidence: [
        linesOf(spell, STEPPED_DOWN),
        attempts,
        linesOf(spell, NO_LEADER),
        linesOf(spell, PUBLISH_FAILED),
        failures,
      ].flatMap((lines) => quote(lines)),
      values: {
        peer: member,
        since: clockTime(first),
        duration: roundedDuration(durationOf(spell)),
        count: attempts.length === 0 ? undefined : countOf(attempts),
        size: showsSize ? size : undefined,
        quorum: showsSize ? quorum : undefined,
        down: down.length === 0 ? undefined : down.length,
        missing: missing.length === 0 || asked.size === 0 ? undefined : missing.join(', '),
        silent: listOf(silent) || undefined,
        silence: roundedDuration(Math.floor((commonSilence(frozen) ?? 0) / 1000) * 1000),
      },
      isCertain,
      restsOnWarnings: isQuiet && size - provenDown.length >= quorum,
      hasPeerLogs: isSizeKnown && peers.every((peer) => activity.mayHaveLog(peer)),
      until: last.time,
      end: spell.end?.message === LEADER_KNOWN ? spell.end : undefined,
      rivals: {
        why: 'same-period',
        causes: isCertain && hasOwnProof ? [] : causes,
        except,
        isGuess,
      },
    },
  ];
}

/** Only this many of the longest outages and of the latest are examined, to keep long logs fast. */
const SPELLS_MAX = 20;

type Outage = Detection & { readonly spell: Spell };

/** Adds the other outages to the one that is described, which then ends with the last of them. */
function withOthers(main: Outage, outages: readonly Outage[], isComplete: boolean): Detection {
  const { spell, ...found } = main;
  const open = earliest(outages.flatMap((one) => (one.end === undefined ? one.spell.first : [])));
  const spans = outages
    .map((one) => ({ from: one.spell.first, to: one.end }))
    .filter(({ from }) => open === undefined || !isAfter(from, open));
  // Without times, the outages of different members cannot be matched.
  const episodes =
    spell.first.time === undefined
      ? spans.filter(({ from }) => from.file === spell.first.file && from.member === spell.member)
      : joinEpisodes(spans);
  if (episodes.length < 2) return found;
  const last = outages.reduce((a, b) => (isAfter(b.spell.first, a.spell.first) ? b : a));
  const isOutdated = found.end !== undefined && isAfter(last.spell.first, found.end);
  return {
    ...found,
    episodes,
    values: {
      ...(isOutdated ? last : found).values,
      episodesAtLeast: isComplete ? undefined : episodes.length,
    },
    ...(isOutdated && {
      end: last.end,
      until: last.until,
      evidence: [...found.evidence, ...last.evidence.slice(0, 1)],
    }),
  };
}

/** Describes a spell. What a lease leaves of one is as certain as all of it. */
function outageIn(spell: Spell, all: readonly Spell[], activity: Activity): Outage[] {
  const [found] = describeSpell(spell, all, activity);
  const [whole] = spell.whole === undefined ? [found] : describeSpell(spell.whole, all, activity);
  if (found === undefined || whole === undefined || found.evidence.length === 0) return [];
  const outage = { ...found, spell, isCertain: whole.isCertain === true };
  return [{ ...outage, end: endOf({ cause: 'no-quorum' }, outage, activity.facts) }];
}

/** A gap in a peer's log can look like an outage, so a lease never splits a spell in two. */
function suspectsIn(spell: Spell, activity: Activity): Spell[] {
  if (!isOutage(spell, activity)) return [];
  // The last elections of an open spell may be the start of an outage, however few they are.
  const parts = withoutLeases(spell, activity).filter(
    (part) => part.end === undefined || isOutage(part, activity),
  );
  return parts.length > 1 ? [spell] : parts;
}

const spellsIn = perFacts((facts) => [...activityOf(facts).entries.values()].flatMap(spellsOf));

/** Returns whether only a peer's lease keeps a member's elections from suggesting a lost quorum. */
export function isCutOffAlone(facts: Facts, member: string): boolean {
  const [all, activity] = [spellsIn(facts), activityOf(facts)];
  const last = all.findLast((spell) => spell.member === member && isOutage(spell, activity));
  if (last === undefined) return false;
  // The elections from before a peer's log starts are left as a possible outage.
  const leavesOnlyStart = suspectsIn(last, activity).every(({ first }) => first === last.first);
  const precedesLog = ({ end }: Detection): boolean =>
    leavesOnlyStart && end !== undefined && isAfter(last.last, end);
  return (
    detectLostQuorum(facts).every(precedesLog) && describeSpell(last, all, activity).length > 0
  );
}

export const detectLostQuorum = perFacts((facts): Detection[] => {
  const [all, activity] = [spellsIn(facts), activityOf(facts)];
  const suspects = all.flatMap((spell) => suspectsIn(spell, activity));
  const recent = new Set(
    suspects.toSorted((a, b) => (a.first.at ?? 0) - (b.first.at ?? 0)).slice(-SPELLS_MAX),
  );
  const examined = suspects
    .toSorted((a, b) => durationOf(b) - durationOf(a))
    .filter((spell, at) => at < SPELLS_MAX || spell.end === undefined || recent.has(spell));
  const described = examined.flatMap((spell) => outageIn(spell, all, activity));
  // A peer's log may cover only part of its lease, so an uncut spell knows the times better.
  const uncut = described.filter(({ spell }) => spell.whole === undefined);
  const isRedundant = ({ spell: { whole, last }, end, isCertain }: Outage): boolean =>
    whole !== undefined &&
    uncut.some((other) =>
      end === undefined
        ? other.end === undefined &&
          (other.isCertain === true || isCertain !== true) &&
          covers(other.spell, last.at ?? NaN, 0)
        : covers(other.spell, last.at ?? NaN, 0) || covers(whole, other.spell.first.at ?? NaN, 0),
    );
  const outages = described
    .filter((one) => !isRedundant(one))
    .toSorted((a, b) => Number(b.isCertain) - Number(a.isCertain));
  // An outage that continues matters more than a longer one that is over.
  const main = outages.find(({ end }) => end === undefined) ?? outages[0];
  if (main === undefined) return [];
  // An outage of a few seconds looks like a split vote, so it is not counted.
  const hasOthers = all.some(
    (spell) => !spell.isAfterStart && countOf(attemptsOf(spell)) >= 2 && !isOutage(spell, activity),
  );
  const found = withOthers(main, outages, examined.length === suspects.length && !hasOthers);
  const isProven = outages.some((one) => one.isCertain && !one.end && !one.restsOnWarnings);
  return [isProven ? { ...found, restsOnWarnings: false } : found];
});

/** api/v3rpc/rpctypes/error.go, as logged by a client. */
const CLIENT_NO_LEADER: LogMessage = { pattern: /etcdserver: no leader/, speakers: ['other'] };

/** Cilium's status. It tests for a quorum by taking a lock. */
const LOCK_FAILED: LogMessage = {
  pattern: /etcd: [1-9]\/\d connected.{0,200}has-quorum=(?!true)/,
  speakers: ['etcd', 'other'],
};
const LOCK_TAKEN: LogMessage = { ...LOCK_FAILED, pattern: /has-quorum=true/ };

/** A client also gets this error during a normal election, so etcd's own log takes precedence. */
function detectRejectedClients(facts: Facts): Detection[] {
  const failedLocks = unresolved(facts.occurrences(LOCK_FAILED), facts.occurrences(LOCK_TAKEN));
  const evidence = quote([...facts.occurrences(CLIENT_NO_LEADER), ...failedLocks]);
  if (evidence.length === 0 || facts.occurrences(LEADER_KNOWN).length > 0) return [];
  const rivals = { why: 'same-period', causes: [...MEMBER_FAILURES, ...DELAYS] } as const;
  return [{ member: undefined, evidence, isCertain: false, isClientOnly: true, rivals }];
}

export const QUORUM_RULES: readonly Rule[] = [
  {
    id: 'quorum-lost',
    cause: 'no-quorum',
    messages: [...PEER_MESSAGES, CLIENT_NO_LEADER, LOCK_FAILED, LOCK_TAKEN],
    detect: (facts) => [...detectLostQuorum(facts), ...detectRejectedClients(facts)],
  },
];
