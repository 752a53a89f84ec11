/** Rules for peers that cannot be reached. */

import { started } from '#analysis/diagnose/endings.ts';
import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import {
  findMember,
  findMemberAt,
  hostOf,
  nameOfMember,
} from '#analysis/diagnose/facts/find-member.ts';
import { connectionsTo, departureOf } from '#analysis/diagnose/facts/repairs.ts';
import {
  earliest,
  firstAfter,
  latest,
  loggedBy,
  SERVING,
} from '#analysis/diagnose/facts/starts.ts';
import { MEMBER_START } from '#analysis/logs/messages/identity.ts';
import type { LogMessage, Occurrence, MessageKind } from '#analysis/logs/messages/log-message.ts';
import { MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import { LOGGING_DELAY } from '#analysis/diagnose/recurrence.ts';
import { unstartedMembers } from '#analysis/diagnose/rules/membership/unstarted.ts';
import { activityOf, elapsed, roundedDuration } from '#analysis/diagnose/rules/peers/activity.ts';
import {
  brokenLinks,
  symptomOfError,
  type BrokenLink,
  type Symptom,
} from '#analysis/diagnose/rules/peers/broken-links.ts';
import {
  downValues,
  linksToSilentMembers,
  mayBeBack,
} from '#analysis/diagnose/rules/peers/down-members.ts';
import { LEADER_KNOWN, PEER_MESSAGES } from '#analysis/diagnose/rules/peers/messages.ts';
import { detectPartitions } from '#analysis/diagnose/rules/peers/partitions.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import { groupBy } from '#base/group-by.ts';
import {
  asFreeForm,
  bystanders,
  countOf,
  isUnidentifiedFailure,
  quote,
  type Detection,
  type Episode,
  type Rivals,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import { CAUSES, type Cause } from '#analysis/findings/cause.ts';
import { goMillis } from '#analysis/logs/time.ts';
import { goDuration } from '#base/text/go-duration.ts';

const NOT_NETWORK: readonly Cause[] = [...MEMBER_FAILURES, 'member-stalled'];
const ANY_OTHER_CAUSE = CAUSES.filter(
  (cause) =>
    ![
      'network',
      'no-quorum',
      'requests-slow',
      'learner-stuck',
      'client-cannot-connect',
      'member-down',
    ].includes(cause),
);

/** Beside another problem, a peer that is away for less than this many milliseconds is noise. */
const BRIEF = 30_000;

const addressIn = (text: string): string | undefined =>
  /(?:lookup|dial tcp) ([\w.[\]:-]*\w)/.exec(text)?.[1] ?? /->([\w.[\]:-]*\w)/.exec(text)?.[1];

/** Returns the causes that produce the same errors as the network would. */
function alternativesTo(symptom: Symptom, duration: number, hasPeerLog: boolean): readonly Cause[] {
  // The peer's own failures are in its log, and they replace the finding as `same-member`.
  if (hasPeerLog && symptom !== 'overloaded')
    return ['tls', 'cluster-id-mismatch', 'member-removed', 'member-stalled'];
  const isWeak = !['dns', 'no-route', 'dial-timeout'].includes(symptom);
  if (isWeak && duration < BRIEF) return ANY_OTHER_CAUSE;
  return symptom === 'silent' || symptom === 'overloaded'
    ? [...NOT_NETWORK, 'disk-slow']
    : NOT_NETWORK;
}

/**
 * Assigns each link to the member that the most links have in common. A refused connection proves
 * that the reporter's own network works, so several refusing peers concern no single member.
 */
function* blame(
  links: readonly BrokenLink[],
): Generator<readonly [string | undefined, BrokenLink[]]> {
  const ends = ({ peer, reporter, symptom, isPeerRunning }: BrokenLink) =>
    symptom === 'refused' && !isPeerRunning ? [peer, undefined] : [peer, reporter];
  for (let left = links; left.length > 0;) {
    const scored = [...new Set([...left.map(({ peer }) => peer), ...left.flatMap(ends)])].map(
      (member) => {
        const own = left.filter((link) => ends(link).includes(member));
        return {
          member,
          own,
          score: new Set(own.map(({ reporter, peer }) => `${reporter} ${peer}`)).size,
        };
      },
    );
    const { member, own } = scored.reduce((best, one) => (one.score > best.score ? one : best));
    yield [member, own];
    left = left.filter((link) => !own.includes(link));
  }
}

/** Returns the line that shows a link working again, or one of its ends gone from the cluster. */
function endOfLink(facts: Facts, link: BrokenLink): Occurrence | undefined {
  const { reporter, peer, failures } = link;
  const last = failures.at(-1);
  if (last === undefined) return undefined;
  const { peerId } = last.values;
  const connections = connectionsTo(facts, peerId).filter(({ member }) => member === reporter);
  const departures = [peerId, last.origin.writerId].flatMap((id) => departureOf(facts, id) ?? []);
  // The reporter may have stopped before the peer came back.
  const starts = link.isPeerRunning ? [] : loggedBy(facts, peer, SERVING);
  return firstAfter([...connections, ...departures, ...starts], last);
}

const byPair = (links: readonly BrokenLink[]) =>
  groupBy(links, ({ reporter, peer }) => `${reporter} ${peer}`);

/** A link that has broken this often is likely to break again. */
const RELAPSES = 3;

function endOfLinks(
  facts: Facts,
  member: string | undefined,
  links: readonly BrokenLink[],
): Occurrence | undefined {
  const pairs = byPair(links);
  if ([...pairs.values()].some((own) => own.length >= RELAPSES)) return undefined;
  if (links.some(({ isFlapping }) => isFlapping === true)) return undefined;
  const ends = links.flatMap((link) => endOfLink(facts, link) ?? []);
  if (ends.length === links.length) return latest(ends);
  // Connections can outlive a partition, whose end then shows only in a leader for the member.
  const last = latest(links.flatMap(({ failures }) => failures));
  const wasCutOff =
    member !== undefined && links.some((one) => one.isPeerRunning || one.reporter === member);
  return wasCutOff && last ? firstAfter(loggedBy(facts, member, LEADER_KNOWN), last) : undefined;
}

/** Returns a test for findings about members that are known not to be an unreachable peer. */
function bystandersOf({ members }: Facts, links: readonly BrokenLink[]): Rivals['except'] {
  // A peer that has started a cluster of its own logs a different ID.
  if (new Set(members.flatMap(({ clusterId }) => clusterId ?? [])).size > 1) return undefined;
  return ({ member, errors, isClientOnly = false }) =>
    isClientOnly ||
    (findMember(members, member)?.id !== undefined &&
      links.every(({ peer, reporter }) => peer !== member && (errors || reporter !== member)));
}

/** Returns the outages of the link that broke most often. Failed probes show no new outage. */
function episodesOfLinks(facts: Facts, links: readonly BrokenLink[]): readonly Episode[] {
  const lists = [...byPair(links).values()].map((own) =>
    own.every(({ wasWorking }, at) => at === 0 || wasWorking === true)
      ? own.map((link) => ({ from: link.failures[0], to: endOfLink(facts, link) }))
      : [],
  );
  return lists.reduce((most, one) => (one.length > most.length ? one : most), []);
}

/** Returns the member's latest partitions, if its links failed during them. */
function partitionWith(
  facts: Facts,
  member: string | undefined,
  until: number | undefined,
): Detection | undefined {
  const found = detectPartitions(facts).find((one) => one.member === member);
  const [from, to] = [found?.evidence[0]?.time ?? NaN, found?.until ?? NaN];
  return until !== undefined && until > from && until < to + LOGGING_DELAY ? found : undefined;
}

function describeLinks(facts: Facts, member: string | undefined, links: readonly BrokenLink[]) {
  const toMember = links.filter(({ peer }) => peer === member);
  const [main] = toMember.length > 0 ? toMember : links;
  if (main === undefined) return [];
  const { symptom, failures } = main;
  const others = new Set(
    links.flatMap(({ peer, reporter }) => (peer === member ? (reporter ?? []) : peer)),
  );
  const duration = links.reduce(
    (most, link) => Math.max(most, elapsed(link.failures[0], link.failures.at(-1))),
    0,
  );
  const address =
    failures.map(({ text }) => addressIn(text)).find((one) => one !== undefined) ??
    findMember(facts.members, main.peer)?.peerUrls[0]?.replace(/^\w+:\/\//, '');
  const names = others.size === 0 ? undefined : [...others].join(', ');
  const isPeerRunning = links.some((link) => link.isPeerRunning);
  const end = endOfLinks(facts, member, links);
  const causes = alternativesTo(symptom, duration, activityOf(facts).hasLog(main.peer));
  const except =
    end === undefined && duration >= BRIEF ? bystandersOf(facts, links) : bystanders([]);
  const until = latest(links.flatMap((link) => link.failures))?.time;
  const partition = partitionWith(facts, member, until);
  // Elections also show the partitions that were too short for a timeout.
  const [outages, partitions] = [episodesOfLinks(facts, links), partition?.episodes ?? []];
  const detection: Detection = {
    member,
    evidence: [...byPair(links).values()]
      .slice(0, 4)
      .flatMap((pair) => quote(pair.flatMap((link) => link.failures))),
    values: {
      [toMember.length > 0 ? 'reporters' : 'peers']: names,
      peer: [...others][0],
      silentMember: isPeerRunning || toMember.length === 0 ? undefined : member,
      count: countOf(links.flatMap((link) => link.failures)),
      since: clockTime(failures[0]),
      duration: roundedDuration(duration),
      host: address && hostOf(address),
      port: /:(\d+)$/.exec(address ?? '')?.[1],
      heardBy: partition?.values?.['heardBy'],
      leader: partition?.values?.['leader'],
    },
    episodes: partitions.length >= outages.length ? partitions : outages,
    isCertain: isPeerRunning,
    hasPeerLogs: links.every(({ peer }) => activityOf(facts).mayHaveLog(peer)),
    until,
    end,
    rivals: { why: 'same-period', causes, except },
  };
  // etcd blames an overloaded network even if it has no connection to the peer.
  const isDisconnected =
    symptom === 'overloaded' && failures.every(({ values }) => values.isPeerActive === 'false');
  return [{ symptom: isDisconnected ? ('disconnected' as const) : symptom, detection }];
}

function linksToStartedMembers(facts: Facts): BrokenLink[] {
  const unstarted = new Set(unstartedMembers(facts).map(({ id }) => id));
  return brokenLinks(activityOf(facts)).filter(
    ({ failures }) => !failures.every(({ values }) => unstarted.has(values.peerId ?? '')),
  );
}

/** Gives each peer that seems to be down its own finding, and assigns the remaining links. */
const linkProblems = perFacts((facts) => {
  const all = linksToStartedMembers(facts);
  const isOpen = (link: BrokenLink): boolean => endOfLink(facts, link) === undefined;
  const refused = all.filter((link) => link.symptom === 'refused' && isOpen(link));
  const down = linksToSilentMembers(facts).filter(
    (link) => isOpen(link) && !refused.some((one) => one.peer === link.peer && one.isPeerRunning),
  );
  const covered = refused.filter(({ peer }) => down.some((link) => link.peer === peer));
  const stopped = [...groupBy(down, ({ peer }) => peer)].flatMap(([member, links]) =>
    describeLinks(facts, member, links).map(({ detection }): Detection => ({
      ...detection,
      values: {
        ...detection.values,
        ...downValues(facts, member),
        since: clockTime(earliest(detection.evidence)),
      },
      rivals: {
        why: 'same-period',
        causes: MEMBER_FAILURES,
        except: bystandersOf(facts, links),
        isGuess: (other) => isUnidentifiedFailure(facts, other),
      },
    })),
  );
  const rest = [...blame(all.filter((link) => !covered.includes(link)))];
  const unproven = stopped.filter(({ member = '' }) => mayBeBack(facts, member));
  return {
    stopped: stopped.filter((one) => !unproven.includes(one)),
    others: [
      ...unproven.map((detection) => ({ symptom: 'refused' as const, detection })),
      ...rest.flatMap(([member, links]) => describeLinks(facts, member, links)),
    ],
  };
});

const linkRule = (id: string, ...symptoms: readonly (Symptom | 'disconnected')[]): Rule => ({
  id,
  cause: 'network',
  messages: PEER_MESSAGES,
  rivals: { why: 'same-member', causes: NOT_NETWORK, except: bystanders([]) },
  detect: (facts) =>
    linkProblems(facts).others.flatMap(({ symptom, detection }) =>
      symptoms.includes(symptom) ? [detection] : [],
    ),
});

/** pkg/netutil/netutil.go. A starting member retries for 30 seconds. */
const LOOKUP_FAILED: LogMessage = {
  pattern:
    /^(?:failed to resolve URL Host|failed resolving host (?<host>\S+)|could not resolve host (?<lastHost>\S+))/,
  fields: { host: 'host' },
};

/** etcdserver/cluster_util.go. Every new cluster logs this too, so it counts only if etcd exits. */
const MEMBER_LIST_FAILED: LogMessage = {
  pattern: /^(?:failed to get cluster response|could not get cluster response from (?<url>\S+):)/,
  fields: { url: 'address' },
};
/** etcdserver/server.go, and bootstrap.go in 3.6. */
const JOIN_FAILED: LogMessage = { pattern: /cannot fetch cluster info from peer urls/ };

const byWriter = (all: readonly Occurrence[]) => [...groupBy(all, ({ member }) => member)];

function detectFailedLookups(facts: Facts): Detection[] {
  const starts = facts.occurrences(MEMBER_START);
  return byWriter(facts.occurrences(LOOKUP_FAILED)).flatMap(([member, all]) => {
    const last = all.at(-1);
    const hasStarted = starts.some(
      (start) => start.member === member && start.file === last?.file && start.line > last.line,
    );
    const address = last?.values.host ?? last?.values.lastHost;
    const values = { host: address && hostOf(address), count: countOf(all) };
    return hasStarted ? [] : [{ member, evidence: quote(all), signs: all, values }];
  });
}

function detectFailedJoins(facts: Facts): Detection[] {
  const activity = activityOf(facts);
  return byWriter(facts.occurrences(JOIN_FAILED)).flatMap(([member, exits]) => {
    const failures = facts.occurrences(MEMBER_LIST_FAILED).filter((one) => {
      const peer = findMemberAt(facts.members, one.values.url)?.name;
      const isDown = peer !== undefined && activity.wasDown(peer, one.time);
      return one.member === member && symptomOfError(one.text) !== undefined && !isDown;
    });
    const address = addressIn(failures[0]?.text ?? '');
    const values = { host: address && hostOf(address), port: /:(\d+)$/.exec(address ?? '')?.[1] };
    const evidence = [...quote(failures), ...quote(exits)];
    return failures.length === 0 ? [] : [{ member, evidence, values, isCertain: false }];
  });
}

/** rafthttp/probing_status.go. Only zap logs the round-trip time. */
const PROBE_TIMED: LogMessage = {
  pattern: /^prober found high clock drift/,
  fields: { peerId: 'remote-peer-id', rtt: 'rtt' },
};

/** etcd's tuning guide asks for an election timeout of at least ten round trips. */
function detectHighLatency(facts: Facts): Detection[] {
  const rttOf = ({ values }: Occurrence): number => goMillis(values.rtt ?? '');
  const limit = activityOf(facts).electionTimeout / 2;
  const slow = facts.occurrences(PROBE_TIMED).filter((one) => rttOf(one) >= limit);
  return [...groupBy(slow, ({ values }) => values.peerId)].map(([id, all]) => {
    const worst = all.reduce((most, one) => (rttOf(one) > rttOf(most) ? one : most));
    return {
      member: id && nameOfMember(facts.members, id),
      evidence: quote(all, worst),
      signs: all,
      values: { worst: goDuration(Math.round(rttOf(worst)) * 1000), peer: worst.member },
      isCertain: false,
      rivals: { why: 'same-period', causes: ['member-stalled', 'disk-slow'] },
    };
  });
}

/** Talos checks every member before it upgrades a control plane node. */
const UPGRADE_REFUSED: LogMessage = {
  pattern: /etcd member (?<id>[0-9a-f]{1,16}) is not healthy; all members must be healthy/,
  speakers: ['etcd', 'other'],
};

const detectRefusedUpgrades = (facts: Facts): Detection[] =>
  [...groupBy(facts.occurrences(UPGRADE_REFUSED), ({ values }) => values.id)].map(([id, all]) => ({
    member: id && nameOfMember(facts.members, id),
    evidence: asFreeForm(quote(all)),
    signs: all,
    isCertain: false,
    isClientOnly: true,
    rivals: { why: 'same-period', causes: NOT_NETWORK },
  }));

const rule = (id: string, messages: readonly MessageKind[], detect: Rule['detect']): Rule => ({
  id,
  cause: 'network',
  messages,
  detect,
});

export const NETWORK_RULES: readonly Rule[] = [
  {
    ...rule('peer-down', PEER_MESSAGES, (facts) => linkProblems(facts).stopped),
    rivals: { why: 'same-member', causes: MEMBER_FAILURES, except: bystanders([]) },
  },
  linkRule('peer-dns', 'dns'),
  linkRule('peer-no-route', 'no-route'),
  linkRule('peer-timeout', 'dial-timeout', 'silent'),

  {
    ...rule('partition', PEER_MESSAGES, detectPartitions),
    rivals: { why: 'same-period', causes: ['tls', 'cluster-id-mismatch'] },
    proof: (facts, { member }) => loggedBy(facts, member, LEADER_KNOWN),
  },
  linkRule('peer-refused', 'refused', 'closed', 'dropped'),
  rule('startup-dns', [LOOKUP_FAILED], detectFailedLookups),
  {
    ...rule('join-unreachable', [MEMBER_LIST_FAILED, JOIN_FAILED], detectFailedJoins),
    proof: started,
  },
  rule('peer-latency', [PROBE_TIMED], detectHighLatency),
  linkRule('peer-disconnected', 'disconnected'),
  linkRule('peer-overloaded', 'overloaded'),
  rule('upgrade-member-unhealthy', [UPGRADE_REFUSED], detectRefusedUpgrades),
];
