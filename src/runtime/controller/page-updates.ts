/**
 * What the page is told, and when: frames, facts, the tape, words of the terminals. It is told again only when it has
 * taken the last update in.
 */

import type { Storage } from '#runtime/workers/environment.ts';
import { buildFrame } from '#runtime/frame/build.ts';
import type { Breakpoints } from '#runtime/playback/breakpoints.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { Playback } from '#runtime/playback/playback.ts';
import type { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import type { LessonView } from '#protocol/lesson.ts';
import type { TakeoverView } from '#protocol/takeover.ts';
import type { Notice, TerminalEvent, Update } from '#protocol/controller.ts';
import type { BreakpointHit } from '#protocol/breakpoint.ts';
import type { ViewOptions } from '#protocol/shared-run.ts';
import type { Frame } from '#protocol/frame.ts';

/** A change of the pace by less than this share is not worth telling. */
const RATE_SHARE = 0.02;

/** `playing`: the visitor lets time run. `running`: it does run, because the page is seen and nothing failed. */
export interface PlayState {
  readonly playing: boolean;
  readonly running: boolean;
}

/** Mutable; owned by the conductor. */
export class PageUpdates {
  onUpdate: (update: Update) => void | Promise<void> = () => undefined;
  readonly #travel: TimeTravel;
  readonly #playback: Playback;
  readonly #storage: () => Storage;
  #notices: Notice[] = [];
  /** The last output of the terminals of a run that ended. */
  readonly #ended: TerminalEvent[] = [];
  #generation = 0;
  #pushing = false;
  #late = false;
  #feedReset = false;
  #timelineStale = false;
  #branchesStale = false;
  #toldRate = 0;
  #stopped: BreakpointHit | undefined;
  #opened: ViewOptions | undefined;
  #lesson: Update['lesson'];
  #takeover: Update['takeover'];
  readonly #breakpoints: Breakpoints;

  constructor(
    travel: TimeTravel,
    playback: Playback,
    breakpoints: Breakpoints,
    storage: () => Storage,
  ) {
    this.#travel = travel;
    this.#breakpoints = breakpoints;
    this.#playback = playback;
    this.#storage = storage;
  }

  /** What the panel of the lesson shows; undefined: there is none. */
  set lesson(lesson: LessonView | undefined) {
    this.#lesson = lesson ?? 'none';
  }

  /** What waits for a person who decides for a member; undefined: nobody does. */
  set takeover(takeover: TakeoverView | undefined) {
    this.#takeover = takeover ?? 'none';
    // Time may stand still for it before anything else was played.
    this.#late = true;
  }

  /** Another run. */
  begin(): void {
    this.#generation++;
  }

  /** What is shown is another instant than was told last. */
  showAnew(): void {
    this.#feedReset = true;
    this.#timelineStale = true;
    this.#branchesStale = true;
  }

  tapeChanged(): void {
    this.#timelineStale = true;
  }

  branchesChanged(): void {
    this.#branchesStale = true;
  }

  /** A breakpoint stopped time. */
  stopped(hit: BreakpointHit): void {
    this.#stopped = hit;
  }

  /** A run that was given away was opened. */
  opened(view: ViewOptions): void {
    this.#opened = view;
  }

  tell(notice: Notice): void {
    this.#notices.push(notice);
  }

  tellEnded(events: readonly TerminalEvent[]): void {
    this.#ended.push(...events);
  }

  /** Something was left untold: the page was busy, or nothing was played. */
  get isLate(): boolean {
    return this.#late;
  }

  /** The page extrapolates with a pace that is not the present one. */
  get wasToldOtherRate(): boolean {
    return Math.abs(this.#playback.rate - this.#toldRate) > RATE_SHARE * this.#toldRate;
  }

  /** Tells what is new. */
  async push(run: LiveRun, time: PlayState): Promise<void> {
    if (this.#pushing) {
      this.#late = true;
      return;
    }
    this.#pushing = true;
    this.#late = false;
    try {
      const shown = this.#travel.looking ?? run;
      await shown.refreshDetails();
      const update = this.#update(run, shown, time);
      void Promise.resolve(this.onUpdate(update)).finally(() => {
        this.#pushing = false;
      });
    } catch (error) {
      this.#pushing = false;
      throw error;
    }
  }

  /** @param shown the present run, or an instant of its past */
  #update(run: LiveRun, shown: LiveRun, time: PlayState): Update {
    const [news, tape] = [shown.feed.take(), run.tape.take()];
    const isWhole = this.#travel.whole.recordedHead < 0;
    const forgotten = this.#travel.takeForgotten();
    if (forgotten !== undefined) this.tell(forgotten);
    const update: Update = {
      frame: this.#frame(run, shown, time),
      feed: this.#feedReset ? shown.recentFacts : news,
      tape: this.#timelineStale ? this.#travel.whole.tapeOf(run) : isWhole ? tape : undefined,
      terminal: [...this.#ended.splice(0), ...run.terminals.take()],
      notices: this.#notices,
      feedReset: this.#feedReset,
      branches: this.#branchesStale ? this.#travel.view(run) : undefined,
      bookmarks: this.#branchesStale ? this.#travel.branches.bookmarks : undefined,
      breakpoints: this.#breakpoints.take(),
      stopped: this.#stopped,
      opened: this.#opened,
      lesson: this.#lesson,
      takeover: this.#takeover,
    };
    this.#lesson = undefined;
    this.#takeover = undefined;
    this.#stopped = undefined;
    this.#opened = undefined;
    this.#notices = [];
    this.#feedReset = false;
    this.#timelineStale = false;
    this.#branchesStale = false;
    return update;
  }

  #frame(run: LiveRun, shown: LiveRun, { playing, running }: PlayState): Frame {
    const looking = shown !== run;
    const rate = running && !looking ? this.#playback.rate : 0;
    this.#toldRate = rate;
    const now = shown.playhead;
    const until =
      rate === 0 ? now : Math.min(shown.sim.nextStepAt() ?? now, this.#playback.until ?? Infinity);
    const storage = this.#storage();
    const facts = {
      generation: this.#generation,
      engine: run.sim.spec().engine,
      storage: run.isKept ? ('browser' as const) : ('memory' as const),
      secondTab: storage.type === 'second-tab',
    };
    const head = this.#travel.whole.headOf(run);
    const time = {
      now,
      rate,
      until,
      playing: playing && !looking,
      pace: this.#playback.pace,
      head,
      looking,
      since: this.#travel.past.floor,
    };
    return buildFrame(
      shown.sim,
      facts,
      time,
      shown.flights.look(),
      shown.details,
      shown.safety.view(),
    );
  }
}
