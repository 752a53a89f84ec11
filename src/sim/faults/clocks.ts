/** Clock faults for members and clients: rate changes and wall clock jumps. */

import type { EventId } from '#base/brand.ts';
import type { ClientActor } from '#sim/state/client.ts';
import { toGrid } from '#sim/state/links.ts';
import { memberTime, type SimMember } from '#sim/state/sim-member.ts';
import { formatFaultSettings } from '#sim/run/format-settings.ts';
import { nowOf, type SimState } from '#sim/state/sim-state.ts';

interface ClockChange {
  readonly rate?: number;
  readonly jumpMicros?: number;
}

/** Changes a clock's rate, which affects all of its owner's timers, or shifts its wall time. */
export function changeClock(
  core: SimState,
  owner: SimMember | ClientActor,
  change: ClockChange,
  cause: EventId,
): void {
  const setting = formatFaultSettings({
    rate: change.rate,
    jump: change.jumpMicros === undefined ? undefined : `${change.jumpMicros}us`,
  });
  core.events.emit('clock-changed', nowOf(core), cause, { member: owner.actor, setting });
  const { clock } = owner;
  const rate = change.rate ?? clock.rate;
  const offset = clock.offset + (change.jumpMicros ?? 0);
  // Rebase only when the rate changes, so that a clock that always ran at rate 1 stays exact.
  owner.clock =
    rate === clock.rate
      ? { since: clock.since, base: clock.base, rate, offset }
      : { since: core.now, base: memberTime(owner, core.now), rate, offset };
  if (rate === clock.rate) return;
  const later = (at: number): number =>
    toGrid(core.now + (Math.max(0, at - core.now) * clock.rate) / rate);
  if ('wakeAt' in owner) {
    if (owner.wakeAt !== undefined) owner.wakeAt = later(owner.wakeAt);
    return;
  }
  core.agenda.rewrite((entry) =>
    entry.item.type === 'timer' && entry.item.client === owner.actor
      ? { at: later(entry.at), item: entry.item }
      : entry,
  );
}

/** Resets a clock's rate and offset. */
export function healClock(core: SimState, owner: SimMember | ClientActor, cause: EventId): void {
  const { rate, offset } = owner.clock;
  if (rate === 1 && offset === 0) return;
  changeClock(
    core,
    owner,
    { ...(rate === 1 ? {} : { rate: 1 }), ...(offset === 0 ? {} : { jumpMicros: -offset }) },
    cause,
  );
}
