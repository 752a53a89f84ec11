/** Reads the part of a checkpoint that `LiveRun` adds to the simulator's state. */

import type { ResumedRunState } from '#runtime/run/live-run.ts';
import type { SavedSafety } from '#runtime/run/safety-monitor.ts';
import type { UnfinishedFeed } from '#runtime/feed/feed.ts';
import type { TimelineState } from '#runtime/feed/timeline.ts';
import { fromSerializable, type Serializable } from '#base/serializable.ts';
import { restoredFeed } from '#runtime/run/stored-feed.ts';
import { upgradeFeed, upgradeVerdicts } from '#runtime/run/stored-violations.ts';

/**
 * Parses a checkpoint's UI state. If it is corrupt, the timeline is lost but the run still loads.
 */
export function parseCheckpointView(
  view: Serializable,
): Pick<
  ResumedRunState,
  | 'feedSeq'
  | 'tape'
  | 'feed'
  | 'details'
  | 'overwritten'
  | 'requests'
  | 'unfinishedFeed'
  | keyof SavedSafety
> {
  const empty = {
    feedSeq: 0,
    tape: { marks: [], bands: [] },
    feed: [],
    details: [],
    safety: undefined,
    safetyMemory: undefined,
  };
  if (
    typeof view !== 'object' ||
    view === null ||
    Array.isArray(view) ||
    view instanceof Uint8Array
  )
    return empty;
  const parts = view as {
    readonly feedSeq?: Serializable;
    readonly tape?: Serializable;
    readonly feed?: Serializable;
    readonly requestFeed?: Serializable;
    readonly details?: Serializable;
    readonly overwritten?: Serializable;
    readonly requests?: Serializable;
    readonly unfinishedFeed?: Serializable;
    readonly safety?: Serializable;
    readonly safetyMemory?: Serializable;
    readonly violationFormat?: Serializable;
  }; // Checked above to be an object.
  const { feedSeq, tape } = parts;
  if (
    typeof feedSeq !== 'number' ||
    typeof tape !== 'object' ||
    tape === null ||
    !('marks' in tape) ||
    !('bands' in tape)
  )
    return empty;
  // The feed, timeline and details were written by LiveRun.checkpoint and are protected by a CRC.
  const feed = restoredFeed(parts);
  const details: ResumedRunState['details'] = Array.isArray(parts.details) ? parts.details : [];
  const hasMessages = parts.violationFormat !== undefined;
  return {
    feedSeq,
    tape: fromSerializable<TimelineState>(tape),
    feed: hasMessages ? feed : upgradeFeed(feed),
    details,
    ...(Array.isArray(parts.overwritten) && { overwritten: parts.overwritten }),
    ...(parts.requests !== undefined && {
      requests: fromSerializable<NonNullable<ResumedRunState['requests']>>(parts.requests),
    }),
    ...(parts.unfinishedFeed !== undefined && {
      unfinishedFeed: fromSerializable<UnfinishedFeed>(parts.unfinishedFeed),
    }),
    safety: hasMessages ? parts.safety : upgradeVerdicts(parts.safety),
    safetyMemory: parts.safetyMemory,
  }; // Written by LiveRun.checkpoint and protected by a CRC.
}
