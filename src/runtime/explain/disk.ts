/** Explains how a member's disk delays it, or keeps it from restarting. */

import type { WhyReason } from '#protocol/explain/why.ts';
import { processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  eventReason,
  feedReasons,
  simMemberAt,
  simMembers,
  stateReason,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import type { IndexedEvent } from '#runtime/explain/event-index.ts';
import { completionOf } from '#runtime/explain/save-trace.ts';
import { isGone } from '#runtime/frame/membership.ts';
import { isSlower } from '#sim/state/links.ts';
import {
  canRecoverFromDisk,
  diskProblemOf,
  isDataDirInitialized,
  type SimMember,
} from '#sim/state/sim-member.ts';

/** Explains whether a stopped member can restart from its disk, and what to do if it cannot. */
export function restartReasons(context: ExplainContext, slot: SimMember): readonly WhyReason[] {
  const member = slot.name;
  if (isGone(slot, context.run.sim.core.slots))
    return [stateReason(context, { type: 'removed', member })];
  const problem = diskProblemOf(slot);
  if (problem === undefined)
    return canRecoverFromDisk(slot)
      ? [stateReason(context, { type: 'restart-helps', member })]
      : [];
  const known = context.index.lastTrace(
    context.end,
    [problem === 'wiped' ? 'member-wiped' : 'disk-changed'],
    (event) => event.member === slot.actor,
  )?.known;
  // Without any data left, the members start a new cluster.
  if (!simMembers(context).some(isDataDirInitialized)) return feedReasons(context, known);
  return [stateReason(context, { type: 'disk-unusable', member, problem }, known)];
}

/** An fsync is slow if it takes this many times as long as the longest on a healthy disk. */
const SLOW_FACTOR = 2;

/** Reports each member's last slow fsync that was in progress between two trace positions. */
export function slowDiskReasons(
  context: ExplainContext,
  actors: readonly (number | undefined)[],
  from: number,
  to: number,
): readonly WhyReason[] {
  const usual = context.run.sim.options.walLatency;
  return [...new Set(actors)].flatMap((actor) => {
    const slot = actor === undefined ? undefined : simMemberAt(context, actor);
    if (slot === undefined) return [];
    const wasChanged = context.index.lastTrace(
      context.end,
      ['disk-changed'],
      (event) => event.member === actor && event.setting.includes('walLatency'),
    );
    if (wasChanged === undefined && !isSlower(slot.latency.wal, usual)) return [];
    const endOf = (save: IndexedEvent): Pick<IndexedEvent, 'at' | 'place'> =>
      completionOf(context, save) ?? { at: context.now, place: context.end };
    const save = context.index.lastTrace(
      to,
      ['save-submitted'],
      ({ sync }, each) =>
        sync && each.actor === actor && endOf(each).at - each.at > SLOW_FACTOR * usual.maxMicros,
    )?.known;
    if (save === undefined) return [];
    const end = endOf(save);
    // The disk is not to blame if the process was stopped meanwhile.
    const interrupted = processStatusAt(context, slot.actor, end.place).known?.place ?? -1;
    if (end.place < from || interrupted > save.place) return [];
    const isDone = end.place < context.end;
    const fact = {
      type: 'slow-disk',
      member: slot.name,
      micros: end.at - save.at,
      isDone,
    } as const;
    return [isDone ? eventReason(fact, save) : stateReason(context, fact, save)];
  });
}
