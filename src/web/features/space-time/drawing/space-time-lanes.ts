/**
 * Lanes of the space-time diagram: each member's roles over time, disk writes and applied entries.
 */

import { isDown, type ProcessStatus } from '#base/process-status.ts';
import type { MemberRole } from '#protocol/frame.ts';
import type { SpaceTimeData } from '#protocol/space-time.ts';
import { round } from '#web/shared/drawing/point.ts';
import type {
  SpaceTimeScale,
  AxisTimeRange,
} from '#web/features/space-time/drawing/space-time-scale.ts';

/** A lane segment in which a member's role, term and status are constant. */
export interface LaneSpan {
  readonly x: number;
  readonly width: number;
  readonly role: MemberRole;
  readonly term: number;
  readonly life: ProcessStatus;
}

export interface SpaceTimeLane {
  readonly name: string;
  readonly isClient: boolean;
  readonly y: number;
  readonly spans: readonly LaneSpan[];
  /** Log writes. */
  readonly saves: readonly { readonly x: number; readonly width: number }[];
  /**
   * Applied entries. Marks too close to distinguish are merged into the range `first` to `index`.
   */
  readonly applied: readonly {
    readonly x: number;
    readonly first: number;
    readonly index: number;
  }[];
}

/** Minimum width that keeps a write visible, in px. */
const SAVE_MIN = 2;
/** Applied marks closer than this (px) are merged. */
const APPLIED_ROOM = 9;
function spansOf(
  lane: string,
  history: SpaceTimeData,
  x: (at: number) => number,
  domain: AxisTimeRange,
): readonly LaneSpan[] {
  const changes = [
    ...history.roles
      .filter((r) => r.lane === lane)
      .map(({ at, role, term }) => ({ at, role, term, life: undefined })),
    ...history.lives
      .filter((l) => l.lane === lane)
      .map(({ at, life }) => ({ at, role: undefined, term: undefined, life })),
  ].sort((a, b) => a.at - b.at);
  const spans: LaneSpan[] = [];
  let state: { role: MemberRole; term: number; life: ProcessStatus } = {
    role: 'follower',
    term: 0,
    life: 'up',
  };
  const close = (from: number, to: number): void => {
    const [start, end] = [Math.max(from, domain.from), Math.min(to, domain.to)];
    if (end <= start) return;
    const last = spans.at(-1);
    // Merge repeated vote requests in the same state into one span with one label.
    const goesOn =
      last?.role === state.role && last.term === state.term && last.life === state.life;
    if (goesOn) spans.splice(-1, 1, { ...last, width: round(x(end) - last.x) });
    else spans.push({ x: x(start), width: round(x(end) - x(start)), ...state });
  };
  let { since } = history;
  for (const change of changes) {
    close(since, change.at);
    since = Math.max(since, change.at);
    const restarted = change.life === 'up' && isDown(state);
    state = {
      role: change.role ?? (restarted ? 'follower' : state.role),
      term: change.term ?? state.term,
      life: change.life ?? state.life,
    };
  }
  close(since, Infinity);
  return spans;
}

function appliedOf(
  lane: string,
  history: SpaceTimeData,
  x: (at: number) => number,
  domain: AxisTimeRange,
): SpaceTimeLane['applied'] {
  const marks: { x: number; first: number; index: number }[] = [];
  for (const record of history.applied) {
    if (record.lane !== lane || record.at < domain.from || record.at > domain.to) continue;
    const place = x(record.at);
    const last = marks.at(-1);
    if (last !== undefined && place - last.x < APPLIED_ROOM)
      last.index = Math.max(last.index, record.index);
    else marks.push({ x: place, first: record.index, index: record.index });
  }
  return marks;
}

/** Returns the visible log writes up to `now`. */
function savesOf(
  lane: string,
  { saves }: SpaceTimeData,
  now: number,
  { x, domain }: SpaceTimeScale,
): SpaceTimeLane['saves'] {
  const left = x(domain.from);
  return saves
    .filter(
      (save) => save.lane === lane && (save.to ?? now) >= domain.from && save.from <= domain.to,
    )
    .map((save) => {
      const from = Math.max(left, x(save.from));
      return {
        x: from,
        width: round(Math.max(SAVE_MIN, x(Math.min(domain.to, save.to ?? now)) - from)),
      };
    });
}

/** Builds the lane of a member or client up to `now`. */
export function laneOf(
  lane: Pick<SpaceTimeLane, 'name' | 'isClient' | 'y'>,
  history: SpaceTimeData,
  now: number,
  scale: SpaceTimeScale,
): SpaceTimeLane {
  const { x, domain } = scale;
  const { name, isClient } = lane;
  return {
    ...lane,
    spans: isClient ? [] : spansOf(name, history, x, domain),
    saves: savesOf(name, history, now, scale),
    applied: isClient ? [] : appliedOf(name, history, x, domain),
  };
}
