/**
 * Coming back after a reload: the run is replayed in this thread from its newest checkpoint to the last instant that
 * the page was told of.
 */

import type { Bytes } from '#base/bytes.ts';
import { simTime } from '#base/brand.ts';
import type { Resumed } from '#runtime/run/live-run.ts';
import { SafetyWatch, type SavedSafety } from '#runtime/run/safety-watch.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import type { StoredRun, TakeOver } from '#runtime/run/stored-run.ts';
import type { TimelineState } from '#runtime/feed/timeline.ts';
import type { ProgramRegistry } from '#terminal/program.ts';
import type { Serializable } from '#base/serializable.ts';
import { restoreCheckpoint, takeCheckpoint } from '#sim/simulator/checkpoint.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import { InProcessHost, type MemberKind, type MemberMachine } from '#sim/hosts/in-process-host.ts';
import type { MemberCheckpoint } from '#sim/state/member-host.ts';
import { advanceTo } from '#sim/hosts/player.ts';
import { Simulator } from '#sim/simulator/simulator.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { MemoryDisk } from '#etcd/wal/memory-disk.ts';

export interface Replayed {
  readonly resumed: Resumed;
  readonly members: readonly MemberCheckpoint[];
}

/** Replays a stored run of which at least one instant was played. @throws DecodeError if a checkpoint does not fit */
export function replayStored(
  run: StoredRun,
  programs: ProgramRegistry,
  kind: MemberKind<MemberMachine, MemoryDisk>,
): Replayed {
  const host = new InProcessHost(kind);
  const { spec, checkpoint, present } = run;
  const view = viewOf(checkpoint?.view);
  const trace: (Bytes | Violation)[] = [];
  let started: Simulator | undefined = undefined;
  const safety = new SafetyWatch(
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
  // A checkpoint of an instant that was looked at stands between the last instant that was played and the next.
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
 * Replays a run that another version of the engine played: with this one, from the newest checkpoint on. A state that
 * this engine cannot go on with costs what the older one made of the commands: they are played again.
 */
export function replayOlder(
  stored: StoredRun,
  programs: ProgramRegistry,
  kind: MemberKind<MemberMachine, MemoryDisk>,
): { readonly replayed: Replayed; readonly takeOver: TakeOver } {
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

/** What the page remembers; a damaged one costs the tape, not the run. */
export function viewOf(
  view: Serializable,
): Pick<Resumed, 'feedSeq' | 'tape' | 'feed' | 'details' | keyof SavedSafety> {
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
    readonly safety?: Serializable;
    readonly safetyMemory?: Serializable;
  }; // an object, as was just seen
  const { feedSeq, tape } = parts;
  if (
    typeof feedSeq !== 'number' ||
    typeof tape !== 'object' ||
    tape === null ||
    !('marks' in tape) ||
    !('bands' in tape)
  )
    return empty;
  const feed: readonly FeedItem[] = Array.isArray(parts.feed) ? parts.feed : []; // this, the tape and the details were written by LiveRun.checkpoint, behind a CRC
  const details: Resumed['details'] = Array.isArray(parts.details) ? parts.details : []; // as above
  return {
    feedSeq,
    tape: tape as unknown as TimelineState,
    feed,
    details,
    safety: parts.safety,
    safetyMemory: parts.safetyMemory,
  }; // as above
}
