/** Finds the network faults that a heal ended, and when each of them began. */

import { nameOf, type ExplainContext } from '#runtime/explain/context.ts';
import { isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import { isSlowerThan } from '#runtime/requests/obstacle.ts';
import type { Obstacle } from '#protocol/request-record.ts';

/** A partition, or one setting of a link. */
export interface NetworkFault {
  /** Its latest change. */
  readonly known: IndexedEvent;
  /** The position from which it was active, with any value. */
  readonly since: number;
  /** The position before which it cannot be told from a similar fault that has ended. */
  readonly unclearUntil?: number;
  /** How an explanation of an election would name it. */
  readonly obstacle?: Extract<Obstacle, { readonly from: string }> | undefined;
}

const OBSTACLES: Readonly<Record<string, 'lossy-link' | 'slow-link'>> = {
  loss: 'lossy-link',
  latency: 'slow-link',
  bandwidth: 'slow-link',
};

export const previousHeal = ({ index }: ExplainContext, heal: IndexedEvent): number =>
  index.lastTrace(heal.place, ['network-healed'])?.known.place ?? 0;

/** Setting a latency like that of any link is how a user ends a delay without a heal. */
const isUsualLatency = ({ run }: ExplainContext, range: string): boolean =>
  !isSlowerThan(Number(/\.(\d+)us$/.exec(range)?.[1]), run.sim.options.peerLatency);

/** Applies a change to the faults of one link, which are keyed by their setting. */
function changeLink(
  context: ExplainContext,
  faults: Map<string, NetworkFault>,
  known: IndexedEvent,
  { from, to, setting }: { readonly from: number; readonly to: number; readonly setting: string },
): void {
  const ends = { from: nameOf(context, from), to: nameOf(context, to) };
  for (const [name = '', value = ''] of setting.split(' ').map((each) => each.split('='))) {
    const before = faults.get(name);
    const isOff = value === 'false' || value === '0';
    if (!isOff && !(name === 'latency' && isUsualLatency(context, value))) {
      const type = OBSTACLES[name];
      const since = before?.since ?? known.place;
      faults.set(name, { ...before, known, since, obstacle: type && { type, ...ends } });
      continue;
    }
    if (isOff) faults.delete(name);
    else faults.set(name, { known, since: known.place });
    // Latency and bandwidth look the same, so the ended one may have caused all delays so far.
    for (const [other, fault] of faults)
      if (before?.obstacle !== undefined && fault.obstacle?.type === before.obstacle.type)
        faults.set(other, { ...fault, unclearUntil: known.place });
  }
}

/** Returns the partition and the link faults that were active until a heal. */
export function healedFaults(context: ExplainContext, heal: IndexedEvent): readonly NetworkFault[] {
  let partition: NetworkFault[] = [];
  const links = new Map<string, Map<string, NetworkFault>>();
  for (const known of context.index.between(previousHeal(context, heal), heal.place)) {
    if (isTrace(known, ['network-partitioned'])) partition = [{ known, since: known.place }];
    if (!isTrace(known, ['link-changed'])) continue;
    const key = `${known.trace.from}/${known.trace.to}`;
    const faults = links.get(key) ?? new Map<string, NetworkFault>();
    changeLink(context, faults, known, known.trace);
    links.set(key, faults);
  }
  return [...partition, ...[...links.values()].flatMap((faults) => [...faults.values()])];
}
