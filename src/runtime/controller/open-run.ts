/** Opens runs: new, stored, replaced, or at an earlier time. */

import { errorMessage } from '#base/error-message.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import { LiveRun, type LiveRunSetup } from '#runtime/run/live-run.ts';
import { WorkerMemberHost } from '#runtime/workers/members.ts';
import { parseCheckpointView } from '#runtime/run/checkpoint-view.ts';
import { adoptBranchHistory } from '#runtime/time-travel/branch-history-cache.ts';
import { replayStored } from '#runtime/time-travel/replay/replica.ts';
import type { RunStore } from '#runtime/run/store.ts';
import { engineVersionOf, type StoredRun, type EngineHandover } from '#runtime/run/stored-run.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import { restoreInfo } from '#sim/simulator/checkpoint.ts';

/** The environment and the tab's callbacks for run events. */
export type OpenSetup = { readonly environment: WorkerEnvironment } & Omit<
  LiveRunSetup,
  'spec' | 'programs' | 'shell' | 'host' | 'store' | 'resumed'
>;

function liveRun(
  { environment, ...callbacks }: OpenSetup,
  own: Pick<LiveRunSetup, 'spec' | 'store' | 'resumed'>,
): LiveRun {
  return new LiveRun({
    ...callbacks,
    ...own,
    programs: environment.programs,
    shell: environment.shell,
    host: new WorkerMemberHost(environment),
  });
}

/** Returns a live run that continues from a replica's time. */
async function continueFrom(
  setup: OpenSetup,
  replica: LiveRun,
  store: RunStore | undefined,
  paused: boolean,
): Promise<LiveRun> {
  const { checkpoint, view } = await replica.checkpoint();
  const resumed = {
    world: checkpoint.world,
    played: replica.played,
    now: replica.playhead,
    paused,
    ...parseCheckpointView(view),
  };
  const run = liveRun(setup, { spec: replica.sim.spec(), store, resumed });
  for (const member of checkpoint.members) {
    const startup = restoreInfo(run.sim, member.actor);
    if (startup !== undefined) await run.host.restore(member, startup);
  }
  return run;
}

interface Replayed {
  readonly replica: LiveRun;
  readonly takeOver?: EngineHandover;
  /** Set if this engine version could not use its own checkpoint. */
  readonly isRebuilt?: true;
}

/**
 * Replays a run from another engine version, starting at its latest checkpoint. If this engine
 * cannot continue from that state, the older engine's results are discarded and all commands are
 * replayed.
 */
async function replayOlder(environment: WorkerEnvironment, stored: StoredRun): Promise<Replayed> {
  const { newest, origin, takeOver } = stored;
  try {
    return {
      replica: await replayStored(environment, stored, newest),
      takeOver: { by: ENGINE_VERSION, from: newest, isPastLost: takeOver?.isPastLost ?? false },
    };
  } catch (error) {
    if (newest === undefined) throw error;
    const replica = await replayStored(environment, stored, origin);
    return { replica, takeOver: { by: ENGINE_VERSION, from: undefined, isPastLost: false } };
  }
}

/** Replays a run of this engine version, from its start if its checkpoint is unusable. */
async function replayOwn(environment: WorkerEnvironment, stored: StoredRun): Promise<Replayed> {
  const { checkpoint, takeOver, origin } = stored;
  const first = takeOver?.from ?? origin;
  try {
    return { replica: await replayStored(environment, stored, checkpoint) };
  } catch (error) {
    if (checkpoint === first) throw error;
    return { replica: await replayStored(environment, stored, first), isRebuilt: true };
  }
}

/** Starts a run at time 0. It is not persisted if `store` is undefined. */
export function openNewRun(setup: OpenSetup, spec: RunSpec, store: RunStore | undefined): LiveRun {
  store?.begin(spec);
  return liveRun(setup, { spec, store, resumed: undefined });
}

export type ReopenResult =
  | {
      readonly type: 'open';
      readonly run: LiveRun;
      /** Set if a different engine version produced the run. */
      readonly takeOver: EngineHandover | undefined;
      /** The run as this engine version continues it, with a checkpoint that it can use. */
      readonly stored: StoredRun;
    }
  | { readonly type: 'broken'; readonly detail: string };

/**
 * Restores a run at its stored time. Only modifies storage on success, and returns failures instead
 * of throwing.
 * @param store undefined if the run should not be persisted
 */
export async function reopenRun(
  setup: OpenSetup,
  stored: StoredRun,
  store: RunStore | undefined,
): Promise<ReopenResult> {
  const { spec, present } = stored;
  if (present.played < 0) {
    const run = openNewRun(setup, { ...spec, engine: ENGINE_VERSION }, store);
    run.paused = present.paused;
    return { type: 'open', run, takeOver: undefined, stored };
  }
  const { environment } = setup;
  try {
    const replay = engineVersionOf(stored) === ENGINE_VERSION ? replayOwn : replayOlder;
    const { replica, takeOver, isRebuilt } = await replay(environment, stored);
    const run = await continueFrom(setup, replica, store, present.paused);
    adoptBranchHistory(run, replica);
    if (takeOver !== undefined) store?.takeOver(takeOver);
    const continued = takeOver ? { ...stored, checkpoint: takeOver.from, takeOver } : stored;
    const isRepaired = isRebuilt ?? stored.isRepaired;
    const needsCheckpoint = isRepaired ?? stored.checkpoint === undefined;
    if (!needsCheckpoint || replica.played < 0)
      return { type: 'open', run, takeOver, stored: continued };
    const checkpoint = { at: replica.played, ...(await replica.checkpoint()) };
    // Rewriting the commands also drops the checkpoint at the paused position.
    store?.commands(spec.commands, true);
    store?.checkpoint(checkpoint);
    const rebuilt = { ...continued, checkpoint, ...(isRepaired && { isRepaired }) };
    return { type: 'open', run, takeOver, stored: rebuilt };
  } catch (error) {
    return { type: 'broken', detail: errorMessage(error) };
  }
}

/** Returns a live run that continues from a replica's time, and disposes of `from`. */
export async function moveTo(
  setup: OpenSetup,
  from: LiveRun,
  replica: LiveRun,
  store: RunStore | undefined,
): Promise<LiveRun> {
  const run = await continueFrom(setup, replica, store, true);
  await from.host.dispose();
  return run;
}
