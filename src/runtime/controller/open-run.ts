/** Opens runs: a new one, one that was stored or left, one at an earlier instant. */

import type { Environment } from '#runtime/workers/environment.ts';
import { LiveRun, type LiveRunSetup } from '#runtime/run/live-run.ts';
import { WorkerMemberHost } from '#runtime/workers/members.ts';
import { replayOlder, replayStored, viewOf } from '#runtime/run/reopen.ts';
import type { RunStore } from '#runtime/run/store.ts';
import { playedBy, type StoredRun, type TakeOver } from '#runtime/run/stored-run.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import type { RunSpec } from '#sim/run/spec.ts';
import { restoreInfo, type Checkpoint } from '#sim/simulator/checkpoint.ts';

/** The tab's callbacks for what happens in a run. */
export type OpenSetup = { readonly environment: Environment } & Omit<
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

/** The members of a run become those of a checkpoint. */
async function restoreMembers(run: LiveRun, members: Checkpoint['members']): Promise<void> {
  for (const member of members) {
    const how = restoreInfo(run.sim, member.actor);
    if (how !== undefined) await run.host.restore(member, how);
  }
}

/** Begins a run at time 0. `store` undefined: nothing of it is kept. */
export function openNewRun(setup: OpenSetup, spec: RunSpec, store: RunStore | undefined): LiveRun {
  store?.begin(spec);
  return liveRun(setup, { spec, store, resumed: undefined });
}

export type ReopenResult =
  | {
      readonly type: 'open';
      readonly run: LiveRun;
      /** Another version of the engine had played it: what is to be known of that. */
      readonly takeOver: TakeOver | undefined;
    }
  | { readonly type: 'broken'; readonly detail: string };

/**
 * Comes back to the stored instant. Changes nothing that is stored unless it succeeds; whatever goes wrong is an
 * answer, not an exception.
 * @param store undefined: nothing of it is kept
 */
export async function reopenRun(
  setup: OpenSetup,
  stored: StoredRun,
  store: RunStore | undefined,
): Promise<ReopenResult> {
  const { spec, present } = stored;
  if (present.played < 0)
    return {
      type: 'open',
      run: openNewRun(setup, { ...spec, engine: ENGINE_VERSION }, store),
      takeOver: undefined,
    };
  const { programs, memberKind } = setup.environment;
  try {
    const { replayed, takeOver } =
      playedBy(stored) === ENGINE_VERSION
        ? { replayed: replayStored(stored, programs, memberKind), takeOver: undefined }
        : replayOlder(stored, programs, memberKind);
    const run = liveRun(setup, { spec, store, resumed: replayed.resumed });
    await restoreMembers(run, replayed.members);
    if (takeOver !== undefined) store?.takeOver(takeOver);
    return { type: 'open', run, takeOver };
  } catch (error) {
    return { type: 'broken', detail: error instanceof Error ? error.message : String(error) };
  }
}

/** The present run at the instant of a replica of it. */
export async function moveTo(
  setup: OpenSetup,
  from: LiveRun,
  replica: LiveRun,
  store: RunStore | undefined,
): Promise<LiveRun> {
  const { checkpoint, view } = await replica.checkpoint();
  const resumed = {
    world: checkpoint.world,
    played: replica.played,
    now: replica.playhead,
    paused: true,
    trace: [],
    ...viewOf(view),
  };
  const run = liveRun(setup, { spec: replica.sim.spec(), store, resumed });
  await restoreMembers(run, checkpoint.members);
  await from.host.dispose();
  return run;
}
