/** English sentences that explain an election. */

import { englishList } from '#i18n/en/cluster/list.ts';
import { englishObstacle, englishObstacles, startSentence } from '#i18n/en/cluster/requests.ts';
import { RULE, type WhySentence } from '#i18n/fact-sentence.ts';
import { formatShortDuration } from '#i18n/measure.ts';
import { termRanges } from '#i18n/term-ranges.ts';
import type { ElectionFact, TimerStart } from '#protocol/explain/election-facts.ts';
import { isPlainStop } from '#protocol/request-record.ts';

type FactOf<T extends ElectionFact['type']> = Extract<ElectionFact, { readonly type: T }>;

const was = (names: readonly string[]): string => (names.length === 1 ? 'was' : 'were');
const notRunning = (names: readonly string[]): string =>
  `${englishList(names)} ${was(names)} not running`;

function unheard({ leader, term, peers, faults = [] }: FactOf<'leader-lost'>): string {
  const [fault] = faults;
  const who = `${leader}, the leader of term ${term}`;
  const cause = startSentence(englishObstacles(faults, true));
  if (fault?.type === 'slow-disk' && fault.member === leader)
    return `${who}, had a slow disk, and sent no heartbeats while it waited for an fsync.`;
  if (fault?.type !== 'clock-rate')
    return `${cause}, so ${englishList(peers)} received no heartbeat in time from ${who}.`;
  return fault.member === leader
    ? `${cause}, so it sent heartbeats too rarely as the leader of term ${term}.`
    : `${cause}, so ${peers.length === 1 ? 'it' : 'they'} timed out before the next heartbeat from ${who}.`;
}

function leaderLost(fact: FactOf<'leader-lost'>): WhySentence {
  const { leader, term, how, peers, faults = [] } = fact;
  const [fault] = faults;
  const who = `${leader}, the leader of term ${term},`;
  const others = englishList(peers);
  switch (how) {
    case 'killed':
    case 'frozen':
    case 'restarted':
      return { text: `${who} was ${how}, so its heartbeats stopped.` };
    case 'crashed':
    case 'stopped':
      return fault?.type === 'down'
        ? {
            text: `${englishObstacle({ ...fault, member: who }, true)}, so its heartbeats stopped.`,
          }
        : { text: `${who} ${how}.` };
    case 'forced':
      return { text: `You forced ${who} to step down.` };
    case 'unheard':
      return { text: unheard(fact) };
    case 'removed':
      return { text: `${who} was removed from the cluster.` };
    case 'cut':
      return { text: `${who} was cut off from ${others}.` };
    case 'quorum-lost':
      return {
        text:
          fault !== undefined
            ? `${who} stepped down because it did not hear from a majority in time: ${englishObstacles(faults, true)}.`
            : `${who} stepped down because it lost contact with a majority${peers.length === 0 ? '' : `: ${notRunning(peers)}`}.`,
        rule: RULE.checkQuorum,
      };
    case 'transferred':
    case 'shut-down':
      return {
        text: `${who} ${how === 'shut-down' ? 'was shutting down and ' : ''}handed over to ${others}, which started an election without waiting for its timer.`,
        rule: RULE.transfer,
      };
    case 'deposed':
      return {
        text: `${who} stepped down when it received a higher term from ${others}.`,
        rule: RULE.terms,
      };
    case 'returning-member':
      return {
        text: `${others} had raised its term while it was cut off. On its return, the higher term forced ${who} to step down.`,
        rule: RULE.terms,
      };
  }
}

function campaignsFailed({
  reason,
  terms,
  candidates,
  peers,
  wasCut,
  isSample,
  faults = [],
}: FactOf<'campaigns-failed'>): WhySentence {
  const isPreVote = terms.length === 0;
  const [who, others] = [englishList(candidates), englishList(peers)];
  const when = isSample
    ? 'Recent elections'
    : `${terms.length === 1 ? 'Term' : 'Terms'} ${englishList(termRanges(terms))}`;
  const failed = (why: string, rule: string): WhySentence =>
    isPreVote
      ? { text: `Pre-voting failed without starting a new term: ${why}.`, rule: RULE.preVote }
      : { text: `${when} had no winner: ${why}.`, rule };
  switch (reason) {
    case 'split-vote':
      return {
        text: `${when} ended in a split vote: ${who} voted for ${candidates.length === 1 ? 'itself' : 'themselves'}, and no candidate got a majority.`,
        rule: RULE.election,
      };
    case 'log-behind':
      return failed(
        `${others} rejected ${who}, whose ${candidates.length === 1 ? 'log was' : 'logs were'} outdated`,
        RULE.upToDate,
      );
    case 'chosen':
      return {
        text: failed(`your choice for ${others} kept ${who} from winning`, RULE.election).text,
      };
    case 'lease':
      return failed(
        `${others} still believed that the leader was alive and did not support ${who}`,
        RULE.checkQuorum,
      );
    case 'unreachable': {
      const states = [
        ...(wasCut ? [`${candidates.length === 1 ? 'it was' : 'they were'} cut off`] : []),
        ...(peers.length === 0 ? [] : [notRunning(peers)]),
      ];
      const during = states.length === 0 ? '' : ` while ${states.join(' and ')}`;
      return failed(`${who} could not reach a majority${during}`, RULE.election);
    }
    case 'interrupted':
      return failed(
        `${faults.every(isPlainStop) ? `${who} ${was(candidates)} killed` : englishObstacles(faults, true)} while campaigning`,
        RULE.election,
      );
    case 'obstructed':
      return failed(
        `too few votes arrived in time, because ${englishObstacles(faults, true)}`,
        RULE.election,
      );
    case 'overtaken':
      return failed(`${who} saw a higher term before enough votes had arrived`, RULE.terms);
    case 'unfinished':
      return failed(`${who} did not receive enough votes in time`, RULE.election);
  }
}

function timerStart(start: TimerStart): string {
  switch (start.by) {
    case 'leader':
      return `it last heard from ${start.peer} as its leader`;
    case 'vote':
      return `it voted for ${start.peer}`;
    case 'higher-term':
      return `it adopted a higher term from ${start.peer}`;
    case 'startup':
      return 'it started';
    case 'campaign':
      return 'its previous attempt';
    case 'follower':
      return 'it became a follower';
    case 'user':
      return 'you set it';
  }
}

function timedOut({
  member,
  ticks,
  micros,
  elapsed,
  skipped,
  start,
  isFirst,
}: FactOf<'timed-out'>): string {
  const time = `about ${formatShortDuration(elapsed ?? micros)}`;
  const own = elapsed === undefined ? '' : `, or ${formatShortDuration(micros)} by its clock`;
  const when =
    start === undefined ? ` after ${time} by its clock` : `, ${time} after ${timerStart(start)}`;
  const length = skipped
    ? 'randomized; the first timeout after startup is shortened'
    : `${start?.by === 'user' ? '' : 'a randomized timeout of '}${ticks} ${ticks === 1 ? 'tick' : 'ticks'}${own}`;
  return `${member}’s election timer ran out${isFirst === true ? ' first' : ''}${when} (${length}).`;
}

function majority({ member, voters, behind, needed, of }: FactOf<'majority'>): string {
  const names = [
    ...(voters.includes(member) ? ['itself'] : []),
    ...voters.filter((voter) => voter !== member),
  ];
  const logs =
    behind.length === 0
      ? ''
      : ` Its log was more up to date than ${englishList(behind.map((name) => `${name}’s`))}.`;
  return `${member} got ${voters.length} of ${of} votes, from ${englishList(names)}; quorum is ${needed}.${logs}`;
}

export function englishElection(fact: ElectionFact): WhySentence {
  switch (fact.type) {
    case 'first-election':
      return {
        text: fact.isAfterWipe
          ? 'Every member was wiped, so the cluster started over without a leader.'
          : 'The cluster was new and had no leader yet.',
      };
    case 'leader-lost':
      return leaderLost(fact);
    case 'campaigns-failed':
      return campaignsFailed(fact);
    case 'voter-restarted':
      return {
        text: `${englishList(fact.members)} ${was(fact.members)} restarted and could vote again.`,
      };
    case 'timers-aligned':
      return { text: `You aligned the election timers of ${englishList(fact.members)}.` };
    case 'timed-out':
      return { text: timedOut(fact), rule: RULE.election };
    case 'majority':
      return { text: majority(fact), rule: RULE.election };
    case 'leader-kept':
      return {
        text: `No member has a higher term, and ${fact.leader} is still the leader in term ${fact.term}.`,
      };
  }
}
