/** Checks that the page tells entries, members and outages apart. etcd-3 leads with seed 7. */

import { describe, expect, it, onTestFinished } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { toPlainText } from '#base/text/text-span.ts';
import { summarizeCluster } from '#i18n/cluster-summary.ts';
import { englishObstacle } from '#i18n/en/cluster/requests.ts';
import { english } from '#i18n/en/page.ts';
import { englishHeadline } from '#i18n/en/page/headline.ts';
import { englishWhy } from '#i18n/en/why.ts';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import type { FeedItem } from '#protocol/feed.ts';
import type { Selection } from '#protocol/selection.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { keyEvents } from '#web/features/analysis/explain/notable-events.ts';
import { watchWaitOf } from '#web/features/client/watch-wait.ts';
import { shortEventText } from '#web/shared/text/event-text.ts';

const MINUTE = 60_000_000;
const AT_3 = 'etcdctl --endpoints=127.0.0.1:2579';

async function start(options: string, ...lines: readonly string[]): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  onTestFinished(() => page.tab.close());
  for (const line of [`play new ${options}`, 'play run 2s', ...lines]) await page.run(line, MINUTE);
  return page;
}

const after = (...lines: readonly string[]): Promise<Page> => start('--nodes 3 --seed 7', ...lines);

const feedOf = ({ feed }: Page): readonly FeedItem[] =>
  feed.slice(feed.findLastIndex(({ seq }) => seq === 1));

const textsOf = (items: readonly FeedItem[], messages = english): readonly string[] =>
  items.map((item) => shortEventText(item, messages));

async function why(page: Page, selection?: Selection): Promise<string> {
  const { question, reasons } = await page.controller.why(selection);
  return [
    englishWhy.question(question),
    ...reasons.map(({ fact, isPast }) => englishWhy.reason(fact, undefined, isPast).text),
  ].join('\n');
}

describe('a write to an isolated leader', () => {
  const ISOLATED = ['play isolate etcd-3', `${AT_3} put a 1`];

  it('has no commit among the key events', async () => {
    const rows = textsOf(keyEvents(feedOf(await after(...ISOLATED))));
    expect(rows.join()).toContain('timed out');
    expect(rows.filter((row) => row.includes('committed'))).toEqual([]);
  });

  it('is told apart from the new leader’s entry at its index', async () => {
    const feed = feedOf(await after(...ISOLATED));
    expect(textsOf(feed)).toEqual(
      expect.arrayContaining([
        'etcd-3 appended entry 9 of term 2 to its log: put a 1',
        expect.stringMatching(/^Entry 9 of term 3 was committed/),
        'etcd-1 applied entry 9 of term 3',
      ]),
    );
    expect(textsOf(feed, chinese).join()).toContain('任期 3 的条目 9 已提交');
  });

  it.each(['play run 1ms', 'play kill etcd-3'])('is explained as gone after "%s"', async (line) => {
    const page = await after(...ISOLATED, 'play heal; play run 3s', line);
    expect(await why(page, { type: 'entry', member: 'etcd-3', index: 9, term: 2 })).toContain(
      'Why did entry 9 of term 2 disappear from etcd-3?',
    );
  });
});

it('lists the commit of a write that the next leader inherits', async () => {
  const page = await after(
    "play link all '>' etcd-3 --cut",
    `${AT_3} put a 1 --command-timeout=100ms`,
    'play kill etcd-3; play run 4s',
  );
  expect(textsOf(keyEvents(feedOf(page))).join()).toContain('Entry 10 of term 3 was committed');
});

it('gives no term for a commit if the leader may count an older term’s entry', async () => {
  const page = await start('--nodes 3 --seed 7 --break commit-older-term', 'etcdctl put a 1');
  expect(textsOf(keyEvents(feedOf(page))).join()).toContain('Entry 9 was committed');
});

describe('a voter that refused a pre-vote because of its leader', () => {
  const refused = (...lines: readonly string[]): Promise<Page> =>
    start('--nodes 3 --seed 1', "play link etcd-1 '<>' etcd-3 --cut; play run 4s", ...lines);

  it('believes nothing once it has been killed', async () => {
    const page = await refused(
      'play kill etcd-2; play run 8s',
      'play heal; play restart etcd-2; play run 4s',
    );
    const answer = await why(page);
    expect(answer).toContain('etcd-2 was not running');
    expect(answer).not.toContain('believed');
  });

  it('is named while it keeps running', async () => {
    const page = await refused('play heal; play run 20ms');
    const { id, at } = assertDefined(
      page.feed.findLast(({ fact }) => fact.type === 'healed'),
      'the repair',
    );
    expect(await why(page, { type: 'event', id, at })).toContain('etcd-2 still believed');
  });
});

describe('the note of a watch on etcd-1', () => {
  const watch = async (page: Page): Promise<void> => {
    await page.controller.execute('request-1', 'etcdctl watch a');
    await page.run('play run 100ms');
  };

  function noteOf({ frame }: Page): string | undefined {
    const fact = frame.requests?.list.at(-1)?.record?.fact;
    if (fact?.type !== 'request-waiting' || fact.reason === undefined) return undefined;
    return `${englishObstacle(fact.reason, false)}: ${watchWaitOf(fact.reason)}`;
  }

  it.each([
    ['play isolate etcd-1', 'etcd-1 is cut off from the majority'],
    ['play partition etcd-1 / etcd-2 / etcd-3', 'etcd-1 cannot reach a majority'],
    ['play kill etcd-2 etcd-3', 'too many members are down'],
    ['play freeze etcd-2 etcd-3', 'etcd-1 cannot reach a majority'],
    ["play link etcd-3 '>' etcd-1 --cut", 'the link from etcd-3 to etcd-1 is cut'],
  ])('appears after "%s"', async (fault, reason) => {
    const page = await after();
    await watch(page);
    await page.run(`${fault}; play run 20ms`);
    expect(noteOf(page)).toBe(`${reason}: isolated`);
    expect(noteOf(await page.reload())).toBe(`${reason}: isolated`);
  });

  it('appears if the member was cut off first, and goes with the repair', async () => {
    const page = await after('play isolate etcd-1');
    await watch(page);
    expect(noteOf(page)).toBe('etcd-1 is cut off from the majority: isolated');
    await page.run('play heal; play run 20ms');
    expect(noteOf(page)).toBeUndefined();
  });

  it.each(['play kill etcd-3', 'play isolate etcd-2', "play link etcd-1 '>' all --cut"])(
    'does not appear after "%s"',
    async (fault) => {
      const page = await after();
      await watch(page);
      await page.run(`${fault}; play run 500ms`);
      expect(noteOf(page)).toBeUndefined();
    },
  );
});

it.each([
  [1, 'play kill all', 'No leader: no member is running. default is down.'],
  [3, 'play kill all', 'No leader: no member is running. etcd-1, etcd-2 and etcd-3 are down.'],
  [
    3,
    'play kill etcd-2 etcd-3',
    'No leader: too few members can reach each other. etcd-2 and etcd-3 are down.',
  ],
])('words the headline of %i members after "%s"', async (nodes, line, headline) => {
  const page = await start(`--nodes ${nodes} --seed 7`, `${line}; play run 20ms`);
  expect(toPlainText(englishHeadline(summarizeCluster(page.frame)))).toBe(headline);
});
