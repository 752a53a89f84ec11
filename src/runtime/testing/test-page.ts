/** An in-memory page for tests: a tab, its controller, and all updates received from it. */

import { assertDefined } from '#base/assert.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { createController } from '#runtime/controller.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { keysOf, type TextKey } from '#runtime/testing/stored-keys.ts';
import {
  TestTab,
  type FakeRecords,
  type FakeStorage,
  type TabOptions,
} from '#runtime/testing/test-tab.ts';
import { traceHashAt } from '#runtime/share/trace-check.ts';
import type { SimController, Notice, TerminalEvent, Update } from '#protocol/controller.ts';
import type { FeedItem } from '#protocol/feed.ts';
import { FEED_MAX, trimFeed } from '#protocol/trim-feed.ts';
import type { LessonView } from '#protocol/lesson.ts';
import type { RunAddress } from '#protocol/saved-runs.ts';
import type { TakeoverView } from '#protocol/takeover.ts';
import type { Frame } from '#protocol/frame.ts';

/** A tab and the updates that it has received. */
export class Page {
  readonly tab: TestTab;
  readonly storage: FakeStorage;
  readonly controller: SimController;
  readonly notices: Notice[] = [];
  readonly terminal: TerminalEvent[] = [];
  readonly feed: FeedItem[] = [];
  /** The items that the Events tab lists, unlike `feed`, which has every item ever received. */
  events: readonly FeedItem[] = [];
  timeline: Update['timeline'];
  branches: Update['branches'];
  bookmarks: Update['bookmarks'];
  clicker: Update['clicker'];
  opened: Update['opened'];
  stored: Update['stored'];
  address: RunAddress | undefined;
  lesson: LessonView | undefined;
  takeover: TakeoverView | undefined;
  frames = 0;
  #frame: Frame | undefined;

  constructor(storage: FakeStorage, options: TabOptions = {}) {
    this.storage = storage;
    this.tab = new TestTab(storage, options);
    this.controller = createController(this.tab.environment);
  }

  async boot(fragment = '', preset?: 'paper', address?: RunAddress): Promise<this> {
    this.address = address;
    await this.controller.boot({ fragment, scope: '', preset, address }, (update) => {
      this.address = update.address ?? this.address;
      this.frames++;
      this.#frame = update.frame;
      this.notices.push(...update.notices);
      this.terminal.push(...update.terminal);
      this.feed.push(...update.feed);
      const events = [...(update.feedReset ? [] : this.events), ...update.feed];
      this.events = update.rebuiltFeed ?? trimFeed(events, FEED_MAX);
      this.timeline = update.timeline ?? this.timeline;
      this.branches = update.branches ?? this.branches;
      this.clicker = update.clicker;
      this.bookmarks = update.bookmarks ?? this.bookmarks;
      this.stored = update.stored ?? this.stored;
      this.opened = update.opened ?? this.opened;
      if (update.lesson !== undefined)
        this.lesson = update.lesson === 'none' ? undefined : update.lesson;
      if (update.takeover !== undefined)
        this.takeover = update.takeover === 'none' ? undefined : update.takeover;
    });
    return this;
  }

  get frame(): Frame {
    if (this.#frame === undefined) throw new Error('no frame yet');
    return this.#frame;
  }

  /** The stored records of the page's run. */
  get records(): FakeRecords {
    return assertDefined(this.storage.runs.get(this.address?.id ?? ''), () => 'it is not stored');
  }

  get leader(): string | undefined {
    return this.frame.headline.type === 'leader' ? this.frame.headline.leader : undefined;
  }

  output(terminal = 'main'): string {
    return this.terminal
      .flatMap((e) => (e.type === 'output' && e.terminal === terminal ? [e.text] : []))
      .join('');
  }

  exits(terminal = 'main'): readonly number[] {
    return this.terminal.flatMap((e) =>
      e.type === 'exit' && e.terminal === terminal ? [e.code] : [],
    );
  }

  /** Returns a member's current keys with a prefix. */
  keys(member: string, prefix = ''): Promise<readonly TextKey[]> {
    return keysOf(this.controller, member, prefix);
  }

  /** Waits until the condition holds and returns the elapsed wall µs. */
  async until(holds: () => boolean, within: number): Promise<number> {
    const before = this.tab.wall;
    if (!(await this.tab.passUntil(holds, within)))
      throw new Error(`it did not come to pass within ${within} µs`);
    return this.tab.wall - before;
  }

  /** Runs a command to completion. */
  async run(line: string, within = 10 * MICROS_PER_SECOND): Promise<number> {
    const ended = this.exits().length;
    await this.controller.execute('main', line);
    return this.until(() => this.exits().length > ended, within);
  }

  /** Exports the run and returns whether replaying its commands produces the same trace. */
  async isReproducible(): Promise<boolean> {
    const read = parseSharedRun((await this.controller.share()).file);
    if (read.type === 'error' || read.run.head === undefined)
      throw new Error('the run cannot be read');
    const { head, spec } = read.run;
    // A frozen clock keeps the replay from yielding.
    const environment = { ...this.tab.environment, now: () => 0 };
    return (await traceHashAt(head.at, spec, { environment, isStale: () => false })) === head.trace;
  }

  /** Simulates a reload and returns the new page. */
  async reload(): Promise<Page> {
    this.tab.close();
    return new Page(this.storage).boot('', undefined, this.address);
  }

  /** Closes the tab, and returns a new one at the plain address. */
  async revisit(): Promise<Page> {
    this.tab.close();
    return new Page(this.storage).boot();
  }
}
