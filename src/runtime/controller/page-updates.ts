/**
 * Builds and pushes page updates: frames, feed items, the timeline and terminal output. A new
 * update is sent only after the page has processed the previous one.
 */

import { buildFrame } from '#runtime/frame/build.ts';
import { firstActionOf } from '#runtime/controller/first-action.ts';
import type { Breakpoints } from '#runtime/playback/breakpoints.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { idleFrameAt, type Playback } from '#runtime/playback/playback.ts';
import type { TimeTravel } from '#runtime/time-travel/time-travel.ts';
import type { ClickerPlace } from '#protocol/bookmark.ts';
import type { LessonView } from '#protocol/lesson.ts';
import type { TakeoverView } from '#protocol/takeover.ts';
import type { BranchView, Notice, TerminalEvent, Update } from '#protocol/controller.ts';
import type { BreakpointHit } from '#protocol/breakpoint.ts';
import type { RunAddress } from '#protocol/saved-runs.ts';
import type { ViewOptions } from '#protocol/shared-run.ts';
import type { Frame } from '#protocol/frame.ts';
import type { StoredValuesReader } from '#runtime/client-panel/stored-values.ts';

/** Relative speed changes below this threshold do not trigger an update. */
const RATE_CHANGE_THRESHOLD = 0.02;

/**
 * `playing` means that the user has not paused. `running` additionally requires that the page is
 * visible and the engine has not failed.
 */
export interface PlayState {
  readonly playing: boolean;
  readonly running: boolean;
}

/** Mutable; owned by the session. */
export class PageUpdates {
  onUpdate: (update: Update) => void | Promise<void> = () => undefined;
  /** A lesson shows the entries overwritten since this time, instead of since the last command. */
  overwrittenSince: number | undefined;
  /** Undefined until the controller's methods have loaded. */
  storedValues: StoredValuesReader | undefined;
  clicker: ClickerPlace | undefined;
  /** Whether the page keeps a link that did not open, instead of the current run's address. */
  keepsLink = false;
  readonly #travel: TimeTravel;
  readonly #playback: Playback;
  readonly #address: () => RunAddress | undefined;
  #sentAddress: RunAddress | undefined;
  /** The stored run that has the user's changes to a lesson, once there is one. */
  experiment: string | undefined;
  #sentExperiment: string | undefined;
  #notices: Notice[] = [];
  /** Final terminal output of a run that has ended. */
  readonly #ended: TerminalEvent[] = [];
  #generation = 0;
  #pushing = false;
  #late = false;
  #feedReset = false;
  #isHistoryRebuilt = false;
  #timelineStale = false;
  #branchesStale = false;
  /** Whether the current branch had no first action when the branches were last sent. */
  #awaitsFirstAction = false;
  #sentRate = 0;
  #stopped: BreakpointHit | undefined;
  #opened: ViewOptions | undefined;
  /** The user's note for the run that was just opened, until the page has it. */
  ownNote: string | undefined;
  #lesson: Update['lesson'];
  #openLesson: LessonView | undefined;
  #takeover: Update['takeover'];
  readonly #breakpoints: Breakpoints;

  constructor(
    travel: TimeTravel,
    playback: Playback,
    breakpoints: Breakpoints,
    address: () => RunAddress | undefined,
  ) {
    this.#travel = travel;
    this.#breakpoints = breakpoints;
    this.#playback = playback;
    this.#address = address;
  }

  /** Sets the lesson panel's contents, or undefined if there is no lesson. */
  set lesson(lesson: LessonView | undefined) {
    this.#lesson = lesson ?? 'none';
    this.#openLesson = lesson;
  }

  /** Sets the state of the manually controlled member, or undefined if there is none. */
  set takeover(takeover: TakeoverView | undefined) {
    this.#takeover = takeover ?? 'none';
    // A prompt can pause the simulation before any step has run, so force an update.
    this.#late = true;
  }

  /** Records that a new run has started. */
  begin(keepsLink = false): void {
    this.keepsLink = keepsLink;
    this.#generation++;
    this.clicker = undefined;
    // The previous run may have been replaced before the page received its view.
    this.#opened = undefined;
  }

  /** Resends the feed, timeline and branches because a different time is now displayed. */
  resetView(): void {
    this.#feedReset = true;
    this.#timelineStale = true;
    this.#branchesStale = true;
  }

  /** Resends the feed, and makes the page repeat its queries even during a pause. */
  historyRebuilt(): void {
    this.#isHistoryRebuilt = true;
    this.#late = true;
  }

  timelineChanged(): void {
    this.#timelineStale = true;
  }

  branchesChanged(): void {
    this.#branchesStale = true;
  }

  /** Records a breakpoint hit. */
  stopped(hit: BreakpointHit): void {
    this.#stopped = hit;
  }

  /** Records that a shared run was opened. */
  opened(view: ViewOptions): void {
    this.#opened = view;
  }

  tell(notice: Notice): void {
    this.#notices.push(notice);
  }

  queueTerminalEvents(events: readonly TerminalEvent[]): void {
    this.#ended.push(...events);
  }

  /** Whether an update is overdue, because the page was busy or no step has run. */
  get isLate(): boolean {
    return this.#late;
  }

  /** Whether the page is extrapolating with an outdated speed. */
  get hasStaleRate(): boolean {
    return Math.abs(this.#playback.rate - this.#sentRate) > RATE_CHANGE_THRESHOLD * this.#sentRate;
  }

  /** Sends pending changes to the page. */
  async push(run: LiveRun, time: PlayState): Promise<void> {
    if (this.#pushing) {
      this.#late = true;
      return;
    }
    this.#pushing = true;
    this.#late = false;
    try {
      const shown = this.#travel.viewedPast ?? run;
      await shown.refreshDetails(!time.running);
      const update = this.#update(run, shown, time);
      const { frame, feedReset } = update;
      const stored = await this.storedValues?.readChanged(
        shown,
        frame,
        this.#openLesson,
        feedReset,
      );
      void Promise.resolve(this.onUpdate(stored ? { ...update, stored } : update)).finally(() => {
        this.#pushing = false;
      });
    } catch (error) {
      this.#pushing = false;
      throw error;
    }
  }

  #changedBranches(run: LiveRun): readonly BranchView[] | undefined {
    const { branches } = this.#travel;
    const actionOf = (id: number): string | undefined => firstActionOf(branches, id, run);
    const isNamed = (): boolean => actionOf(branches.current.id) !== undefined;
    if (!this.#branchesStale && !(this.#awaitsFirstAction && isNamed())) return undefined;
    this.#awaitsFirstAction = branches.all.length > 1 && !isNamed();
    return this.#travel.view(run).map((view) => ({ ...view, firstAction: actionOf(view.id) }));
  }

  #changedAddress(): Pick<Update, 'address'> {
    const [address, sent] = [this.#address(), this.#sentAddress];
    if (address === undefined || this.keepsLink) return {};
    this.#sentAddress = address;
    const fields = ['id', 'source', 'hasWork', 'name'] as const;
    return fields.every((field) => address[field] === sent?.[field]) ? {} : { address };
  }

  /** @param shown the current run, or a replica at a past time */
  #update(run: LiveRun, shown: LiveRun, time: PlayState): Update {
    const [news, timeline] = [shown.feed.take(), run.timeline.take()];
    const { experiment } = this;
    const isWhole = this.#travel.whole.recordedHead < 0;
    for (const notice of [this.#travel.takeEvictionNotice(), this.#travel.takeSizeNotice()])
      if (notice !== undefined) this.tell(notice);
    const update: Update = {
      frame: this.#frame(run, shown, time),
      feed: this.#feedReset ? shown.recentFacts : news,
      timeline: this.#timelineStale
        ? this.#travel.whole.timelineOf(run)
        : isWhole
          ? timeline
          : undefined,
      terminal: [...this.#ended.splice(0), ...run.terminals.take()],
      notices: this.#notices,
      feedReset: this.#feedReset,
      ...(this.#isHistoryRebuilt && {
        rebuiltFeed: shown === run ? run.wholeFeed : shown.recentFacts,
      }),
      branches: this.#changedBranches(run),
      bookmarks: this.#branchesStale ? this.#travel.branches.bookmarks : undefined,
      ...(this.clicker && { clicker: this.clicker }),
      breakpoints: this.#breakpoints.take(),
      stopped: this.#stopped,
      opened: this.#opened,
      ...(this.ownNote !== undefined && { ownNote: this.ownNote }),
      ...this.#changedAddress(),
      ...(experiment !== undefined && experiment !== this.#sentExperiment && { experiment }),
      lesson: this.#lesson,
      takeover: this.#takeover,
    };
    this.#sentExperiment = experiment;
    this.#lesson = undefined;
    this.#takeover = undefined;
    this.#stopped = undefined;
    this.#opened = undefined;
    this.ownNote = undefined;
    this.#notices = [];
    this.#feedReset = false;
    this.#isHistoryRebuilt = false;
    this.#timelineStale = false;
    this.#branchesStale = false;
    return update;
  }

  /** Returns the frame that the page gets while the run is paused. */
  async pausedFrame(run: LiveRun): Promise<Frame> {
    await run.refreshDetails(true);
    return this.#frame(run, run, { playing: false, running: false });
  }

  #frame(run: LiveRun, shown: LiveRun, { playing, running }: PlayState): Frame {
    const isRewound = shown !== run;
    const rate = running && !isRewound ? this.#playback.rate : 0;
    this.#sentRate = rate;
    const now = shown.playhead;
    const next = shown.sim.nextStepAt() ?? idleFrameAt(now);
    const until = rate === 0 ? now : Math.min(next, this.#playback.end);
    const facts = {
      generation: this.#generation,
      engine: run.sim.spec().engine,
      storage: run.isKept ? ('browser' as const) : ('memory' as const),
    };
    const head = this.#travel.whole.headOf(run);
    const time = {
      now,
      rate,
      until,
      playing: playing && !isRewound,
      pace: this.#playback.pace,
      head,
      isRewound,
      since: this.#travel.past.floor,
    };
    const frame = buildFrame(
      shown.sim,
      facts,
      time,
      shown.flights.look(),
      shown.overwritten.detailsSince(this.overwrittenSince ?? shown.sim.lastCommandAt),
      shown.safety.view(),
    );
    return {
      ...frame,
      ...shown.requests.view(),
      ...(shown.safety.clients.hasObjects(shown.sim.core.slots) && { hasObjects: true }),
      ...(rate > 0 && this.#playback.hasHeavyTraffic && { hasHeavyTraffic: true }),
    };
  }
}
