/** A page without a browser that checks each frame that it draws. */

import type { Element } from 'happy-dom';
import { assertDefined } from '#base/assert.ts';
import type { Prng } from '#base/prng.ts';
import type { SimController } from '#protocol/controller.ts';
import { createControllerMethods } from '#runtime/calls.ts';
import { Session } from '#runtime/controller/session.ts';
import { BARE_TAB } from '#runtime/course/rehearse-lesson.ts';
import { Witness } from '#runtime/explain/testing/witness.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';
import type { Verdicts } from './checks.ts';
import { PagePainter, type DrawnPage } from './drawn-page.ts';
import { Evidence } from './evidence.ts';
import { checkPage } from './page-claims.ts';
import { checkRendered } from './rendered/check-rendered.ts';
import { READ_LANGUAGES } from './rendered/read-text.ts';
import { Reader } from './rendered/reader.ts';
import { RenderedPage } from './rendered/rendered-page.ts';

export interface CheckOptions {
  readonly verdicts: Verdicts;
  /** The most frames to check while one step of a lesson plays, besides its first and last. */
  readonly framesPerStep: number;
  /** One in this many situations is also rendered. With `Infinity`, none is. */
  readonly renderEvery: number;
  /** Changes the drawn data, to test that the checks notice. */
  readonly tamper?: (page: DrawnPage) => DrawnPage;
  /** Returns a changed copy of the rendered page, for the same purpose. */
  readonly tamperRendered?: (body: Element) => Element;
}

/** Most frames differ only in their timers and messages. They show the same situation. */
const situationOf = ({ frame, lesson, tallies }: DrawnPage): string =>
  JSON.stringify([
    lesson?.stepIndex,
    lesson?.phase,
    frame.partition,
    frame.headline.type,
    tallies.map(({ counted }) => counted),
    frame.members.map((each) => [
      each.life,
      each.role,
      each.term,
      each.lastIndex,
      each.commit,
      each.revision,
    ]),
  ]);

/** Mutable. It has no wall clock, so time advances only through its methods. */
export class CheckedPage {
  readonly session = new Session({ ...BARE_TAB, programs: LOAD_PROGRAMS });
  readonly controller: SimController = {
    ...createControllerMethods(this.session),
    boot: (options, onUpdate) => this.session.boot(options, onUpdate),
  };
  /** The record of the open run. */
  witness = new Witness();
  readonly #painter = new PagePainter(this.controller);
  readonly #playground = testPlayground({ controller: this.controller });
  readonly #pages = READ_LANGUAGES.map((language) => new RenderedPage(this.controller, language));
  readonly #options: CheckOptions;
  #situation = '';
  #situations = 0;

  constructor(options: CheckOptions) {
    this.#options = options;
    this.session.updates.onUpdate = (update) => {
      const failure = update.notices.find(({ type }) => type === 'engine-failed');
      if (failure !== undefined && this.session.hasFailed) throw new Error(JSON.stringify(failure));
      this.#playground.actions.receive(update);
    };
  }

  get run(): LiveRun {
    return assertDefined(this.session.run, 'the open run');
  }

  /** Draws the displayed time and checks it. */
  async check(): Promise<void> {
    const { session, run } = this;
    const { verdicts, tamper, tamperRendered } = this.#options;
    // An update is dropped while the previous one is being delivered.
    do await session.updates.push(run, { playing: session.isPlaying, running: false });
    while (session.updates.isLate);
    const state = this.#playground.store.getState();
    const drawn = await this.#painter.draw(state);
    const evidence = await Evidence.of(this.witness, session.shown ?? run);
    await checkPage(tamper?.(drawn) ?? drawn, evidence, verdicts);
    if (!this.#isSampled(drawn)) return;
    verdicts.rendered++;
    for (const page of this.#pages) {
      const body = await page.render(state);
      const scope = { run: evidence, verdicts };
      await checkRendered(new Reader(tamperRendered?.(body) ?? body, page.language, scope), drawn);
    }
  }

  #isSampled(drawn: DrawnPage): boolean {
    const before = this.#situation;
    this.#situation = situationOf(drawn);
    return this.#situation !== before && ++this.#situations % this.#options.renderEvery === 0;
  }

  /**
   * Runs the steps up to a time, and checks the frame after each one that is wanted.
   * @param isWanted called after each step
   */
  async playTo(until: number, isWanted: (run: LiveRun) => boolean): Promise<void> {
    const { session, run } = this;
    while ((run.sim.nextStepAt() ?? Infinity) <= until && (await run.runNextStep())) {
      await session.loop.stops(run);
      if (isWanted(run)) await this.check();
    }
  }

  /** Rewinds to a random time in a range, and checks the frame there. */
  async rewind(from: number, to: number, random: Prng): Promise<void> {
    await this.controller.seek(from + random.nextBelow(Math.max(1, Math.floor(to - from))));
    await this.check();
  }
}
