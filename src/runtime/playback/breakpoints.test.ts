/**
 * Playback pauses at the step where a breakpoint's condition becomes true, and the UI is notified.
 */
import { describe, expect, it } from 'vitest';
import { createController } from '#runtime/controller.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import type { BreakpointHit, BreakpointView } from '#protocol/breakpoint.ts';
import type { Frame } from '#protocol/frame.ts';

const SECOND = 1_000_000;

class Page {
  readonly tab = new TestTab(new FakeStorage());
  readonly controller = createController(this.tab.environment);
  readonly hits: BreakpointHit[] = [];
  list: readonly BreakpointView[] = [];
  text = '';
  exits: number[] = [];
  frame: Frame | undefined;

  static async open(): Promise<Page> {
    const page = new Page();
    await page.controller.boot({ fragment: '', scope: '' }, (update) => {
      page.frame = update.frame;
      page.list = update.breakpoints ?? page.list;
      if (update.stopped !== undefined) page.hits.push(update.stopped);
      for (const event of update.terminal) {
        if (event.type === 'output') page.text += event.text;
        if (event.type === 'exit') page.exits.push(event.code);
      }
    });
    return page;
  }

  /** Plays until a breakpoint is hit. */
  async untilStopped(): Promise<BreakpointHit> {
    const before = this.hits.length;
    await this.controller.play();
    expect(await this.tab.passUntil(() => this.hits.length > before, 60 * SECOND)).toBe(true);
    const hit = this.hits.at(-1);
    if (hit === undefined) throw new Error('no hit');
    expect(this.frame).toMatchObject({ playing: false, now: hit.at });
    return hit;
  }

  async line(text: string): Promise<number | undefined> {
    const before = this.exits.length;
    await this.controller.execute('main', text);
    expect(await this.tab.passUntil(() => this.exits.length > before, 30 * SECOND)).toBe(true);
    return this.exits.at(-1);
  }
}

describe('breakpoints', () => {
  it('pause when the condition becomes true, but not again while it stays true', async () => {
    const page = await Page.open();
    await page.controller.setSpeed({ type: 'fastest' });
    expect(await page.controller.addBreakpoint('leader')).toEqual({ type: 'ok', id: 1 });
    expect(await page.untilStopped()).toMatchObject({ id: 1, condition: 'leader' });
    expect(page.list).toMatchObject([{ id: 1, hits: 1, enabled: true }]);
    await page.line('play break delete 1');
    await page.controller.addBreakpoint('steps-down');
    await page.line('play isolate leader');
    expect(await page.untilStopped()).toMatchObject({ id: 2 });
    expect(page.frame?.members.map((member) => member.role)).not.toContain('leader');
  });

  it('pause on every matching event and on every value change', async () => {
    const page = await Page.open();
    await page.controller.setSpeed({ type: 'fastest' });
    await page.controller.addBreakpoint('event applied on etcd-2');
    const first = await page.untilStopped();
    const second = await page.untilStopped();
    expect(second.at).toBeGreaterThan(first.at);
    await page.line('play break delete all');
    await page.controller.play();
    await page.tab.passUntil(() => page.frame?.headline.type === 'leader', 30 * SECOND);
    await page.controller.pause();
    await page.controller.addBreakpoint('lease-of "k" changes on etcd-3');
    await page.controller.execute(
      'main',
      'L=$(etcdctl lease grant 100 | cut -d" " -f2); etcdctl put k v --lease=$L',
    );
    expect(await page.untilStopped()).toMatchObject({
      condition: 'lease-of "k" changes on etcd-3',
    });
  });

  it('can be added, listed, disabled and deleted from the terminal', async () => {
    const page = await Page.open();
    expect(await page.line('play break term > 99')).toBe(0);
    expect(await page.line('play break "outcome any = unknown"')).toBe(0);
    expect(await page.line('play break disable 2')).toBe(0);
    page.text = '';
    expect(await page.line('play break list')).toBe(0);
    expect(page.text).toBe(
      '1  term > 99  (0 hits)\n2  outcome any = unknown  (0 hits, disabled)\n',
    );
    expect(await page.line('play break delete 1')).toBe(0);
    expect(await page.line('play break delete 1')).toBe(1);
    expect(await page.controller.breakpoints()).toMatchObject([{ id: 2, enabled: false }]);
    expect(await page.line('play break delete')).toBe(2);
    expect(await page.line('play break "term >"')).toBe(2);
    expect(page.text).toContain('term must be compared with a whole number');
    expect(await page.controller.addBreakpoint('leader = etcd-7')).toMatchObject({
      type: 'error',
      column: 10,
    });
  });

  it('do not affect the trace', async () => {
    const hashes: string[] = [];
    for (const condition of ['leader', undefined]) {
      const page = await Page.open();
      await page.controller.newRun({ seed: 5 });
      await page.controller.setSpeed({ type: 'fastest' });
      if (condition !== undefined) {
        await page.controller.addBreakpoint(condition);
        await page.untilStopped();
        await page.line('play break delete all');
      }
      await page.controller.addBreakpoint('commit >= 8 on all');
      await page.untilStopped();
      // Editing a breakpoint changes the date in `version`.
      const { version: _, ...file } = JSON.parse((await page.controller.share()).file);
      hashes.push(JSON.stringify(file));
    }
    expect(hashes[0]).toBe(hashes[1]);
  });

  it('report an error when they name a member that is not in the current cluster', async () => {
    const page = await Page.open();
    await page.controller.addBreakpoint('leader = etcd-3');
    await page.controller.newRun({ nodes: 1 });
    expect(await page.controller.breakpoints()).toMatchObject([
      { problem: 'no member etcd-3: choose from default' },
    ]);
  });
});
