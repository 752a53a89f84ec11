/** Moves the user's own run between its bookmarks in Present mode. */

import { elementAt } from '#base/assert.ts';
import type { Session } from '#runtime/controller/session.ts';
import {
  forkOf,
  slidesOf,
  type RunSlide,
  type SlidePhase,
  type SlidePlayer,
} from '#runtime/playback/clicker.ts';
import { Destination } from '#runtime/playback/destination.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { relationTo } from '#protocol/bookmark.ts';

/** Bookmarks of one moment share a caption here, so they are one slide. */
function mergeSameMoments(slides: readonly RunSlide[]): readonly RunSlide[] {
  return slides.flatMap((slide) => {
    const group = slides.filter(({ branch, to }) => branch === slide.branch && to === slide.to);
    if (slide !== group[0]) return [];
    return { ...(group.find(({ question }) => question !== undefined) ?? slide), from: slide.from };
  });
}

/** Made for one press, because the user can move or change the run between two presses. */
export class LiveSlides implements SlidePlayer {
  readonly slides: readonly RunSlide[];
  readonly index: number;
  readonly phase: SlidePhase;
  readonly #session: Session;
  readonly #seekId: number;
  /** The displayed time, in virtual µs. */
  readonly #moment: number;
  /** The slide that the back key shows. */
  readonly #previous: number;

  /** Must be called from the session's queue, like all methods. */
  constructor(session: Session, run: LiveRun, seekId: number) {
    const { travel, updates, playback } = session;
    this.#session = session;
    this.#seekId = seekId;
    this.#moment = (travel.viewedPast ?? run).moment;
    this.slides = mergeSameMoments(slidesOf(travel.save(run)));
    const place = updates.clicker;
    const known = this.slides.findIndex(({ id }) => id === place?.bookmark);
    const relation = relationTo(place, travel.branches.current.id, this.#moment);
    if (known >= 0 && relation !== undefined) {
      const waiting = relation === 'before' ? 'asking' : 'standing';
      this.phase = playback.destination === undefined ? waiting : 'playing';
      this.index = known;
      this.#previous = known - 1;
    } else {
      const passed = this.#lastPassed();
      const isAtSlide = this.slides[passed]?.to === this.#moment;
      this.phase = 'standing';
      this.index = isAtSlide ? passed : this.#nextAfter(passed) - 1;
      this.#previous = isAtSlide ? passed - 1 : passed;
    }
  }

  async ask(index: number): Promise<void> {
    await this.#goTo(index, this.#startOf(index), true);
  }

  async play(index: number): Promise<void> {
    const [from, { to }] = [this.#startOf(index), elementAt(this.slides, index)];
    await this.#goTo(index, from, false);
    if (from < to)
      await this.#session.actOnRun((run) => {
        this.#session.playback.destination = new Destination(to);
        this.#session.resume(run);
      });
  }

  skip(): Promise<void> {
    return this.#session.skipToDestination(this.#seekId);
  }

  /** Shows the previous slide, or the start of the run. */
  async back(): Promise<void> {
    const slide = this.slides[this.#previous];
    if (slide !== undefined) return this.#goTo(this.#previous, slide.to, false);
    this.#session.updates.clicker = undefined;
    await this.#show(0);
  }

  /** Pauses, and has the page say that the demo is over. */
  async end(): Promise<void> {
    const [{ travel, updates }, at] = [this.#session, this.#moment];
    await this.#show(at);
    const span = { branch: travel.branches.current.id, from: at, to: at };
    updates.clicker = { ...span, bookmark: undefined, isAsking: false, isLast: true };
  }

  #isHere(slide: RunSlide): boolean {
    return this.#session.travel.branches.bookmarks.some(({ id, here }) => here && id === slide.id);
  }

  /** Returns the time up to which the displayed past also leads to a slide. */
  #sharedUntil({ branch }: RunSlide): number {
    return Math.min(this.#moment, forkOf(this.#session.travel.branches.current, branch));
  }

  /** Returns the index of the latest slide in the displayed past, or -1. */
  #lastPassed(): number {
    const passed = this.slides.filter((slide) => slide.to <= this.#moment && this.#isHere(slide));
    const latest = Math.max(...passed.map(({ to }) => to));
    return this.slides.findLastIndex((slide) => slide.to === latest && passed.includes(slide));
  }

  /** Returns the first of the later slides that share the most with the displayed past. */
  #nextAfter(passed: number): number {
    const shared = this.slides.slice(passed + 1).map((slide) => this.#sharedUntil(slide));
    return passed + 1 + Math.max(0, shared.indexOf(Math.max(...shared)));
  }

  /** Returns the displayed time if it is on the way to a slide, and otherwise an earlier one. */
  #startOf(index: number): number {
    const slide = elementAt(this.slides, index);
    const shared = Math.max(0, this.#sharedUntil(slide));
    return shared <= slide.to ? shared : slide.from;
  }

  async #goTo(index: number, from: number, isAsking: boolean): Promise<void> {
    const { travel, updates } = this.#session;
    const slide = elementAt(this.slides, index);
    if (!this.#isHere(slide))
      await this.#session.actOnRun(() => this.#session.switchBranch(slide.branch.id));
    await this.#show(from);
    const isLast = index + 1 === this.slides.length;
    const span = { branch: travel.branches.current.id, from, to: slide.to };
    updates.clicker = { ...span, bookmark: slide.id, isAsking, isLast };
  }

  #show(at: number): Promise<void> {
    const { travel } = this.#session;
    return this.#session.look(async (run) => {
      if ((travel.viewedPast ?? run).moment !== at) await travel.look(run, at, this.#seekId);
    });
  }
}
