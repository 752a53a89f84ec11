/**
 * A run at an instant of its past, replayed in this thread from the nearest checkpoint: for looking. It touches no
 * worker and no file, and what its programs print was printed when the instant was the present.
 */

import type { Environment } from '#runtime/workers/environment.ts';
import { LiveRun, type Resumed } from '#runtime/run/live-run.ts';
import { WorkerMemberHost } from '#runtime/workers/members.ts';
import { CheckpointSpacing } from '#runtime/time-travel/checkpoint-spacing.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { viewOf } from '#runtime/run/reopen.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import { simTime } from '#base/brand.ts';
import { equalBytes } from '#base/bytes.ts';
import { encodePlain } from '#base/serializable.ts';
import { restoreInfo } from '#sim/simulator/checkpoint.ts';
import type { RunSpec } from '#sim/run/spec.ts';

/** How a replay shares its thread: wall µs after which others get their turn, and wall ms that they have at least. */
export interface ReplaySpeed {
  readonly turnMicros: number;
  readonly restMillis: number;
}

/** Of a replay for which somebody waits. */
const AWAITED: ReplaySpeed = { turnMicros: 40_000, restMillis: 0 };

/** A replay empties the feed once in this many virtual µs. */
const FEED_MICROS = 3_000_000;

/** What a replay needs of its environment. */
export type ReplayEnvironment = Pick<
  Environment,
  'now' | 'after' | 'programs' | 'shell' | 'memberKind'
>;

/** The run as a checkpoint has it, or at its beginning. @throws DecodeError */
async function replicaAt(
  environment: ReplayEnvironment,
  spec: RunSpec,
  base: StoredCheckpoint | undefined,
): Promise<LiveRun> {
  const host = new WorkerMemberHost({ ...environment, spawn: undefined });
  const resumed: Resumed | undefined =
    base === undefined
      ? undefined
      : {
          world: base.checkpoint.world,
          played: base.at,
          now: base.at,
          paused: true,
          trace: [],
          ...viewOf(base.view),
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
    const how = restoreInfo(run.sim, member.actor);
    if (how !== undefined) await host.restore(member, how);
  }
  return run;
}

/** What {@link replayTo} needs besides the time. */
export interface Replay {
  readonly environment: ReplayEnvironment;
  readonly spec: RunSpec;
  /** Where to begin, and where checkpoints that the replay passes are kept. */
  readonly past: CheckpointCache;
  /** A replica of the same branch that may be played on. */
  readonly known: LiveRun | undefined;
  /** Ignores checkpoints after this instant (virtual µs). */
  readonly startBy?: number | undefined;
  /** Somebody wants something else by now. Asked once after each turn. */
  readonly isStale: () => boolean;
  /** Somebody waits for it, if nothing else is said. */
  readonly pace?: ReplaySpeed;
  /** A replay is not what was played: `detail` says where. */
  readonly onDiffers?: (detail: string) => void;
}

/**
 * Whether a replay comes out as the run was played: from the checkpoint at `from` on to the next one, at `to` (virtual
 * µs), where every member's whole state is compared with the recorded one, by digest.
 */
export async function proveGap(
  { from, to }: { readonly from: number; readonly to: number },
  replay: Replay,
): Promise<void> {
  const { environment, spec, past, onDiffers } = replay;
  const recorded = past.nearest(to);
  const base = from < 0 ? undefined : past.nearest(from);
  if (recorded?.at !== to || (from >= 0 && base?.at !== from)) return; // thinned out meanwhile
  const replayed = await playOn(await replicaAt(environment, spec, base), to, replay);
  if (replayed === undefined) return;
  const kept = await replicaAt(environment, spec, recorded);
  for (const { actor } of recorded.checkpoint.members) {
    if (restoreInfo(kept.sim, actor) === undefined) continue;
    const [there, here] = await Promise.all(
      [replayed.host, kept.host].map((host) => host.inspect(actor, { type: 'digest' })),
    );
    if (!equalBytes(encodePlain(there), encodePlain(here)))
      onDiffers?.(
        `the replay of the run to ${to} µs: ${kept.actorNames.actorName(actor)} is not what was recorded of it`,
      );
  }
}

/** The run at `at` (virtual µs): all instants up to and with it played. Undefined if it got stale on the way. */
export async function replayTo(at: number, replay: Replay): Promise<LiveRun | undefined> {
  const { environment, spec, past, known } = replay;
  const start = Math.min(at, replay.startBy ?? at);
  const base = past.times.findLast((time) => time <= start) ?? -1;
  const goesOn = known !== undefined && known.playhead <= at && known.played >= base;
  return playOn(
    goesOn ? known : await replicaAt(environment, spec, past.nearest(start)),
    at,
    replay,
  );
}

/**
 * Plays a replica on up to and with `at`; undefined if it got stale on the way. Where the trace was marked, it has to
 * be the same.
 */
async function playOn(
  run: LiveRun,
  at: number,
  { environment, past, isStale, onDiffers, pace = AWAITED }: Replay,
): Promise<LiveRun | undefined> {
  const spacing = new CheckpointSpacing(environment.now, run, past);
  let turn = environment.now();
  for (
    let next = run.sim.nextStepAt();
    next !== undefined && next <= at;
    next = run.sim.nextStepAt()
  ) {
    const before = run.played;
    await run.runNextStep();
    run.terminals.take();
    // The feed skips details once too much is waiting to be taken, and no frame takes it during a replay.
    if (Math.floor(before / FEED_MICROS) !== Math.floor(run.played / FEED_MICROS)) run.feed.take();
    const missed = past.marks.missed(before, run.played, () => run.sim.traceHash().hash);
    if (missed !== undefined)
      onDiffers?.(`the replay of the run up to ${missed.at} µs has another trace than the run had`);
    if (spacing.isDue(run, past)) await spacing.take(run, past);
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
