/**
 * Replays a run to a past time in this thread, from the nearest checkpoint, for viewing. It uses no
 * workers or storage. Program output is discarded because it was already shown.
 */

import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import { SizeGuard } from '#runtime/memory/size-guard.ts';
import { LiveRun, type ResumedRunState } from '#runtime/run/live-run.ts';
import { WorkerMemberHost } from '#runtime/workers/members.ts';
import { CheckpointSpacing } from '#runtime/time-travel/checkpoint-spacing.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { parseCheckpointView } from '#runtime/run/checkpoint-view.ts';
import type { StoredCheckpoint, StoredRun } from '#runtime/run/stored-run.ts';
import { simTime } from '#base/brand.ts';
import { equalBytes } from '#base/bytes.ts';
import { encodePlain } from '#base/serializable.ts';
import { restoreInfo } from '#sim/simulator/checkpoint.ts';
import type { RunSpec } from '#sim/commands/spec.ts';

/**
 * How a replay shares its thread: the wall µs it runs before yielding, and the minimum wall ms it
 * then pauses.
 */
export interface ReplaySpeed {
  readonly turnMicros: number;
  readonly restMillis: number;
}

/** Speed of a replay that the user is waiting for. */
const FOREGROUND_SPEED: ReplaySpeed = { turnMicros: 40_000, restMillis: 0 };

/** Speed of a replay that nobody waits for. The live run may be playing in this thread too. */
export const BACKGROUND_SPEED: ReplaySpeed = { turnMicros: 8_000, restMillis: 16 };
/** The turns after which such a replay gives up, about a minute of work. */
export const BACKGROUND_TURNS_MAX = 7_500;

/** Interval at which a replay drains the feed, in virtual µs. */
const FEED_MICROS = 3_000_000;

export type ReplayEnvironment = Pick<
  WorkerEnvironment,
  'now' | 'after' | 'programs' | 'shell' | 'memberKind'
>;

/**
 * Creates a replica from a checkpoint, or at the start of the run.
 * @throws DecodeError
 */
export async function replicaAt(
  environment: ReplayEnvironment,
  spec: RunSpec,
  base: StoredCheckpoint | undefined,
): Promise<LiveRun> {
  const host = new WorkerMemberHost({ ...environment, spawn: undefined });
  const resumed: ResumedRunState | undefined =
    base === undefined
      ? undefined
      : {
          world: base.checkpoint.world,
          played: base.at,
          now: base.at,
          paused: true,
          ...parseCheckpointView(base.view),
        };
  const nothing = (): void => undefined;
  const run = new LiveRun({
    spec,
    programs: environment.programs,
    shell: environment.shell,
    host,
    store: undefined,
    resumed,
    onNewRun: nothing,
    onRefused: nothing,
    onAssertion: nothing,
    onBranched: nothing,
    head: () => -1,
  });
  for (const member of base?.checkpoint.members ?? []) {
    const startup = restoreInfo(run.sim, member.actor);
    if (startup !== undefined) await host.restore(member, startup);
  }
  return run;
}

async function replayStep(run: LiveRun, isDetailed = false): Promise<void> {
  const before = run.played;
  await run.runNextStep();
  run.terminals.take();
  // The feed skips details once its backlog is too large, and no frame drains it during a replay.
  if (isDetailed || Math.floor(before / FEED_MICROS) !== Math.floor(run.played / FEED_MICROS))
    run.feed.take();
}

/**
 * Replays a stored run from a checkpoint to the last step that the page showed.
 * @throws DecodeError if the checkpoint is incompatible
 */
export async function replayStored(
  environment: ReplayEnvironment,
  { spec, present }: StoredRun,
  base: StoredCheckpoint | undefined,
): Promise<LiveRun> {
  const run = await replicaAt(environment, spec, base);
  while ((run.sim.nextStepAt() ?? Infinity) <= present.played) await replayStep(run);
  run.playhead = present.now;
  return run;
}

/** Options for {@link replayTo}. */
export interface ReplayToOptions {
  readonly environment: ReplayEnvironment;
  readonly spec: RunSpec;
  /** Provides the starting checkpoint and receives new ones. */
  readonly past: CheckpointCache;
  /** An existing replica of the same branch that can be continued. */
  readonly known: LiveRun | undefined;
  /** Ignores checkpoints after this time (virtual µs). */
  readonly startBy?: number | undefined;
  /**
   * After this time (virtual µs), the replay ends early if the run grows too large. The replica's
   * playhead shows how far it got.
   */
  readonly guardAfter?: number | undefined;
  /** Returns whether the request has been superseded. Checked after each turn. */
  readonly isStale: () => boolean;
  /** Defaults to the speed for a waiting user. */
  readonly pace?: ReplaySpeed;
  /** Whether to decode routine events even under heavy load, which takes longer. */
  readonly isDetailed?: boolean;
  /** Called when the replay diverges from the original run. `detail` says where. */
  readonly onDiffers?: (detail: string) => void;
}

/**
 * Verifies a replay against the original run. Replays from the checkpoint at `from` to the next one
 * at `to` (virtual µs) and compares each member's state digest with the recorded one. Trace marks
 * alone would miss state that a checkpoint failed to save, until it affected an event.
 */
export async function verifyInterval(
  { from, to }: { readonly from: number; readonly to: number },
  replay: ReplayToOptions,
): Promise<void> {
  const { environment, spec, past, onDiffers } = replay;
  const recorded = past.nearest(to);
  const base = from < 0 ? undefined : past.nearest(from);
  // One of the checkpoints has been evicted.
  if (recorded?.at !== to || (from >= 0 && base?.at !== from)) return;
  const replayed = await advanceReplica(await replicaAt(environment, spec, base), to, replay);
  if (replayed === undefined) return;
  const kept = await replicaAt(environment, spec, recorded);
  for (const { actor } of recorded.checkpoint.members) {
    if (restoreInfo(kept.sim, actor) === undefined) continue;
    const [there, here] = await Promise.all(
      [replayed.host, kept.host].map((host) => host.inspect(actor, { type: 'digest' })),
    );
    if (!equalBytes(encodePlain(there), encodePlain(here)))
      onDiffers?.(
        `replay to ${to} µs: ${kept.actorNames.actorName(actor)} differs from the recording`,
      );
  }
}

/**
 * Returns the run after all steps up to and including `at` (virtual µs), or undefined if the
 * request became stale. A known replica can only move forward, and is used unless a checkpoint is
 * closer.
 */
export async function replayTo(at: number, replay: ReplayToOptions): Promise<LiveRun | undefined> {
  const { environment, spec, past, known } = replay;
  const start = Math.min(at, replay.startBy ?? at);
  const base = past.times.findLast((time) => time <= start) ?? -1;
  const goesOn = known !== undefined && known.playhead <= at && known.played >= base;
  return advanceReplica(
    goesOn ? known : await replicaAt(environment, spec, past.nearest(start)),
    at,
    replay,
  );
}

/**
 * Advances a replica up to and including `at`, verifying trace marks along the way. Returns
 * undefined if the request became stale.
 */
export async function advanceReplica(
  run: LiveRun,
  at: number,
  {
    environment,
    past,
    isStale,
    onDiffers,
    guardAfter = Infinity,
    pace = FOREGROUND_SPEED,
    isDetailed,
  }: ReplayToOptions,
): Promise<LiveRun | undefined> {
  const spacing = new CheckpointSpacing(environment.now, run, past);
  const guard = new SizeGuard(past.sizeAt(guardAfter));
  let turn = environment.now();
  for (
    let next = run.sim.nextStepAt();
    next !== undefined && next <= at;
    next = run.sim.nextStepAt()
  ) {
    const before = run.played;
    await replayStep(run, isDetailed);
    const missed = past.marks.missed(before, run.played, () => run.sim.traceHash().hash);
    if (missed !== undefined)
      onDiffers?.(`replay to ${missed.at} µs: the trace differs from the original`);
    const isGuarded = run.played > guardAfter;
    if (spacing.isDue(run, past) || (isGuarded && spacing.isInBurst(run)))
      await spacing.take(run, past);
    // A concurrent replay may have taken the checkpoint.
    const bytes = isGuarded ? past.sizeAt(run.played) : undefined;
    if (bytes !== undefined && guard.shouldPause(bytes)) return run;
    if (environment.now() - turn > pace.turnMicros) {
      await new Promise<void>((resolve) => environment.after(pace.restMillis, resolve));
      if (isStale()) return undefined;
      turn = environment.now();
    }
  }
  if (at > run.sim.now) run.sim.advanceTo(simTime(at));
  run.playhead = at;
  return run;
}
