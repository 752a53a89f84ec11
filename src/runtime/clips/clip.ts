/** Replays part of a run on a private replica, at times that do not depend on the machine. */

import { assertDefined, elementAt } from '#base/assert.ts';
import {
  CLIP_MINUTES_MAX,
  CLIP_TOO_LARGE,
  FRAMES_PER_SECOND,
  type ClipFrame,
  type ClipSpeed,
} from '#protocol/clip.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import type { PlaybackSpeed } from '#protocol/frame.ts';
import { rateAt, type Tempo } from '#protocol/lesson-animation.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { buildFrame } from '#runtime/frame/build.ts';
import { Playback } from '#runtime/playback/playback.ts';
import { SerialQueue } from '#runtime/playback/serial-queue.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { StoredCheckpoint } from '#runtime/run/stored-run.ts';
import { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { ChunkPool } from '#runtime/time-travel/chunk-pool.ts';
import { replayTo, type ReplayEnvironment } from '#runtime/time-travel/replay/replica.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import { readStoredValues } from '#runtime/client-panel/stored-values.ts';
import type { RunPicture } from '#protocol/lesson-picture.ts';

const FRAME_MICROS = 1_000_000 / FRAMES_PER_SECOND;
const FRAMES_MAX = CLIP_MINUTES_MAX * 60 * FRAMES_PER_SECOND;
/** Wall µs to plan before yielding to the displayed run. */
const TURN_MICROS = 40_000;

/** Times are in virtual µs. */
export interface ClipScript {
  readonly spec: RunSpec;
  /** Where the replay starts, if not from empty disks. */
  readonly base?: StoredCheckpoint | undefined;
  readonly from: number;
  readonly to: number;
  /** The run's size is unknown after this time. */
  readonly reached?: number;
  readonly pace: PlaybackSpeed;
  /** Replaces the pace in a guided step. */
  readonly tempo?: Tempo | undefined;
  readonly overwrittenSince: number | undefined;
  /** Set if there is no lesson. */
  readonly picture?: RunPicture | undefined;
  /** The lesson's view while the clip plays, and in its last frame. */
  readonly views: readonly [playing: LessonView, last: LessonView] | undefined;
}

/** Mutable. It shares nothing with the displayed run. */
export class Clip {
  readonly #environment: ReplayEnvironment;
  readonly #script: ClipScript;
  readonly #isClosed: () => boolean;
  readonly #past = CheckpointCache.begin(new ChunkPool());
  readonly #turns = new SerialQueue();
  readonly #times: number[] = [];
  #timeline: readonly TimelineItem[] = [];
  /** The replica at the latest frame. */
  shown: LiveRun | undefined;

  constructor(environment: ReplayEnvironment, script: ClipScript, isClosed: () => boolean) {
    this.#environment = environment;
    this.#script = script;
    this.#isClosed = isClosed;
    if (script.base === undefined) return;
    this.#past.add(script.base);
    this.#past.beginsAt(script.base.at);
  }

  get frameCount(): number {
    return this.#times.length;
  }

  ask<T>(ask: () => Promise<T> | T): Promise<T> {
    return this.#turns.take(ask);
  }

  #replayTo(at: number, guardAfter?: number): Promise<LiveRun | undefined> {
    return replayTo(at, {
      environment: this.#environment,
      spec: this.#script.spec,
      past: this.#past,
      known: this.shown,
      // The times of later checkpoints depend on the machine.
      startBy: this.#script.base?.at ?? -1,
      guardAfter,
      isStale: this.#isClosed,
    });
  }

  async #checkSize(): Promise<void> {
    const { to, reached = to } = this.#script;
    const run = reached < to ? await this.#replayTo(to, reached) : undefined;
    if (run !== undefined && run.playhead < to) throw new Error(CLIP_TOO_LARGE);
  }

  /**
   * Chooses the time of each frame, by playing the run against a clock that only counts frames.
   * @returns false if the clip is too long or was closed
   */
  async plan(speed: ClipSpeed): Promise<boolean> {
    const { from, to, pace, tempo, views } = this.#script;
    await this.#checkSize();
    const run = await this.#replayTo(from);
    if (run === undefined) return false;
    let wall = 0;
    const playback = new Playback(() => wall);
    playback.pace = pace;
    playback.tempo = tempo && ((now) => rateAt(tempo, now));
    playback.until = to;
    // In a clip, members change places at once.
    playback.reducesMotion = true;
    playback.inLesson = views !== undefined;
    let turn = this.#environment.now();
    const afterStep = async (): Promise<boolean> => {
      run.terminals.take();
      if (this.#environment.now() - turn < TURN_MICROS) return false;
      await new Promise<void>((resolve) => this.#environment.after(0, resolve));
      turn = this.#environment.now();
      return this.#isClosed();
    };
    do {
      if (this.frameCount >= FRAMES_MAX || this.#isClosed()) return false;
      await playback.slice(run, afterStep);
      run.feed.take();
      this.#times.push(Math.floor(run.playhead));
      wall += FRAME_MICROS * speed;
    } while (run.playhead < to);
    this.#timeline = run.timeline.take() ?? [];
    this.shown = run;
    return true;
  }

  frame(index: number): Promise<ClipFrame> {
    return this.ask(async () => {
      const { spec, from, to, pace, views, overwrittenSince } = this.#script;
      const now = elementAt(this.#times, index);
      const run = assertDefined(await this.#replayTo(now), 'an open clip');
      this.shown = run;
      run.feed.take();
      await run.refreshDetails();
      const playing = index + 1 < this.frameCount;
      const rate = ((this.#times[index + 1] ?? now) - now) / FRAME_MICROS;
      const frame = buildFrame(
        run.sim,
        { generation: 0, engine: spec.engine, storage: 'memory' },
        { now, rate, until: now, playing, pace, head: to, isRewound: false, since: from },
        run.flights.look(),
        run.overwritten.detailsSince(overwrittenSince ?? run.sim.lastCommandAt),
        run.safety.view(),
      );
      const lesson = views?.[playing ? 0 : 1];
      return {
        frame: { ...frame, ...run.requests.view() },
        stored: await readStoredValues(run, lesson, this.#script.picture),
        feed: run.recentFacts,
        timeline: this.#timeline,
        lesson,
      };
    });
  }
}
