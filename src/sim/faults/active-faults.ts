/** An active injected fault. Used by `play status`, conditions and healing. */

import { formatCommandTime } from '#terminal/text/format-time.ts';
import { formatLatencyRange } from '#terminal/sim-command-line.ts';
import { isDefaultLink, sameLatency, type Link } from '#sim/state/links.ts';
import type { MemberClock, SimMember } from '#sim/state/sim-member.ts';
import { actorName, type SimState } from '#sim/state/sim-state.ts';

export interface ActiveFault {
  /** A member or client name, or `network`. */
  readonly who: string;
  /** Description in terms of the flags that inject it. */
  readonly what: string;
}

export function activeFaults(core: Readonly<SimState>): readonly ActiveFault[] {
  const { sides } = core.links;
  const partition = sides
    .map((side) => side.map((actor) => actorName(core, actor)).join(','))
    .join(' / ');
  return [
    ...(sides.length > 1 ? [{ who: 'network', what: `partition ${partition}` }] : []),
    ...core.links
      .all()
      .flatMap((link) =>
        isDefaultLink(link) ? [] : [{ who: 'network', what: formatLink(core, link) }],
      ),
    ...core.slots.flatMap((slot) =>
      memberFaults(core, slot).map((what) => ({ who: slot.name, what })),
    ),
    ...[...core.clients.values()].flatMap((client) =>
      clockFaults(client.clock).map((what) => ({ who: client.name, what })),
    ),
  ];
}

function formatLink(core: Readonly<SimState>, link: Link): string {
  const { cut, latency, loss, duplicate, reorder, bandwidth } = link;
  const percent = (share: number): string => `${Number((share * 100).toFixed(3))}%`;
  return [
    `link ${actorName(core, link.from)} > ${actorName(core, link.to)}`,
    ...(cut ? ['cut'] : []),
    ...(latency === undefined ? [] : [`latency ${formatLatencyRange(latency)}`]),
    ...(loss > 0 ? [`loss ${percent(loss)}`] : []),
    ...(duplicate > 0 ? [`duplicate ${percent(duplicate)}`] : []),
    ...(reorder > 0 ? [`reorder ${percent(reorder)}`] : []),
    ...(bandwidth > 0 ? [`bandwidth ${bandwidth}B/s`] : []),
  ].join(' ');
}

function memberFaults(
  { options }: Readonly<SimState>,
  { latency, disk, armed, clock }: SimMember,
): readonly string[] {
  return [
    ...(sameLatency(latency.wal, options.walLatency)
      ? []
      : [`disk latency ${formatLatencyRange(latency.wal)}`]),
    ...(sameLatency(latency.backend, options.backendLatency)
      ? []
      : [`disk backend-latency ${formatLatencyRange(latency.backend)}`]),
    ...(disk.full ? ['disk full'] : []),
    ...(disk.failFsync ? ['disk fail-fsync'] : []),
    ...(disk.tear === undefined ? [] : [`disk tear ${disk.tear}`]),
    ...(disk.isCorrupt ? ['disk corrupt'] : []),
    ...(armed === undefined
      ? []
      : [`kill at ${armed.point}${armed.powerLoss ? ' power-loss' : ''}`]),
    ...clockFaults(clock),
  ];
}

const clockFaults = ({ rate, offset }: MemberClock): readonly string[] => [
  ...(rate === 1 ? [] : [`clock rate ${rate}`]),
  ...(offset === 0
    ? []
    : [`clock off by ${offset < 0 ? '-' : ''}${formatCommandTime(Math.abs(offset))}`]),
];
