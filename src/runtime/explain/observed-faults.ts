/**
 * Finds the obstacle that kept messages from a member during a past period. It goes by the effects
 * in the trace, so a fault counts even after its repair, and an active but harmless one does not.
 */

import { diskProblemIn } from '#protocol/disk-damage.ts';
import type { DownCause, Obstacle } from '#protocol/request-record.ts';
import { processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  deliveryOf,
  nameOf,
  simMemberAt,
  ticksToMicros,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import { isTrace, type IndexedEvent } from '#runtime/explain/event-index.ts';
import { completionOf } from '#runtime/explain/save-trace.ts';
import { isSlowerThan, processFault } from '#runtime/requests/obstacle.ts';

export type Instant = Pick<IndexedEvent, 'at' | 'place'>;

/** The time in which a member waited for a message. */
export interface Wait {
  readonly from: Instant;
  readonly to: Instant;
  /** Whether it waited for votes, which are not sent again. */
  readonly isCampaign?: boolean;
}

export interface ObservedFault {
  readonly obstacle: Obstacle;
  /** Its first effect. */
  readonly known: IndexedEvent | undefined;
  /** How much of the wait it accounts for. */
  readonly micros: number;
}

/** A fault that accounts for less of a wait than this is not blamed. */
const SHARE_MIN = 0.2;

function downCauseOf({ index }: ExplainContext, exit: IndexedEvent, actor: number): DownCause {
  if (isTrace(exit, ['member-crashed'])) return diskProblemIn(exit.trace.reason) ?? 'crashed';
  if (isTrace(exit, ['member-stopped'])) return 'removed';
  if (isTrace(exit, ['crash-point-reached'])) return 'crashed';
  const isWiped = index
    .effectsOf(exit.cause)
    .some((each) => isTrace(each, ['member-wiped']) && each.trace.member === actor);
  return isWiped ? 'wiped' : 'stopped';
}

/** Returns why a member was not running at a trace position. */
export function processFaultAt(
  context: ExplainContext,
  actor: number,
  place: number,
): Obstacle | undefined {
  const { life, known } = processStatusAt(context, actor, place);
  const member = nameOf(context, actor);
  if (life === 'up') return undefined;
  if (life === 'frozen') return { type: 'frozen', member };
  if (known !== undefined)
    return { type: 'down', member, cause: downCauseOf(context, known, actor) };
  const slot = simMemberAt(context, actor);
  return slot?.life === life
    ? processFault(context.run.sim.core, slot)
    : { type: 'down', member, cause: 'stopped' };
}

export function clockRateAt(context: ExplainContext, actor: number, place: number): number {
  const setBefore = (end: number): string | undefined =>
    context.index.lastTrace(
      end,
      ['clock-changed'],
      ({ member, setting }) => member === actor && setting.startsWith('rate='),
    )?.event.setting;
  const setting = setBefore(place);
  if (setting !== undefined) return Number.parseFloat(setting.slice('rate='.length));
  return setBefore(context.end) === undefined ? (simMemberAt(context, actor)?.clock.rate ?? 1) : 1;
}

/** Returns a member's clock as the fault, if it ran too fast or too slow during a wait. */
export function clockFault(
  context: ExplainContext,
  actor: number,
  { from, to }: Wait,
  sense: 'fast' | 'slow',
): ObservedFault | undefined {
  const rate = [to, from]
    .map(({ place }) => clockRateAt(context, actor, place))
    .find((each) => (sense === 'fast' ? each > 1 : each < 1));
  if (rate === undefined) return undefined;
  return {
    obstacle: { type: 'clock-rate', member: nameOf(context, actor), rate },
    known: undefined,
    micros: Math.min(to.at - from.at, ticksToMicros(context, Math.max(0, 1 / rate - 1))),
  };
}

const overlap = ({ from, to }: Wait, start: number, end = Infinity): number =>
  Math.max(0, Math.min(end, to.at) - Math.max(start, from.at));

/** Returns the member's last outage that overlaps a wait. */
function outage(context: ExplainContext, actor: number, wait: Wait): ObservedFault[] {
  const last = processStatusAt(context, actor, wait.to.place);
  const end = last.life === 'up' ? last.known : wait.to;
  const obstacle = end && processFaultAt(context, actor, end.place);
  if (end === undefined || obstacle === undefined) return [];
  const { known } = processStatusAt(context, actor, end.place);
  return [{ obstacle, known, micros: overlap(wait, known?.at ?? 0, end.at) }];
}

/** Returns the slow fsyncs in a wait. A member sends nothing during one. */
function diskStall(context: ExplainContext, actor: number, wait: Wait): ObservedFault[] {
  const status = processStatusAt(context, actor, wait.to.place);
  if (status.life !== 'up') return [];
  const saveBefore = (place: number): IndexedEvent | undefined =>
    context.index.lastTrace(place, ['save-submitted'], ({ sync }, by) => sync && by.actor === actor)
      ?.known;
  let known: IndexedEvent | undefined;
  let micros = 0;
  for (let save = saveBefore(wait.to.place); save; save = saveBefore(save.place)) {
    const end = Math.min(wait.to.at, completionOf(context, save)?.at ?? Infinity);
    if (end <= wait.from.at || save.place < (status.known?.place ?? -1)) break;
    if (!isSlowerThan(end - save.at, context.run.sim.options.walLatency)) continue;
    known = save;
    micros += overlap(wait, save.at, end);
  }
  return [{ obstacle: { type: 'slow-disk', member: nameOf(context, actor) }, known, micros }];
}

type LinkFault = Extract<Obstacle, { readonly from: string }>['type'];

const LOSSES: Readonly<Record<string, LinkFault>> = {
  cut: 'cut-link',
  loss: 'lossy-link',
  dropped: 'lossy-link',
};

/** Returns how the messages on one direction of a link were lost or delayed. */
function linkFaults(
  context: ExplainContext,
  from: number,
  to: number,
  wait: Wait,
): ObservedFault[] {
  const { isCampaign = false } = wait;
  const journeys = context.index.between(wait.from.place, wait.to.place).flatMap((known) => {
    if (known.actor !== from || !isTrace(known, ['message-sent'])) return [];
    const journey = deliveryOf(context, known);
    return journey?.to === to && (!isCampaign || journey.kind.includes('vote')) ? [journey] : [];
  });
  const ends = { from: nameOf(context, from), to: nameOf(context, to) };
  const found = new Map<LinkFault, ObservedFault>();
  const note = (type: LinkFault, known: IndexedEvent, add: (micros: number) => number): void => {
    const before = found.get(type) ?? { obstacle: { type, ...ends }, known, micros: 0 };
    found.set(type, { ...before, micros: add(before.micros) });
  };
  for (const [at, { sent, end }] of journeys.entries()) {
    const ended = end !== undefined && end.known.place < wait.to.place ? end : undefined;
    if (ended?.event.type === 'message-lost') {
      const type = LOSSES[ended.event.reason];
      const next = Math.min(
        journeys[at + 1]?.sent.at ?? Infinity,
        sent.at + ticksToMicros(context, 1),
      );
      const gap = overlap(wait, sent.at, isCampaign ? Infinity : next);
      if (type !== undefined) note(type, sent, (micros) => micros + gap);
    } else {
      const took = overlap(wait, sent.at, ended?.known.at);
      // Delays overlap, so they do not add up.
      if (isSlowerThan(took, context.run.sim.options.peerLatency))
        note('slow-link', sent, (micros) => Math.max(micros, took));
    }
  }
  return [...found.values()];
}

/** Returns everything that held up one member's messages to another. */
export const faultsOnWay = (
  context: ExplainContext,
  from: number,
  to: number,
  wait: Wait,
): readonly ObservedFault[] => [
  ...outage(context, from, wait),
  ...diskStall(context, from, wait),
  ...linkFaults(context, from, to, wait),
];

export const faultsOnRoundTrip = (
  context: ExplainContext,
  member: number,
  peer: number,
  wait: Wait,
): readonly ObservedFault[] => [
  ...faultsOnWay(context, peer, member, wait),
  ...faultsOnWay(context, member, peer, wait),
];

/** Returns the fault that accounts for most of a wait. One heartbeat interval is normal. */
export function mainFault(
  context: ExplainContext,
  faults: readonly (ObservedFault | undefined)[],
  { from, to }: Wait,
): ObservedFault | undefined {
  const least = Math.max(SHARE_MIN * (to.at - from.at), ticksToMicros(context, 1));
  return faults
    .flatMap((fault) => (fault !== undefined && fault.micros >= least ? [fault] : []))
    .sort((a, b) => b.micros - a.micros)[0];
}

/** Keeps only one kind of fault, if it alone affected enough peers. */
export function sufficientFaults(
  faults: readonly ObservedFault[],
  enough: number,
): readonly ObservedFault[] {
  const kinds = faults.map((one) =>
    faults.filter((each) => each.obstacle.type === one.obstacle.type),
  );
  return kinds.sort((a, b) => b.length - a.length).find(({ length }) => length >= enough) ?? faults;
}

/** Returns each obstacle once. */
export const obstaclesOf = (
  faults: readonly Pick<ObservedFault, 'obstacle'>[],
): readonly Obstacle[] => [
  ...new Map(faults.map(({ obstacle }) => [JSON.stringify(obstacle), obstacle])).values(),
];
