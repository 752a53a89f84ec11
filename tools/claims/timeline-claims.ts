/** Checks the timeline's bands and marks. The scene is laid out at one pixel per microsecond. */

import type { TraceKind } from '#etcd/trace/event.ts';
import { leads } from '#runtime/explain/testing/page-claims.ts';
import { lastBetween, type WitnessSnapshot } from '#runtime/explain/testing/witness.ts';
import type {
  TimelineBand,
  TimelineMark,
  TimelineScene,
} from '#web/features/timeline/drawing/timeline-scene.ts';
import { fieldChecker, type Scope } from './checks.ts';
import { hasQuorum, type Evidence } from './evidence.ts';

/** Returns the leaders that a band names at a time. Where it is hatched, there are none. */
export function leadersAt(band: TimelineBand | undefined, at: number): readonly string[] {
  const { leader, others = [], leaderX = Infinity, leaderEnd = Infinity } = band ?? {};
  return leader !== undefined && leaderX <= at && at < leaderEnd ? [leader, ...others] : [];
}

export const bandAt = ({ bands }: TimelineScene, at: number): TimelineBand | undefined =>
  bands.find(({ x, width }) => x <= at && at < x + width);

/** A band may name a leader without a quorum, but only while no other leader has one. */
function isTrueAt(band: TimelineBand, at: number, still: WitnessSnapshot, run: Evidence): boolean {
  const named = leadersAt(band, at);
  const working = still.slots.filter((slot) => hasQuorum(slot, still));
  if (named.length === 0) return working.length === 0;
  return (
    named.every((name) =>
      still.slots.some((each) => each.name === name && leads(each, band.term)),
    ) &&
    (!run.isSound || working.length === 0 || working.some(({ name }) => named.includes(name)))
  );
}

function holdsAt(band: TimelineBand, at: number, run: Evidence): boolean {
  // The witness may not have the states after the frame's time yet.
  if (at < band.x || at >= band.x + band.width || at > run.at) return true;
  // Within one microsecond, the page can show a frame between two steps.
  const stills = [...(at === run.at ? run.stills : []), ...run.witness.stills(at)];
  return stills.length === 0 || stills.some((still) => isTrueAt(band, at, still, run));
}

const checkBand = fieldChecker<TimelineBand>('timeline bands', {
  term: ({ term, x }, { run }) =>
    x > run.at
      ? undefined
      : run.witness
          .stills(x)
          .some(({ slots }) => slots.some(({ status }) => (status?.term ?? 0) >= term)) ||
        run.witness
          .core('became-follower')
          .some(({ at, event }) => at <= x && event.term === term) ||
        run.witness
          .core('became-candidate')
          .some(({ at, event }) => at <= x && event.term === term),
  leader: (band, { run }) => holdsAt(band, band.x + band.width / 2, run),
  others: 'subject',
  x: (band, { run }) => holdsAt(band, band.x + 0.5, run),
  width: (band, { run }) => holdsAt(band, band.x + band.width - 0.5, run),
  leaderX: (band, { run }) =>
    [-0.5, 0.5].every((offset) => holdsAt(band, (band.leaderX ?? -1) + offset, run)),
  leaderEnd: (band, { run }) =>
    [-0.5, 0.5].every((offset) => holdsAt(band, (band.leaderEnd ?? -1) + offset, run)),
});

type Mark = TimelineMark['mark'];
type MarkCheck = (mark: Mark, run: Evidence) => boolean;

const traced =
  (...types: readonly TraceKind[]): MarkCheck =>
  ({ at, label }, run) =>
    types.some((type) =>
      lastBetween(
        run.witness.trace(type),
        at,
        at,
        ({ event }) => !('member' in event) || label.split(', ').includes(run.name(event.member)),
      ),
    );

const inRaft =
  (type: 'election-started' | 'became-leader'): MarkCheck =>
  ({ at, label }, run) =>
    lastBetween(run.witness.core(type), at, at, ({ actor }) => run.name(actor) === label) !==
    undefined;

const MARKS: Readonly<Record<Mark['kind'], MarkCheck>> = {
  election: inRaft('election-started'),
  leader: inRaft('became-leader'),
  crash: traced(
    'member-killed',
    'member-crashed',
    'member-stopped',
    'member-wiped',
    'crash-point-reached',
  ),
  restart: traced('member-started'),
  freeze: traced('member-frozen'),
  thaw: traced('member-thawed'),
  cut: traced('network-partitioned'),
  heal: traced('network-healed'),
  command: traced('command', 'process-started'),
  // The safety checks find these, so the trace has no event.
  violation: ({ at }, run) => at > run.at || run.run.violations.length > 0,
};

export const isTrueMark: MarkCheck = (mark, run) => MARKS[mark.kind](mark, run);

const checkMark = fieldChecker<TimelineMark>('event times', {
  mark: ({ mark }, { run }) => isTrueMark(mark, run),
  x: ({ mark, x }) => x === mark.at,
  labeled: 'layout',
  minor: 'layout',
});

const checkWhole = fieldChecker<TimelineScene>('event times', {
  bands: ({ bands }, scope) => bands.forEach((band) => checkBand(band, scope)),
  marks: ({ marks }, scope) => marks.forEach((mark) => checkMark(mark, scope)),
  commands: ({ commands }, { run }) =>
    commands.every(({ x, label }) =>
      isTrueMark({ type: 'mark', kind: 'command', at: x, label }, run),
    ),
  since: 'playback',
  width: 'layout',
  ticks: 'layout',
  scale: 'layout',
});

/** A scene stays the same for many frames, and its claims about the past do not change. */
const checked = new WeakSet<TimelineScene>();

export function checkTimeline(scene: TimelineScene, scope: Scope): void {
  const { run, verdicts } = scope;
  if (!checked.has(scene)) checkWhole(scene, scope);
  checked.add(scene);
  const band = bandAt(scene, run.at);
  const isTrue =
    band === undefined
      ? run.members.every((member) => !hasQuorum(member, run.still))
      : holdsAt(band, run.at, run);
  verdicts.add('timeline bands', 'at the playhead', isTrue, band ?? 'no band', run.at);
}
