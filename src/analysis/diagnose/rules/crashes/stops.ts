/** Members that a supervisor keeps stopping or restarting. */

import { hasEtcdLog, type Facts } from '#analysis/diagnose/facts/facts.ts';
import { renewalsOf } from '#analysis/diagnose/facts/repairs.ts';
import { mayShareWriter } from '#analysis/diagnose/facts/find-member.ts';
import { isAfter, latest, SERVING, STARTED_ALONE } from '#analysis/diagnose/facts/starts.ts';
import { MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import { ANY_SPEAKER as speakers } from '#analysis/diagnose/rules/crashes/fatal-lines.ts';
import {
  mayBeStartTimeout,
  UNIT_TIMED_OUT,
} from '#analysis/diagnose/rules/crashes/start-timeout.ts';
import {
  aboutJob,
  aboutPod,
  aboutUnit,
  describedStates,
  either,
  IMAGE,
  withHost,
} from '#analysis/diagnose/rules/crashes/supervisors.ts';
import {
  clockTime,
  fillsExcerpt,
  MINUTE,
  roundedDuration,
  SECOND,
} from '#analysis/diagnose/rules/performance/timing.ts';
import {
  episodesOf,
  oldestFirst,
  repeatedEpisodes,
  spanOf,
  unresolved,
} from '#analysis/diagnose/rules/recurring.ts';
import { groupBy } from '#base/group-by.ts';
import {
  countOf,
  quote,
  quoteKinds,
  type Detection,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import { byMember, reportErrors } from '#analysis/diagnose/rules/startup/failed-start.ts';
import type { Cause } from '#analysis/findings/cause.ts';
import type { FileSummary } from '#analysis/findings/diagnosis.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { BECAME_LEADER } from '#analysis/logs/messages/raft.ts';
import { SIGNAL_RECEIVED } from '#analysis/logs/messages/server.ts';
import { goMillis } from '#analysis/logs/time.ts';
import { elementAt } from '#base/assert.ts';

/** embed/serve.go */
const LISTENING: LogMessage = { pattern: /^serving (?:insecure )?client (?:traffic|requests)/ };
/** etcdserver/server.go */
const STARTING: LogMessage = { pattern: /^starting (?:etcd server|an etcd server|server\.\.\.)/ };
const STOPPED_ALONE: LogMessage = { pattern: /^skipped leadership transfer for single/ };
/** raft/raft.go */
const RAFT_STATE: LogMessage = {
  pattern: /^newRaft \w+ \[peers: \[\w{0,16}\], term: (?<term>\d+), commit: (?<commit>\d+)/,
};

/** The kubelet's log and events */
const KUBELET_STOP: LogMessage = {
  pattern:
    /(?:\(x(?<times>\d+) over (?:(?<days>\d{1,4})d)?(?<span>[\dhms]{0,9})\).{1,120})?(?:Stopping container etcd$|Container etcd failed (?:liveness|startup) probe)|Killing container with a grace period.{0,400}containerName="etcd"/,
  speakers,
};
const PROBE_KILL: LogMessage = {
  pattern: /(?:Container etcd|:\/\/etcd:Container) failed (?:liveness|startup) probe/,
  speakers,
};
const BACK_OFF: LogMessage = {
  pattern: either([
    /restarting failed container[= ]etcd(?![\w-])/,
    aboutPod(/0\/1 +CrashLoopBackOff/),
  ]),
  speakers,
};
const CONTAINER_FAILED: LogMessage = { pattern: /^Exit Code: +[12]$/, speakers };

/** systemd, Docker Compose and Talos */
const EXITED: LogMessage = {
  pattern: either([
    aboutUnit(/(?:[Mm]ain process exited, |Main PID: \d+ \()code=exited, status=(?!0|143|130)/),
    aboutUnit(/Process: .{0,2000}code=exited, status=(?!0|143|130)/),
    aboutJob(/the control process exited|a fatal signal/),
    /etcd[\d_-]{0,9} exited with code [12]\b|task "etcd" failed: exit code/,
  ]),
  speakers,
};

const SHORT_RUN = 10 * MINUTE;
/** The kubelet waits up to five minutes before the next start. */
const STOPS_APART = SHORT_RUN + 5 * MINUTE;

const isFromKeyboard = ({ values }: Occurrence): boolean => values['signal'] === 'interrupt';

/** Returns whether one Kubernetes event stands for several stops in quick succession. */
function isFrequentEvent({ values: { times, days = '0', span = '' } }: Occurrence): boolean {
  const millis = Number(days) * 24 * 60 * MINUTE + goMillis(span);
  return Number(times) >= 3 && millis <= Number(times) * 60 * MINUTE;
}

/** Returns the signals that came soon after a successful start, each with the run's length. */
function earlyStops(facts: Facts, stops: readonly Occurrence[]): Map<Occurrence, number> {
  const own = (lines: readonly Occurrence[]): Occurrence[] =>
    lines.filter(({ member }) => member === stops[0]?.member);
  const starts = new Set(own(facts.occurrences(STARTING)));
  const elections = new Set(own(facts.occurrences(BECAME_LEADER)));
  const signals = new Set(stops);
  const early = new Map<Occurrence, number>();
  let start: Occurrence | undefined;
  let up: Occurrence | undefined;
  for (const one of oldestFirst([
    ...stops,
    ...starts,
    ...elections,
    ...own(facts.occurrences(SERVING, LISTENING)),
  ])) {
    if (starts.has(one)) [start, up] = [one, undefined];
    else if (elections.has(one)) up ??= start;
    else if (signals.has(one)) {
      const length = up === undefined ? Infinity : spanOf([up, one]);
      if (length <= SHORT_RUN && !isFromKeyboard(one)) early.set(one, length);
      [start, up] = [undefined, undefined];
    } else up ??= one;
  }
  return early;
}

/**
 * A container's log has only one run. But a sole member's term counts its starts, and Kubernetes
 * writes all the time, so few entries per term show that the earlier runs were short as well.
 */
function shortTerms(facts: Facts, member: string | undefined): Occurrence[] {
  const isAlone = facts.occurrences(STOPPED_ALONE).some((one) => one.member === member);
  if (!isAlone || !facts.platformSigns.platforms.includes('kubeadm')) return [];
  return facts.occurrences(RAFT_STATE).filter((one) => {
    const [term, commit] = [Number(one.values['term']), Number(one.values['commit'])];
    return one.member === member && term >= 4 && commit < 500 * term;
  });
}

/** Changing a setting often takes two restarts, after which the member keeps running. */
function mayBeMaintenance(facts: Facts, stops: readonly Occurrence[]): boolean {
  const { platforms } = facts.platformSigns;
  const isRunning = unresolved(stops, facts.occurrences(SERVING, LISTENING)).length === 0;
  return platforms.includes('systemd') || (isRunning && !platforms.includes('kubeadm'));
}

function detectSignals(facts: Facts): Detection[] {
  const stopped = byMember(facts, SIGNAL_RECEIVED);
  const backOffs = facts.occurrences(BACK_OFF);
  return stopped.flatMap((stops) => {
    const member = stops[0]?.member;
    const early = earlyStops(facts, stops);
    // Our own procedures stop a member before they give it new data.
    for (const { start } of renewalsOf(facts).filter((one) => one.member === member)) {
      const planned = stops.findLast((one) => isAfter(start, one));
      if (planned !== undefined) early.delete(planned);
    }
    const support = [...(stopped.length === 1 ? backOffs : []), ...shortTerms(facts, member)];
    const least =
      support.length > 0 ? 1 : stopped.length > 1 || mayBeMaintenance(facts, stops) ? 3 : 2;
    const series = repeatedEpisodes([...early.keys()], STOPS_APART, least).filter(
      (own) => !mayBeStartTimeout(facts, own),
    );
    const lines = series.at(-1);
    if (lines === undefined) return [];
    const longest = Math.max(...lines.map((one) => early.get(one) ?? 0));
    return {
      member,
      isCertain: countOf(lines) >= 3 && stopped.length === 1 && longest > 0,
      evidence: [
        ...quote(lines),
        ...quoteKinds(support),
        ...quoteKinds(facts.occurrences(PROBE_KILL)),
      ],
      values: {
        count: countOf(lines),
        longest: roundedDuration(longest),
        lastStop: lines.length > 1 ? clockTime(lines.at(-1)) : undefined,
      },
      episodes: series.map(([from]) => ({ from })),
      until: lines.at(-1)?.time,
    };
  });
}

/** Reads the kubelet's side, or the output of a search for etcd's stops. */
function detectListedStops(facts: Facts): Detection[] {
  const isList =
    fillsExcerpt(facts, 2 * countOf(facts.occurrences(SIGNAL_RECEIVED))) &&
    facts.occurrences(SERVING, LISTENING).length === 0;
  const lines = byMember(facts, isList ? SIGNAL_RECEIVED : KUBELET_STOP)
    // `kubectl get events` lists the stops of all pods.
    .flatMap((own) => [...groupBy(own, ({ text }) => /\bpod[/=]\S+/.exec(text)?.[0]).values()])
    .flatMap((own) =>
      episodesOf(
        own.filter((one) => !isFromKeyboard(one)),
        STOPS_APART,
      ),
    )
    .filter((own) => countOf(own) >= 3 || own.some(isFrequentEvent))
    .findLast((own) => !isList || !mayBeStartTimeout(facts, own));
  if (lines === undefined) return [];
  return [
    {
      member: undefined,
      isCertain: false,
      evidence: quoteKinds(lines),
      rivals: { why: 'same-period', causes: [...MEMBER_FAILURES, 'no-quorum'] },
    },
  ];
}

/** Unlike other stops, even one of these is never routine. */
function detectProbeKills(facts: Facts): Detection[] {
  const evidence = quoteKinds(facts.occurrences(PROBE_KILL));
  if (evidence.length === 0 || detectSignals(facts).length > 0) return [];
  return [{ member: undefined, isCertain: false, isSymptom: hasEtcdLog(facts), evidence }];
}

/** Returns the first start of each file, unless a stop precedes it. */
function openingStarts(facts: Facts): Occurrence[] {
  const stops = facts.occurrences(SIGNAL_RECEIVED);
  return [...groupBy(facts.occurrences(STARTING, SERVING, LISTENING), ({ file }) => file).values()]
    .flatMap((own) => oldestFirst(own).slice(0, 1))
    .filter((start) => !stops.some((stop) => stop.file === start.file && isAfter(start, stop)));
}

/** Notes in each summary whether a signal stopped a member that did not start again. */
export function withFinalStops(facts: Facts): FileSummary[] {
  const starts = groupBy(facts.occurrences(STARTING, SERVING, LISTENING), ({ member }) => member);
  const openings = openingStarts(facts);
  const summaries = [...facts.files];
  for (const stops of byMember(facts, SIGNAL_RECEIVED)) {
    const stop = latest(unresolved(stops, starts.get(stops[0]?.member) ?? []));
    if (stop === undefined) continue;
    if (openings.some((one) => isAfter(one, stop) && mayShareWriter(facts.members, one, stop)))
      continue;
    const length = stop.time === undefined ? undefined : earlyStops(facts, stops).get(stop);
    const seconds = length === undefined ? undefined : Math.round(length / SECOND);
    summaries[stop.file] = {
      ...elementAt(facts.files, stop.file),
      finalStop: { line: stop.line, seconds },
    };
  }
  return summaries;
}

/** Reports each member's failures as a supervisor saw them, which is without their reason. */
const reportSupervised = (facts: Facts, lines: readonly Occurrence[], cause: Cause): Detection[] =>
  [...groupBy(withHost(lines), ({ member }) => member).values()].map((own) => ({
    ...reportErrors(facts, own, cause),
    isCertain: false,
  }));

export const STOP_RULES: readonly Rule[] = [
  {
    id: 'stopped-repeatedly',
    cause: 'stopped-from-outside',
    messages: [
      SERVING,
      LISTENING,
      STARTING,
      STOPPED_ALONE,
      RAFT_STATE,
      KUBELET_STOP,
      PROBE_KILL,
      BACK_OFF,
      UNIT_TIMED_OUT,
    ],
    detect: (facts) => {
      const found = detectSignals(facts);
      return found.length > 0 ? found : detectListedStops(facts);
    },
  },
  {
    id: 'stopped-by-probe',
    cause: 'stopped-from-outside',
    messages: [PROBE_KILL],
    detect: detectProbeKills,
  },
  {
    id: 'stopped-by-timeout',
    cause: 'stopped-from-outside',
    messages: [UNIT_TIMED_OUT, SERVING, STARTED_ALONE],
    detect: (facts) =>
      reportSupervised(facts, facts.occurrences(UNIT_TIMED_OUT), 'stopped-from-outside').map(
        (one) => ({ ...one, isSymptom: true }),
      ),
  },
  {
    id: 'crash-seen-by-supervisor',
    cause: 'crashed',
    isLastResort: true,
    messages: [BACK_OFF, EXITED, CONTAINER_FAILED, IMAGE, SERVING, STARTED_ALONE],
    detect: (facts) => {
      const lines = [
        ...facts.occurrences(BACK_OFF, EXITED),
        ...describedStates(facts, CONTAINER_FAILED),
      ];
      return reportSupervised(facts, lines, 'crashed');
    },
  },
];
