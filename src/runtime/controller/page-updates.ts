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

/** The changes that the page has yet to receive. Any of them makes an update due. */
interface Changes {
  lesson?: Update['lesson'];
  takeover?: Update['takeover'];
  stopped?: BreakpointHit;
  opened?: ViewOptions;
  ownNote?: string;
  experiment?: string;
  notices?: Notice[];
  /** Final terminal output of a run that has ended. */
  terminal?: TerminalEvent[];
  feed?: true;
  history?: true;
  timeline?: true;
  branches?: true;
  frame?: true;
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
  readonly #breakpoints: Breakpoints;
  readonly #address: () => RunAddress | undefined;
  #changes: Changes = {};
  #sentAddress: RunAddress | undefined;
  #sentTime = { rate: 0, playing: false };
  #experiment: string | undefined;
  #openLesson: LessonView | undefined;
  #generation = 0;
  #pushing = false;
  #late = false;
  /** Whether the current branch had no first action when the branches were last sent. */
  #awaitsFirstAction = false;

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
    this.#changes.lesson = lesson ?? 'none';
    this.#openLesson = lesson;
  }

  /** Sets the state of the manually controlled member, or undefined if there is none. */
  set takeover(takeover: TakeoverView | undefined) {
    this.#changes.takeover = takeover ?? 'none';
  }

  /** Sets the stored run that has the user's changes to a lesson. */
  set experiment(id: string) {
    if (id !== this.#experiment) this.#changes.experiment = this.#experiment = id;
  }

  /**
   * Records that a new run has started.
   * @param ownNote the user's note for that run
   */
  begin(keepsLink = false, ownNote?: string): void {
    this.keepsLink = keepsLink;
    this.#generation++;
    this.clicker = undefined;
    // The previous run may have been replaced before the page received these.
    const { opened: _opened, ownNote: _ownNote, ...changes } = this.#changes;
    this.#changes = { ...changes, ...(ownNote !== undefined && { ownNote }) };
  }

  /** Resends the feed, timeline and branches because a different time is now displayed. */
  resetView(): void {
    this.#changes = { ...this.#changes, feed: true, timeline: true, branches: true };
  }

  /** Resends the feed, and makes the page repeat its queries even during a pause. */
  historyRebuilt(): void {
    this.#changes.history = true;
  }

  frameChanged(): void {
    this.#changes.frame = true;
  }

  timelineChanged(): void {
    this.#changes.timeline = true;
  }

  branchesChanged(): void {
    this.#changes.branches = true;
  }

  /** Records a breakpoint hit. */
  stopped(hit: BreakpointHit): void {
    this.#changes.stopped = hit;
  }

  /** Records that a shared run was opened. */
  opened(view: ViewOptions): void {
    this.#changes.opened = view;
  }

  tell(notice: Notice): void {
    (this.#changes.notices ??= []).push(notice);
  }

  queueTerminalEvents(events: readonly TerminalEvent[]): void {
    (this.#changes.terminal ??= []).push(...events);
  }

  /** Whether the last update was held back because the page was busy. */
  get isLate(): boolean {
    return this.#late;
  }

  /** Returns whether the page is out of date in any way. */
  isDue(run: LiveRun, playing: boolean): boolean {
    const sent = this.#sentTime;
    return (
      this.#late ||
      Object.keys(this.#changes).length > 0 ||
      playing !== sent.playing ||
      // The page extrapolates with the speed that it has.
      Math.abs(this.#playback.rate - sent.rate) > RATE_CHANGE_THRESHOLD * sent.rate ||
      run.terminals.hasEvents ||
      this.#changedAddress() !== undefined
    );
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
    if (!this.#changes.branches && !(this.#awaitsFirstAction && isNamed())) return undefined;
    this.#awaitsFirstAction = branches.all.length > 1 && !isNamed();
    return this.#travel.view(run).map((view) => ({ ...view, firstAction: actionOf(view.id) }));
  }

  #changedAddress(): RunAddress | undefined {
    const [address, sent] = [this.#address(), this.#sentAddress];
    if (address === undefined || this.keepsLink) return undefined;
    const fields = ['id', 'source', 'hasWork', 'name'] as const;
    return fields.every((field) => address[field] === sent?.[field]) ? undefined : address;
  }

  /** @param shown the current run, or a replica at a past time */
  #update(run: LiveRun, shown: LiveRun, time: PlayState): Update {
    const [news, timeline] = [shown.feed.take(), run.timeline.take()];
    const isWhole = this.#travel.whole.recordedHead < 0;
    for (const notice of [this.#travel.takeEvictionNotice(), this.#travel.takeSizeNotice()])
      if (notice !== undefined) this.tell(notice);
    const [changes, address] = [this.#changes, this.#changedAddress()];
    const { ownNote, experiment } = changes;
    const update: Update = {
      frame: this.#frame(run, shown, time),
      feed: changes.feed ? shown.recentFacts : news,
      timeline: changes.timeline
        ? this.#travel.whole.timelineOf(run)
        : isWhole
          ? timeline
          : undefined,
      terminal: [...(changes.terminal ?? []), ...run.terminals.take()],
      notices: changes.notices ?? [],
      feedReset: changes.feed ?? false,
      ...(changes.history && { rebuiltFeed: shown === run ? run.wholeFeed : shown.recentFacts }),
      branches: this.#changedBranches(run),
      bookmarks: changes.branches && this.#travel.branches.bookmarks,
      ...(this.clicker && { clicker: this.clicker }),
      breakpoints: this.#breakpoints.take(),
      stopped: changes.stopped,
      opened: changes.opened,
      ...(ownNote !== undefined && { ownNote }),
      ...(address && { address }),
      ...(experiment !== undefined && { experiment }),
      lesson: changes.lesson,
      takeover: changes.takeover,
    };
    this.#changes = {};
    this.#sentAddress = address ?? this.#sentAddress;
    this.#sentTime = { rate: update.frame.rate, playing: time.playing };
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
