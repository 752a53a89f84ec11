/**
 * etcd's prober subtracts the time in a peer's response, and half the smoothed round-trip time,
 * from the local time. It warns above +1 s, so only the member that is ahead logs the warning. A
 * delayed response produces the same warning.
 */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { nameOfId } from '#analysis/diagnose/rules/performance/attribution.ts';
import { findDelays, DELAY_MESSAGES } from '#analysis/diagnose/rules/performance/delays.ts';
import { periodsOf } from '#analysis/diagnose/rules/performance/episodes.ts';
import {
  isExcerpt,
  isNear,
  longestMillis,
  MINUTE,
  overlapsAny,
  quoteLongest,
  roundedDuration,
  SECOND,
} from '#analysis/diagnose/rules/performance/timing.ts';
import { groupBy } from '#base/group-by.ts';
import { countOf, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { tookMillis } from '#analysis/logs/messages/server.ts';
import { goMillis } from '#analysis/logs/time.ts';

// rafthttp/probing_status.go, every 30 s. capnslog's wording has no round-trip time.
const DRIFT: LogMessage = {
  pattern:
    /prober found high clock drift|clock difference against peer (?<peerId>[\da-f]+) is too high(?: \[(?<took>[\d.hms]+))?/,
  fields: { peerId: 'remote-peer-id', took: 'clock-drift', rtt: 'rtt' },
};

/** One slow probe raises the smoothed round-trip time by an eighth of its duration. */
const RTT_SMOOTHING = 8;

const rttMillis = ({ values }: Occurrence): number => goMillis(values['rtt'] ?? '');

/** The warnings of one member about one peer. */
interface Offset {
  readonly ahead: string | undefined;
  readonly behind: string | undefined;
  readonly lines: readonly Occurrence[];
  readonly isCertain: boolean;
}

/** An identical value is not a new measurement: the prober repeats it while its probes fail. */
const isSteady = (lines: readonly Occurrence[]): boolean =>
  lines.some((one, index) =>
    lines.slice(index + 1, index + 4).some((later) => {
      const change = Math.abs(tookMillis(later) - tookMillis(one));
      const isLaterRound = one.time === undefined || !isNear(one, later, 10 * SECOND);
      return isLaterRound && change > 0 && change < 0.05 * tookMillis(one);
    }),
  );

function findOffsets(facts: Facts): Offset[] {
  const plausible = facts.occurrences(DRIFT).filter((one) => tookMillis(one) >= rttMillis(one));
  const delays = findDelays(facts).flatMap(
    ({ syncs, heartbeats, pauses, machinePauses, wakeUps }) =>
      [syncs, heartbeats, pauses, machinePauses, wakeUps].flat(),
  );
  const isNearDelay = overlapsAny(delays, MINUTE);
  const pairs = groupBy(plausible, ({ member, values }) => `${member} ${values['peerId']}`);
  return [...pairs.values()].flatMap((all) => {
    const steady = isSteady(all);
    const lines = steady ? all : all.filter((one) => !isNearDelay(one));
    const [first] = lines;
    if (first === undefined) return [];
    const isMeasured = lines.some(
      (one) => rttMillis(one) > 0 && tookMillis(one) > RTT_SMOOTHING * rttMillis(one),
    );
    const isCertain = steady || isMeasured;
    // In a full log, a real offset would be reported again in the next round.
    if (!isCertain && !isExcerpt(facts) && countOf(lines) < 5) return [];
    const behind = nameOfId(facts, first.values['peerId']);
    return { ahead: first.member, behind, lines, isCertain };
  });
}

/** Of two clocks that differ, blames the one that differs from more members. */
function splitByOddClock(facts: Facts): { ahead: Offset[]; behind: Offset[] } {
  const offsets = findOffsets(facts);
  const isAhead = (offset: Offset): boolean =>
    offsets.filter(({ ahead }) => ahead === offset.ahead).length >
    offsets.filter(({ behind }) => behind === offset.behind).length;
  return { ahead: offsets.filter(isAhead), behind: offsets.filter((one) => !isAhead(one)) };
}

function describe(
  facts: Facts,
  member: string | undefined,
  peer: string | undefined,
  offsets: readonly Offset[],
): Detection {
  const lines = offsets.flatMap((offset) => offset.lines);
  return {
    member,
    episodes: periodsOf(facts, lines, 2 * MINUTE),
    isCertain: offsets.some(({ isCertain }) => isCertain),
    values: { peer, drift: roundedDuration(longestMillis(lines)), count: countOf(lines) },
    evidence: offsets.flatMap((offset) => quoteLongest(offset.lines)),
  };
}

export const CLOCK_DRIFT_RULES: readonly Rule[] = [
  {
    id: 'clock-ahead',
    cause: 'clock-drift',
    messages: [DRIFT, ...DELAY_MESSAGES],
    detect: (facts) =>
      [...groupBy(splitByOddClock(facts).ahead, ({ ahead }) => ahead)].map(([member, offsets]) =>
        describe(facts, member, offsets[0]?.behind, offsets),
      ),
  },
  {
    id: 'clock-behind',
    cause: 'clock-drift',
    messages: [DRIFT, ...DELAY_MESSAGES],
    detect: (facts) =>
      [...groupBy(splitByOddClock(facts).behind, ({ behind }) => behind)].map(([member, offsets]) =>
        describe(facts, member, offsets[0]?.ahead, offsets),
      ),
  },
];
