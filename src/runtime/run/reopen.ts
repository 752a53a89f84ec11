/**
 * Restores a run after a reload by replaying it in this thread, from its latest checkpoint to the
 * last step shown in the UI.
 */

import type { Bytes } from '#base/bytes.ts';
import { simTime } from '#base/brand.ts';
import type { ResumedRunState } from '#runtime/run/live-run.ts';
import { SafetyMonitor, type SavedSafety } from '#runtime/run/safety-monitor.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import type { StoredRun, EngineHandover } from '#runtime/run/stored-run.ts';
import type { TimelineState } from '#runtime/feed/timeline.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import { fromSerializable, type Serializable } from '#base/serializable.ts';
import { restoreCheckpoint, takeCheckpoint } from '#sim/simulator/checkpoint.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import { InProcessHost, type MemberKind, type MemberMachine } from '#sim/hosts/in-process-host.ts';
import type { MemberCheckpoint } from '#sim/state/member-host.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { MemoryDisk } from '#etcd/wal/memory-disk.ts';
import { upgradeFeed, upgradeVerdicts } from '#runtime/run/stored-violations.ts';

export interface ReopenedRun {
  readonly resumed: ResumedRunState;
  readonly members: readonly MemberCheckpoint[];
}

/**
 * Replays a stored run that has at least one step.
 * @throws DecodeError if a checkpoint is incompatible
 */
export function replayStored(
  run: StoredRun,
  programs: ProgramRegistry,
  kind: MemberKind<MemberMachine, MemoryDisk>,
): ReopenedRun {
  const host = new InProcessHost(kind);
  const { spec, checkpoint, present } = run;
  const view = parseCheckpointView(checkpoint?.view);
  const trace: (Bytes | Violation)[] = [];
  let started: Simulator | undefined = undefined;
  const safety = new SafetyMonitor(
    () => started,
    spec.options.profile,
    checkpoint && { ...view, played: checkpoint.at },
  );
  const setup = {
    spec,
    programs,
    sink: { block: (bytes: Bytes) => void trace.push(bytes) },
    listener: safety.listener,
  };
  const sim =
    checkpoint === undefined
      ? Simulator.begin(setup)
      : restoreCheckpoint(setup, checkpoint.checkpoint, host);
  started = sim;
  // A checkpoint taken while viewing a past time can fall between the last step and the next.
  advanceTo(sim, host, simTime(Math.max(sim.now, present.played)), ({ work }) => {
    safety.look(
      sim.played,
      work.flatMap(({ actor }) => sim.core.slots[actor - 1] ?? []),
    );
    for (const { actor, question, check } of safety.logsDue(sim.played))
      check(host.inspect(actor, question));
    trace.push(...safety.take());
  });
  const { world: bytes, members } = takeCheckpoint(sim, host);
  return {
    resumed: {
      world: bytes,
      played: present.played,
      now: present.now,
      paused: present.paused,
      trace,
      ...view,
      ...safety.save(),
    },
    members,
  };
}

/**
 * Replays a run from another engine version, starting at its latest checkpoint. If this engine
 * cannot continue from that state, the older engine's results are discarded and all commands are
 * replayed.
 */
export function replayOlder(
  stored: StoredRun,
  programs: ProgramRegistry,
  kind: MemberKind<MemberMachine, MemoryDisk>,
): { readonly replayed: ReopenedRun; readonly takeOver: EngineHandover } {
  const { newest: checkpoint, origin, takeOver } = stored;
  try {
    const isPastLost = takeOver?.isPastLost ?? false;
    return {
      replayed: replayStored({ ...stored, checkpoint }, programs, kind),
      takeOver: { by: ENGINE_VERSION, from: checkpoint, isPastLost },
    };
  } catch (error) {
    if (checkpoint === undefined) throw error;
    const replayed = replayStored({ ...stored, checkpoint: origin }, programs, kind);
    return { replayed, takeOver: { by: ENGINE_VERSION, from: undefined, isPastLost: false } };
  }
}

/**
 * Parses a checkpoint's UI state. If it is corrupt, the timeline is lost but the run still loads.
 */
export function parseCheckpointView(
  view: Serializable,
): Pick<
  ResumedRunState,
  'feedSeq' | 'tape' | 'feed' | 'details' | 'overwritten' | keyof SavedSafety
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
    readonly details?: Serializable;
    readonly overwritten?: Serializable;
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
  const feed: readonly FeedItem[] = Array.isArray(parts.feed) ? parts.feed : [];
  const details: ResumedRunState['details'] = Array.isArray(parts.details) ? parts.details : [];
  const hasMessages = parts.violationFormat !== undefined;
  return {
    feedSeq,
    tape: fromSerializable<TimelineState>(tape),
    feed: hasMessages ? feed : upgradeFeed(feed),
    details,
    ...(Array.isArray(parts.overwritten) && { overwritten: parts.overwritten }),
    safety: hasMessages ? parts.safety : upgradeVerdicts(parts.safety),
    safetyMemory: parts.safetyMemory,
  }; // Written by LiveRun.checkpoint and protected by a CRC.
}
