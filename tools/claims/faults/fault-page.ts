/** A playground without a browser that records its narration while a user acts on it. */

import { assertDefined } from '#base/assert.ts';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { WhyExplanation } from '#protocol/explain/why.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Frame } from '#protocol/frame.ts';
import { createControllerMethods } from '#runtime/calls.ts';
import { Session } from '#runtime/controller/session.ts';
import { BARE_TAB } from '#runtime/course/rehearse-lesson.ts';
import { reachesMajority } from '#runtime/explain/testing/failure-claims.ts';
import { snapshotOf, Witness } from '#runtime/explain/testing/witness.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { keyEvents } from '#web/features/analysis/explain/notable-events.ts';
import { categoryOf } from '#web/features/cluster/latest-result.ts';
import {
  EMPTY_CAPTION,
  updateCaption,
  type CaptionEvent,
} from '#web/features/cluster/newest-event.ts';
import { eventSubject } from '#web/shared/text/event-subject.ts';
import { shortEventText } from '#web/shared/text/event-text.ts';
import { foldActions } from '#web/shared/text/fold-actions.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';
import { PAPER } from '../check-random-run.ts';
import { LogRecord } from './log-record.ts';

export interface Cluster {
  readonly preset: 'etcd' | 'paper';
  readonly nodes: number;
}

/** The caption and the default Events list at one time. */
export interface Narration {
  readonly at: number;
  readonly caption: CaptionEvent | undefined;
  readonly rows: readonly FeedItem[];
}

/** Virtual time between frames. Wall-clock time passes twice as fast. */
export const FRAME_MICROS = 250_000;
/** Long enough for several captions to be read, and for an election or a futile pre-vote. */
export const REST_MICROS = 3_000_000;
/** Longer than etcdctl's timeouts. */
const REQUEST_MICROS = 7_000_000;

export function captionText(event: CaptionEvent | undefined, messages: LocaleMessages): string {
  if (event === undefined) return '';
  if (event.type === 'fact') return shortEventText(event.item, messages);
  if (event.type === 'outcome')
    return messages.caption.outcome(event.entry.label, event.isCommitted, event.lacking);
  const { from, to, kind } = event.message;
  return messages.caption[event.type](from, to, messages.kinds[kind]);
}

/** Mutable. Time advances only through its methods. */
export class FaultPage {
  readonly #session = new Session(BARE_TAB);
  readonly #controller = {
    ...createControllerMethods(this.#session),
    boot: this.#session.boot.bind(this.#session),
  };
  readonly #playground = testPlayground({ controller: this.#controller });
  readonly actions = this.#playground.actions;
  readonly logs = new LogRecord();
  /** Every caption that has been shown, and since when. */
  readonly captions = new Map<CaptionEvent | undefined, number>();
  readonly #witness = new Witness();
  #caption = EMPTY_CAPTION;

  /** Opens a cluster with a leader, and an older write that the caption could fall back to. */
  static async open({ preset, nodes }: Cluster): Promise<FaultPage> {
    const page = new FaultPage();
    const session = page.#session;
    session.updates.onUpdate = page.actions.receive;
    const options = { nodes, ...(preset === 'paper' && PAPER) };
    session.resume(await session.runs.openAt(session.keeper.newSpec(options), 0));
    do await page.play(FRAME_MICROS);
    while (page.frame.headline.type !== 'leader');
    await page.type('etcdctl put fruit apple');
    await page.play(FRAME_MICROS);
    return page;
  }

  get run(): LiveRun {
    return assertDefined(this.#session.run, 'the open run');
  }

  get frame(): Frame {
    return assertDefined(this.#playground.store.getState().frame, 'a frame');
  }

  get feed(): readonly FeedItem[] {
    return this.#playground.store.getState().feed;
  }

  why(row: FeedItem): Promise<WhyExplanation> {
    return this.#controller.why(eventSubject(row));
  }

  type(line: string, terminal = 'main'): Promise<void> {
    return this.#controller.execute(terminal, line);
  }

  async #draw(): Promise<void> {
    do await this.#session.loop.push();
    while (this.#session.updates.isLate);
    const { frame } = this;
    const { feed } = this.#playground.store.getState();
    const input = { ...frame, generation: frame.run.generation, feed };
    this.#caption = updateCaption(this.#caption, input, frame.now / 500);
    if (!this.captions.has(this.#caption.event)) this.captions.set(this.#caption.event, frame.now);
  }

  #read(): Narration {
    const { feed } = this.#playground.store.getState();
    return { at: this.frame.now, caption: this.#caption.event, rows: keyEvents(foldActions(feed)) };
  }

  /** Applies the pending clicks, and plays for a virtual duration or until a condition holds. */
  async play(micros = REST_MICROS, isDone = (): boolean => false): Promise<Narration> {
    await this.#session.ask(() => this.#draw());
    const { run } = this;
    const end = run.playhead + micros;
    while (run.playhead < end && !isDone()) {
      const next = Math.min(end, run.playhead + FRAME_MICROS);
      while ((run.sim.nextStepAt() ?? Infinity) <= next && (await run.runNextStep())) {
        await this.#session.loop.stops(run);
        this.#witness.look(run.played, run.sim.core);
        await this.logs.look(run);
      }
      run.playhead = next;
      await this.#draw();
    }
    return this.#read();
  }

  /** Plays until the pending request has ended and the caption has come to rest. */
  async finish(send: () => Promise<void> | void): Promise<Narration> {
    const { exits } = this.run.sim.core;
    const before = exits.size;
    await send();
    await this.play(REQUEST_MICROS, () => exits.size > before);
    const after = await this.play();
    // The caption follows an election until it ends, which can take several rounds.
    const isElecting =
      after.caption?.type === 'fact' && categoryOf(after.caption.item) === 'election';
    return isElecting && this.frame.headline.type !== 'leader' ? this.play() : after;
  }

  /** Returns the leader's keys and values, unless no leader with a quorum has applied its log. */
  async readStore(): Promise<ReadonlyMap<string, string> | undefined> {
    const still = snapshotOf(this.run.playhead, this.run.sim.core);
    const leader = still.slots.find(
      ({ name, status }) =>
        status?.role === 'leader' &&
        status.applied === status.lastIndex &&
        reachesMajority(still, name),
    );
    const range = { key: utf8('a'), rangeEnd: utf8('z'), revision: 0, limit: 10 };
    const found = leader && (await this.run.ask(leader.actor, { type: 'keys', ...range }));
    return found && new Map(found.keys.map(({ key, value }) => [fromUtf8(key), fromUtf8(value)]));
  }

  /** Returns the record of the run. Must be called only once, after the last step. */
  record(): Witness {
    for (const { bytes } of this.run.window.blocksUpTo(Infinity, Infinity))
      this.#witness.take(bytes);
    return this.#witness;
  }

  async seek(at: number): Promise<Narration> {
    await this.#controller.seek(at);
    await this.#draw();
    return this.#read();
  }

  close(): Promise<void> {
    return this.#session.close();
  }
}
