/** Converts active faults to their UI representation. */

import type { LatencyRange } from '#terminal/sim-command.ts';
import { isSlower, type Link } from '#sim/state/links.ts';
import type { MemberClock, SimMember } from '#sim/state/sim-member.ts';
import type { RunOptions } from '#sim/run/options.ts';
import type { ClockView, LatencyView, LinkSettingsView, MemberFaults } from '#protocol/frame.ts';

const latencyView = ({ minMicros, maxMicros, spiky }: LatencyRange): LatencyView => ({
  minMicros,
  maxMicros,
  spiky: spiky === true,
});

/** Returns undefined if the clock matches the simulator's. */
export const clockView = ({ rate, offset }: MemberClock): ClockView | undefined =>
  rate === 1 && offset === 0 ? undefined : { rate, offsetMicros: offset };

/** Returns undefined if the member has no active faults. */
export function memberFaults(
  { latency, disk, armed, clock }: SimMember,
  options: Pick<RunOptions, 'walLatency' | 'backendLatency'>,
): MemberFaults | undefined {
  const slower = (now: LatencyRange, usual: LatencyRange): LatencyView | undefined =>
    isSlower(now, usual) ? latencyView(now) : undefined;
  const faults: MemberFaults = {
    walLatency: slower(latency.wal, options.walLatency),
    backendLatency: slower(latency.backend, options.backendLatency),
    full: disk.full,
    failFsync: disk.failFsync,
    tear: disk.tear,
    corrupt: disk.isCorrupt,
    armed,
    clock: clockView(clock),
  };
  return Object.values(faults).some((fault) => fault !== undefined && fault !== false)
    ? faults
    : undefined;
}

export const linkSettings = ({
  latency,
  loss,
  duplicate,
  reorder,
  bandwidth,
}: Link): LinkSettingsView => ({
  latency: latency === undefined ? undefined : latencyView(latency),
  loss,
  duplicate,
  reorder,
  bandwidth,
});
