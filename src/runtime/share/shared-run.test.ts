/**
 * Invalid run files and links must produce an error with a location and leave the current cluster
 * running.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSize } from '#base/testing/sampling.ts';
import { createController } from '#runtime/controller.ts';
import { runToFile, encodeLink, shareRun } from '#runtime/share/export-run.ts';
import type { RunExport } from '#runtime/share/exported-run.ts';
import { decodeLink, parseSharedRun } from '#runtime/share/parse-run.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage, TestTab } from '#runtime/testing/test-tab.ts';
import { defaultRunOptions } from '#sim/run/options.ts';
import { newRunSpec, type RunSpec } from '#sim/commands/spec.ts';
import type { SimController, Notice } from '#protocol/controller.ts';
import type { Frame } from '#protocol/frame.ts';
import { LINK_CHARACTERS_MAX, type ViewOptions } from '#protocol/shared-run.ts';

const SECOND = 1_000_000;

const spec: RunSpec = {
  ...newRunSpec(42, { ...defaultRunOptions(), nodes: 5 }),
  commands: [
    { at: 3 * SECOND, command: { type: 'kill', nodes: ['leader'], powerLoss: true } },
    { at: 4 * SECOND, command: { type: 'partition', sides: [['etcd-1'], ['etcd-2', 'etcd-3']] } },
    {
      at: 5 * SECOND,
      command: { type: 'link', from: 'etcd-1', to: 'etcd-2', both: true, settings: { loss: 0.1 } },
    },
    { at: 6 * SECOND, command: { type: 'heal' } },
    {
      at: 6 * SECOND,
      command: {
        type: 'start',
        process: 'p1',
        client: 'you',
        argv: ['etcdctl', 'get', 'a'],
        env: {},
        stdin: undefined,
        columns: 80,
      },
    },
  ],
};
const given: RunExport = {
  spec,
  head: { at: 7 * SECOND, trace: 'ab'.repeat(32) },
  view: { at: '6500000', panel: 'log & "more" = 100%', view: 'space-time' },
};

describe('a shared run', () => {
  it('round-trips through a file and a link with its head and view options', () => {
    expect(parseSharedRun(runToFile(spec, given))).toEqual({ type: 'ok', run: given });
    expect(parseSharedRun(`https://example.org/play/#${encodeLink(spec, given)}`)).toEqual({
      type: 'ok',
      run: given,
    });
    expect(parseSharedRun(encodeLink(spec, given))).toEqual({ type: 'ok', run: given });
  });

  it('round-trips its bookmarks', () => {
    const marked: RunExport = {
      ...given,
      bookmarks: [
        { at: 1_200_000, name: 'The cut, 50 % …' },
        { at: 3_000_000, name: '选举.2' },
      ],
    };
    expect(parseSharedRun(runToFile(spec, marked))).toEqual({ type: 'ok', run: marked });
    expect(parseSharedRun(encodeLink(spec, marked))).toEqual({ type: 'ok', run: marked });
  });

  it.each([
    ['5.%', 'bookmarks.0.name'],
    ['x.a', 'bookmarks.0.at'],
    [`1.a,2.${'b'.repeat(281)}`, 'bookmarks.1.name'],
    [Array.from({ length: 101 }, (_, at) => `${at}.a`).join(','), 'bookmarks'],
  ])('is rejected if its bookmarks are invalid: %#', (marks, where) => {
    expect(parseSharedRun(`${encodeLink(spec, given)}&marks=${marks}`)).toMatchObject({
      type: 'error',
      where,
    });
  });

  it('has one command per line in its file', () => {
    expect(runToFile(spec, given).split('\n')[8]).toBe(
      '  {"at":3000000,"command":{"type":"kill","nodes":["leader"],"powerLoss":true}},',
    );
  });

  it('has no link if it is too long', () => {
    const random = Array.from({ length: 4000 }, (_, i) =>
      ((i * 2654435761) % 2 ** 32).toString(36),
    );
    const commands = random.map((word, i) => ({
      at: i,
      command: { type: 'kill' as const, nodes: [word], powerLoss: false },
    }));
    const shared = shareRun({ ...spec, commands }, given);
    expect(shared.fragment).toBeUndefined();
    expect(shared.fragmentLength).toBeGreaterThan(LINK_CHARACTERS_MAX);
    expect(parseSharedRun(shared.file)).toMatchObject({ type: 'ok' });
  });

  it.each([
    ['', '', /empty/],
    ['hello', '', /neither a link/],
    ['{', '', /not JSON.*line 1/],
    ['{}', '', /"etcd-playground run" is missing/],
    ['{"etcd-playground run": 9}', 'etcd-playground run', /format 9/],
    [runToFile(spec).replace('"seed": 42', '"seed": -1'), 'seed (line 4)', /./],
    [runToFile(spec).replace('"seed": 42,', ''), 'seed (line 1)', /./],
    [
      runToFile(spec).replace('"nodes":["leader"]', '"nodes":[7]'),
      'commands.0.command.nodes.0 (line 7)',
      /./,
    ],
    [
      runToFile(spec).replace('"type":"heal"', '"type":"hurt"'),
      'commands.3.command.type (line 10)',
      /./,
    ],
    [
      runToFile(spec).replace('"at":4000000', '"at":1'),
      'commands (line 6)',
      /times of commands must not fall/,
    ],
    [runToFile(spec, given).replace('abab', 'ABAB'), 'head.trace (line 6)', /64 digits/],
    [
      runToFile(spec, given).replace('"view":"space-time"', '"view":7'),
      'view.view (line 7)',
      /must be a string/,
    ],
  ])('is rejected with the location and cause of the error: %#', (text, where, message) => {
    expect(parseSharedRun(text)).toEqual({
      type: 'error',
      where: expect.stringContaining(where) as string,
      message: expect.stringMatching(message) as string,
    });
  });

  it('never throws on a file with corrupted text', async () => {
    const file = runToFile(spec, given);
    const change = fc.record({
      at: fc.nat(file.length - 1),
      cut: fc.nat(40),
      put: fc.oneof(fc.string({ maxLength: 20 }), fc.json({ maxDepth: 2 })),
    });
    await fc.assert(
      fc.property(fc.array(change, { minLength: 1, maxLength: 4 }), (changes) => {
        let text = file;
        for (const { at, cut, put } of changes)
          text = text.slice(0, at) + put + text.slice(at + cut);
        const read = parseSharedRun(text);
        return read.type === 'ok'
          ? parseSharedRun(runToFile(read.run.spec, read.run)).type === 'ok'
          : read.message !== '';
      }),
      { numRuns: sampleSize(300) },
    );
  });

  it('never throws on a file with a corrupted JSON structure', async () => {
    const tree: unknown = JSON.parse(runToFile(spec, given));
    await fc.assert(
      fc.property(
        fc.array(fc.nat(8), { minLength: 1, maxLength: 5 }),
        fc.jsonValue(),
        (path, put) => {
          const read = parseSharedRun(JSON.stringify(replaced(tree, path, put)));
          return read.type === 'ok' || read.message !== '';
        },
      ),
      { numRuns: sampleSize(300) },
    );
  });

  it('never throws on a corrupted link', async () => {
    const link = encodeLink(spec, given);
    const change = fc.record({
      at: fc.nat(link.length - 1),
      cut: fc.nat(3),
      put: fc.string({ maxLength: 3 }),
    });
    await fc.assert(
      fc.property(fc.array(change, { minLength: 1, maxLength: 3 }), (changes) => {
        let text = link;
        for (const { at, cut, put } of changes)
          text = text.slice(0, at) + put + text.slice(at + cut);
        const read = decodeLink(text);
        return read === undefined || read.type === 'ok' || read.message !== '';
      }),
      { numRuns: sampleSize(300) },
    );
  });
});

/** Returns a copy of the tree with the node at a path of child indexes replaced. */
function replaced(tree: unknown, [first, ...rest]: readonly number[], put: unknown): unknown {
  if (first === undefined || typeof tree !== 'object' || tree === null) return put;
  const entries = Object.entries(tree);
  const chosen = entries.length === 0 ? -1 : first % entries.length;
  const next = entries.map(
    ([name, value], i) =>
      [name, i === chosen ? replaced(value, rest, put) : (value as unknown)] as const,
  );
  return Array.isArray(tree) ? next.map(([, value]) => value) : Object.fromEntries(next);
}

interface TestPage {
  readonly tab: TestTab;
  readonly controller: SimController;
  readonly notices: Notice[];
  readonly opened: ViewOptions[];
  frame: () => Frame | undefined;
}

async function bootPage(fragment = ''): Promise<TestPage> {
  const tab = new TestTab(new FakeStorage());
  const controller = createController(tab.environment);
  const notices: Notice[] = [];
  const opened: ViewOptions[] = [];
  let frame: Frame | undefined;
  await controller.boot({ fragment, scope: '' }, (update) => {
    ({ frame } = update);
    notices.push(...update.notices);
    if (update.opened !== undefined) opened.push(update.opened);
  });
  return { tab, controller, notices, opened, frame: () => frame };
}

/** The "Leader killed" link as shared by commit f9686a3. */
const RELEASED_LINK =
  'run=JY3BDcIgFEClUPnSDdxBY9uYqkkHMPHgCg18DRGBAK3pzYN7uIqjWWPe9eU9kTMCZMd4QbgP7qINAq3XW5GJjH1ebcFZGj1CHlMX0k-RGCNkvpxLo9EmoKPrWReug8iBY5JKJgPL1Qqt8k7bFNuyatabifJQ1c0eqO8TkA5ISdEOxWxKK20Jl870dxvZeTo_38eC_s_spo3JrVMYBYG5wU5hWHj3wHByMWZf&head=3200000.1e78dabb11c0962833fccebfcebc7cb0eb1eb789f49a91d2b50430757bd08bac&view.at=1150000&view.time=runs&view.stage=ring';

describe('a link from the first release', () => {
  /** Opens the link and seeks to its start position. */
  async function lecture(marks = ''): Promise<Page> {
    const page = await new Page(new FakeStorage()).boot(RELEASED_LINK + marks);
    await page.controller.seek(1_150_000);
    return page;
  }
  const marksOf = (page: Page): number =>
    page.timeline?.filter((item) => item.type === 'mark').length ?? 0;

  it('plays from its start position, with past and future events on the timeline', async () => {
    const page = await lecture();
    expect(page.frame).toMatchObject({ now: 1_150_000, head: 3_200_000 });
    await page.until(
      () => page.timeline?.some((item) => item.type === 'term' && item.term === 3) ?? false,
      SECOND,
    );
    await page.controller.play();
    expect(page.frame.now).toBeGreaterThanOrEqual(1_150_000);
    // The link is from an older engine. The UI reports that, and that the trace matches.
    expect(page.notices).toMatchObject([
      { type: 'other-engine', made: '8' },
      { type: 'trace-compared', same: true },
    ]);
  });

  it('also plays from time 0', async () => {
    const page = await new Page(new FakeStorage()).boot(RELEASED_LINK);
    await page.controller.seek(0);
    await page.controller.play();
    await page.until(() => page.leader !== undefined, 30 * SECOND);
    // The link is from an older engine. The UI reports that, and that the trace matches.
    expect(page.notices).toMatchObject([
      { type: 'other-engine', made: '8' },
      { type: 'trace-compared', same: true },
    ]);
  });

  it('keeps its timeline marks when seeking', async () => {
    const page = await lecture();
    await page.controller.seek(page.frame.head);
    const known = marksOf(page);
    expect(known).toBeGreaterThan(3);
    await page.controller.seek(0);
    expect(marksOf(page)).toBe(known);
  });

  it('can be shared again in full after only viewing it', async () => {
    const page = await lecture();
    const again = async (): Promise<RunExport> => {
      const read = parseSharedRun((await page.controller.share({ at: '1150000' })).file);
      if (read.type === 'error') throw new Error(read.message);
      return read.run;
    };
    expect((await again()).head?.at).toBeGreaterThanOrEqual(1_150_000);
    await page.until(
      () => page.timeline?.some((item) => item.type === 'term' && item.term === 3) ?? false,
      SECOND,
    );
    const released = decodeLink(RELEASED_LINK);
    expect((await again()).head).toEqual(released?.type === 'ok' ? released.run.head : undefined);
  });

  it('supports bookmarks and includes them when shared again', async () => {
    const page = await lecture('&marks=1200000.Before%20the%20cut');
    await page.controller.bookmark(2_000_000, 'After it');
    const shared = await page.controller.share();
    const bookmarks = [
      { at: 1_200_000, name: 'Before the cut' },
      { at: 2_000_000, name: 'After it' },
    ];
    for (const text of [shared.file, shared.fragment ?? ''])
      expect(parseSharedRun(text)).toMatchObject({ type: 'ok', run: { bookmarks } });
  });
});

describe('opening a run', () => {
  it('leaves the current run unchanged if the input is invalid', async () => {
    const page = await bootPage();
    await page.tab.passUntil(() => page.frame()?.headline.type === 'leader', 10 * SECOND);
    const before = page.frame()?.run;
    expect(await page.controller.openRun(runToFile(spec).replace('kill', 'kiss'))).toMatchObject({
      type: 'error',
      where: /commands\.0/,
    });
    expect(page.frame()?.run).toEqual(before);
    expect(page.frame()?.headline.type).toBe('leader');
  });

  it('plays it from the start, in memory, and reports its view options', async () => {
    const page = await bootPage();
    expect(
      await page.controller.openRun(runToFile(spec, { head: undefined, view: { at: '5' } })),
    ).toEqual({ type: 'ok' });
    expect(page.frame()?.run).toMatchObject({ nodes: 5, seed: 42, storage: 'memory' });
    expect(page.opened).toEqual([{ at: '5' }]);
  });

  /** Returns the file of a short run made by this engine. */
  async function played(): Promise<string> {
    const page = await bootPage();
    await page.controller.newRun({ seed: 9 });
    await page.tab.passUntil(() => page.frame()?.headline.type === 'leader', 10 * SECOND);
    return (await page.controller.share()).file;
  }
  const noticesFor = async (file: string): Promise<readonly Notice[]> => {
    const page = await bootPage();
    await page.controller.openRun(file);
    await page.tab.passUntil(
      () => page.notices.some((notice) => notice.type === 'trace-compared'),
      2 * SECOND,
    );
    return page.notices;
  };

  it('reports a trace hash mismatch', async () => {
    const other = (await played()).replace(/("trace":")..../, '$10000');
    expect(await noticesFor(other)).toMatchObject([{ type: 'trace-compared', same: false }]);
  });

  it('reports nothing if the engine and trace hash match', async () => {
    expect(await noticesFor(await played())).toEqual([]);
  });
});
