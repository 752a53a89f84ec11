/**
 * Compares what `diagnose` and `incident` say about cut links with the injected faults and the
 * members' own Raft lines. Silence is a mistake only if a member campaigned throughout a cut.
 */

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import type { Cause } from '#analysis/findings/cause.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';
import type { Incident, IncidentEvent } from '#analysis/incident/incident.ts';
import { analyzeAll } from '#analysis/incident/testing/analyze-all.ts';
import { goMillis } from '#analysis/logs/time.ts';
import { assertDefined, elementAt } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { majorityOf } from '#base/majority.ts';
import { timeOfLine, type LinkCuts, type Period } from '#node/cli/diagnose/testing/link-cuts.ts';
import {
  memberFacts,
  type Leaderless,
  type MemberFacts,
} from '#node/cli/diagnose/testing/raft-facts.ts';

/** Times are in milliseconds. This one covers rounding, and estimates from election timeouts. */
const TOLERANCE = 1500;
/** The uncertainty of a recorded fault's time, and of messages in flight. */
const JITTER = 400;
/** A member notices the loss of its leader or quorum within two election timeouts. */
const DETECTION = 2000;
/** A connection takes up to this long to time out and to be dialed again. */
const RECONNECTION = 10_000;
const DAY = 86_400_000;

/** Besides `network`, the causes that a cut link can truthfully lead to. */
const CONSEQUENCES: readonly Cause[] = ['no-quorum', 'requests-slow'];

interface Run extends LinkCuts {
  readonly members: readonly MemberFacts[];
  /** The times of the first fault and of the last line. */
  readonly start: number;
  readonly end: number;
}

const isBetween = (value: number, least: number, most: number): boolean =>
  value >= least && value <= most;
const overlaps = (a: Period, b: Period): boolean => a.from < b.to && b.from < a.to;
const isOnCutLink = ({ links }: Run, name: string): boolean => links.flat().includes(name);
const factsOf = ({ members }: Run, name: string | undefined): MemberFacts | undefined =>
  members.find((member) => member.name === name);
const periodsOf = (run: Run, name: string | undefined): readonly Leaderless[] =>
  factsOf(run, name)?.leaderless ?? [];
const offset = ({ start }: Run, at: number): string => `at ${((at - start) / 1000).toFixed(1)}s`;

const hasFault = ({ faults }: Run, name: string | undefined, type?: string): boolean =>
  faults.some((one) => one.member === name && (type === undefined || one.type === type));

const hasLeaderAt = ({ members }: Run, at: number): boolean =>
  members.some(({ leaderships }) => leaderships.some(({ from, to }) => isBetween(at, from, to)));

/** Returns whether a member is still cut, and stays without a leader for a while. */
const isStranded = (run: Run, name: string | undefined, at: number): boolean =>
  run.cuts.some(({ from, to }) => isBetween(at, from, to - JITTER)) &&
  periodsOf(run, name).some(({ from, to }) => isBetween(at, from, to - JITTER));

/** Returns the period, without the time after the last repair in it. */
function whileCut({ cuts, end }: Run, period: Period): Period {
  const repair = cuts.findLast((cut) => overlaps(cut, period))?.to ?? period.from;
  return { from: period.from, to: Math.min(period.to, repair, end) };
}

/** Returns the periods that must be reported: the member campaigned in vain for a whole cut. */
const outagesOf = (run: Run, name: string | undefined): Leaderless[] =>
  periodsOf(run, name).filter(({ from, to, failures }) =>
    run.cuts.some(
      (cut) =>
        from <= cut.from + 2 * DETECTION + JITTER &&
        to >= cut.to - JITTER &&
        failures.filter((at) => isBetween(at, cut.from, cut.to)).length >= 2,
    ),
  );

/** A member can also lose its leader later in a cut, when the leadership moves. */
const isCutTime = (run: Run, name: string, at: number): boolean =>
  run.cuts.some(
    (cut) =>
      Math.abs(at - cut.from) <= TOLERANCE ||
      (isBetween(at, cut.from, cut.to) &&
        periodsOf(run, name).some(({ from }) => isBetween(from - at, 0, DETECTION + JITTER))),
  );

/** A partition ends between the repair and the member's next leader, whichever comes first. */
const isEndOf = (run: Run, period: Period, at: number): boolean =>
  period.to !== Infinity &&
  isBetween(at, whileCut(run, period).to - TOLERANCE, period.to + TOLERANCE);

function* checkEvent(run: Run, event: IncidentEvent): Generator<string> {
  const { what, member, at, term, isSuggested } = event;
  const label = `${what}${isSuggested ? '?' : ''} ${member} ${offset(run, at)}`;
  if (what === 'leader') {
    if (factsOf(run, member)?.leaderships.some((one) => one.term === term) !== true)
      yield `false-event: ${label}, but it did not win term ${term}`;
  } else if (what === 'cut' || what === 'silent') {
    if (!isOnCutLink(run, member)) yield `false-event: ${label}, but its links worked`;
    else if (!isCutTime(run, member, at)) yield `cut-time: ${label}`;
  } else if (what === 'heal') {
    const isRepair = run.cuts.some(({ to }) => Math.abs(at - to) <= TOLERANCE);
    if (isStranded(run, member, at)) yield `false-heal: ${label}, while cut and leaderless`;
    else if (!isRepair && !periodsOf(run, member).some((one) => isEndOf(run, one, at)))
      yield `heal-time: ${label}`;
  } else if (what === 'start') {
    if (at > run.start && !hasFault(run, member, 'kill')) yield `false-event: ${label}`;
  } else if (!hasFault(run, member, what === 'freeze' || what === 'thaw' ? 'pause' : what))
    yield `false-event: ${label}`;
}

function* checkIncident(run: Run, { events, successions }: Incident): Generator<string> {
  for (const event of events) yield* checkEvent(run, event);
  for (const { cause, term } of successions)
    if (['killed', 'stopped', 'crashed', 'frozen'].includes(cause.type) && run.faults.length === 0)
      yield `false-event: term ${term} is blamed on a leader that was ${cause.type}`;
  for (const { name, leaderless } of run.members) {
    const own = events.filter(({ member, what }) => member === name && /^(?:cut|heal)$/.test(what));
    const isShownCut = (at: number): boolean => own.findLast((one) => one.at <= at)?.what === 'cut';
    for (const outage of outagesOf(run, name)) {
      const at = whileCut(run, outage).to - JITTER;
      // Without any leader, the logs do not show which member is on the wrong side.
      if (hasLeaderAt(run, at) && !isShownCut(at))
        yield `missing-cut: ${name} is not shown as cut ${offset(run, at)}`;
    }
    for (const { from } of run.cuts.slice(1))
      if (isShownCut(from - DETECTION) && hadLeader(leaderless, from - DETECTION))
        yield `missing-heal: ${name} is still shown as cut ${offset(run, from - DETECTION)}`;
    if (isShownCut(Infinity) && !isCutNow(run) && hadLeader(leaderless, run.end))
      yield `missing-heal: ${name} is still shown as cut at the end`;
  }
}

const isCutNow = ({ cuts }: Run): boolean => cuts.at(-1)?.to === Infinity;
const hadLeader = (leaderless: readonly Period[], at: number): boolean =>
  !leaderless.some(({ from, to }) => isBetween(at, from, to));

/** Parses a time such as `12:49:59 UTC`, and returns the middle of that second. */
function statedTime({ start }: Run, value: string | number | undefined): number | undefined {
  if (value === undefined) return undefined;
  const clock = assertDefined(/\d\d:\d\d:\d\d/.exec(String(value))?.[0], `a time in ${value}`);
  const time = Date.parse(`1970-01-01T${clock}.500Z`);
  return time + Math.round((start - time) / DAY) * DAY;
}

function* checkPeers(run: Run, finding: Finding, period: Leaderless): Generator<string> {
  const requests = factsOf(run, finding.member)?.requests ?? [];
  const heardUntil = (to: number): string[] => [
    ...new Set(requests.filter(({ at }) => isBetween(at, period.from, to)).map(({ peer }) => peer)),
  ];
  // Requests that arrive between two cuts, or after the repair, say nothing about the cut.
  const cut = run.cuts.find((one) => overlaps(one, period));
  const heard = heardUntil(Math.min(period.to, cut?.to ?? Infinity) - JITTER);
  const stated: string[] = String(finding.values['heardBy'] ?? '').match(/[\w-]*\d/g) ?? [];
  if (stated.some((peer) => !heardUntil(whileCut(run, period).to + JITTER).includes(peer)))
    yield `heard-by: names ${stated.join()}, but [${heard.join()}] logged requests during the cut`;
  // The members of a minority still receive each other's requests.
  if (heard.length + 1 < majorityOf(run.members.length)) return;
  if (heard.some((peer) => !stated.includes(peer)))
    yield `heard-by: names [${stated.join()}], but ${heard.join()} logged its vote requests`;
}

function* checkPartition(run: Run, finding: Finding): Generator<string> {
  const { member, values, isOver = false } = finding;
  const since = assertDefined(statedTime(run, values['since']), 'the start of a partition');
  const [period] = periodsOf(run, member)
    .filter(({ from, failures: [first = from] }) =>
      isBetween(since, from - DETECTION - TOLERANCE, first + TOLERANCE),
    )
    .toSorted((a, b) => Math.abs(a.from - since) - Math.abs(b.from - since));
  if (period === undefined) {
    yield `since: it did not lose its leader ${offset(run, since)}`;
    return;
  }
  if (outagesOf(run, member).some(({ from }) => from > period.from))
    yield `not-last: describes the occurrence ${offset(run, since)}`;
  const cut = whileCut(run, period);
  const count = Number(values['count'] ?? 0);
  // The elections between the repair and the next leader may be counted or not.
  const least = period.failures.filter((at) => at < cut.to - JITTER).length;
  const most = period.failures.length;
  if (!isBetween(count, period.to === Infinity ? most : least, most))
    yield `elections: says ${count}, but ${most} failed`;
  if (values['duration'] !== undefined) {
    const longest = Math.min(period.to, run.end) - period.from + DETECTION;
    const duration = goMillis(String(values['duration']));
    if (!isBetween(duration, cut.to - cut.from - TOLERANCE, longest + TOLERANCE))
      yield `duration: says ${values['duration']} for ${Math.round((cut.to - cut.from) / 1000)}s`;
  }
  const overAt = statedTime(run, values['overAt']);
  if (overAt !== undefined && !isEndOf(run, period, overAt))
    yield `end-time: ended ${offset(run, overAt)}`;
  if (!isOver && !isCutNow(run) && period.to !== Infinity) yield 'still-open: after the repair';
  yield* checkPeers(run, finding, period);
}

/** Connection errors lag behind the cut and the repair. */
const isInCut = ({ cuts }: Run, at: number): boolean =>
  cuts.some(({ from, to }) => isBetween(at, from - TOLERANCE, to + RECONNECTION));
const isAfterRepair = ({ cuts }: Run, at: number): boolean =>
  cuts.some(({ to }) => isBetween(at, to - TOLERANCE, to + RECONNECTION));

/** Checks a finding that rests on connection errors. */
function* checkLink(run: Run, { member, values, isOver = false }: Finding): Generator<string> {
  const since = statedTime(run, values['since']);
  if (since !== undefined && !isInCut(run, since))
    yield `since: nothing was cut ${offset(run, since)}`;
  const span = Math.min(run.cuts.at(-1)?.to ?? run.start, run.end) - run.start;
  if (goMillis(String(values['duration'] ?? '0s')) > span + RECONNECTION)
    yield `duration: says ${values['duration']} for ${Math.round(span / 1000)}s`;
  const overAt = statedTime(run, values['overAt']);
  if (overAt !== undefined && !isAfterRepair(run, overAt))
    yield `end-time: nothing was repaired ${offset(run, overAt)}`;
  // A link that broke several times may be reported as a standing problem.
  if (isOver || isCutNow(run) || run.cuts.length > 1) return;
  // Unlike real etcd, the simulator logs no reconnection, so only a new leader shows the repair.
  const hasReconnected = Object.values(run.logs)
    .flatMap((log) => log.split('\n'))
    .some((line) => line.includes('established TCP') && isAfterRepair(run, timeOfLine(line)));
  if (hasReconnected || outagesOf(run, member).some(({ to }) => to !== Infinity))
    yield 'still-open: after the repair';
}

function* checkOccurrences(run: Run, finding: Finding): Generator<string> {
  const stated = finding.values['episodes'];
  const isPartition = finding.rule === 'partition';
  if (stated === undefined && !isPartition) return;
  const least = outagesOf(run, finding.member).length;
  const troubles = periodsOf(run, finding.member).filter(
    ({ from, to, failures }) => failures.length > 0 || to - from > JITTER,
  );
  const most = isPartition ? troubles.length : Math.max(run.cuts.length, run.faults.length);
  if (!isBetween(Number(stated ?? 1), least, most))
    yield `occurrences: says ${stated ?? 1} instead of ${least === most ? most : `${least} to ${most}`}`;
  const [from, to] = ['lastFrom', 'lastTo'].map((key) => statedTime(run, finding.values[key]));
  const last = outagesOf(run, finding.member).at(-1);
  const earliest = (last?.from ?? run.start) - DETECTION - TOLERANCE;
  if (from !== undefined && (from < earliest || !isInCut(run, from)))
    yield `last-time: the last episode began ${offset(run, from)}`;
  if (to === undefined) return;
  const isEnd = isAfterRepair(run, to) || troubles.some((one) => isEndOf(run, one, to));
  if (!isEnd || (last !== undefined && !isEndOf(run, last, Math.min(to, last.to))))
    yield `last-time: the last episode ended ${offset(run, to)}`;
}

function* checkFinding(run: Run, finding: Finding): Generator<string> {
  const { rule, cause, member, values, isOver = false } = finding;
  if (hasFault(run, member)) return;
  const isPause = rule === 'requests-slow-pause' && run.faults.length === 0;
  if (isPause || rule === 'peer-down' || (cause !== 'network' && !CONSEQUENCES.includes(cause)))
    yield 'false-cause: no such fault was injected';
  if (cause === 'no-quorum' && run.faults.length === 0) {
    const leads = [0, 2 * DETECTION].map((ago) => hasLeaderAt(run, run.end - ago));
    if (!isOver && !isCutNow(run) && leads.every(Boolean)) yield 'still-open: there is a leader';
    if (isOver && !leads.some(Boolean)) yield 'false-resolved: there is no leader';
  }
  if (cause !== 'network') return;
  if (member !== undefined && !isOnCutLink(run, member)) yield 'false-member: its links worked';
  const last = outagesOf(run, member).at(-1);
  const overAt = statedTime(run, values['overAt']);
  if (isOver && last?.to === Infinity) yield 'false-resolved: it is still cut and leaderless';
  else if (last && overAt !== undefined && overAt < whileCut(run, last).to - TOLERANCE)
    yield `false-resolved: ended ${offset(run, overAt)}, before the last occurrence did`;
  yield* rule === 'partition' ? checkPartition(run, finding) : checkLink(run, finding);
  yield* checkOccurrences(run, finding);
}

/** A finding about a link is attributed to one end, and names the other ends in its values. */
const namesIn = ({ member, values }: Finding): string[] => [
  ...(member === undefined ? [] : [member]),
  ...['reporters', 'peers'].flatMap((key) => String(values[key] ?? '').split(', ')),
];

function* checkFindings(run: Run, findings: readonly Finding[]): Generator<string> {
  const open = findings.filter(({ isOver }) => isOver !== true);
  for (const finding of findings) {
    const { rule, cause, member, isOver = false } = finding;
    const label = `(${rule} ${member ?? '-'})`;
    for (const mistake of checkFinding(run, finding)) yield `${mistake} ${label}`;
    if (isOver && open.some((one) => one.cause === cause && one.member === member))
      yield `resolved-beside-open: ${label}`;
  }
  for (const { name } of run.members) {
    const last = outagesOf(run, name).at(-1);
    if (last === undefined) continue;
    const hasLeader = hasLeaderAt(run, whileCut(run, last).to - JITTER);
    const isReported = (last.to === Infinity ? open : findings).some((one) =>
      hasLeader
        ? one.cause === 'network' && namesIn(one).includes(name)
        : one.cause === 'network' || one.cause === 'no-quorum',
    );
    if (!isReported)
      yield `${hasLeader ? 'missing-finding' : 'missing-outage'}: ${name} lost ${last.failures.length} elections`;
  }
}

/** A paused member logs nothing until it resumes, so it is identified only afterward. */
function* checkFaults(run: Run, findings: readonly Finding[], { events }: Incident) {
  for (const { type, member, from, to } of run.faults) {
    if (type === 'pause' && to === Infinity) continue;
    const what = type === 'kill' ? 'kill' : 'freeze';
    const isNear = ({ at }: IncidentEvent): boolean => Math.abs(at - from) <= TOLERANCE;
    if (!events.some((one) => one.what === what && one.member === member && isNear(one)))
      yield `missing-fault: no ${what} of ${member} ${offset(run, from)}`;
    const isReported = findings.some((one) =>
      type === 'pause'
        ? one.member === member && one.cause === 'member-stalled'
        : one.member === member && one.isOver !== true,
    );
    if (!isReported && (type === 'pause' || to === Infinity))
      yield `missing-fault: no finding about the ${type} of ${member}`;
  }
}

/** Returns each mistake as `KIND: details`, with times counted from the first fault. */
export function mistakesIn(given: LinkCuts): string[] {
  const logs = Object.entries(given.logs);
  const run: Run = {
    ...given,
    members: memberFacts(given),
    start: elementAt([...given.cuts, ...given.faults], 0).from,
    end: Math.max(...logs.map(([, log]) => timeOfLine(log.trimEnd().split('\n').at(-1) ?? ''))),
  };
  const { findings } = diagnoseText(given.logs);
  const incident = analyzeAll(logs.map(([name, log]) => ({ name, bytes: utf8(log) })));
  return [
    ...checkIncident(run, incident),
    ...checkFindings(run, findings),
    ...checkFaults(run, findings, incident),
  ];
}
