// @vitest-environment happy-dom
/** Checks the words for members that were removed or added. etcd-3 leads at first. */

import { act, type JSX } from 'react';
import { createRoot } from 'react-dom/client';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { english } from '#i18n/en/page.ts';
import { englishWhy } from '#i18n/en/why.ts';
import { markName } from '#i18n/member-status.ts';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { USUAL_DETAILS } from '#web/features/cluster/drawing/cluster-data.ts';
import { clusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { KillButtons } from '#web/features/cluster/KillButtons.tsx';
import { RingTable } from '#web/features/cluster/RingTable.tsx';
import { partitionGroups } from '#web/features/menus/cluster-view-menu.ts';
import { useSilentWord } from '#web/features/data/parts/use-silent-word.ts';
import { formatShiviz } from '#web/features/share/drawing/shiviz-text.ts';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import { testPlayground, update } from '#web/store/testing/test-playground.ts';

const SECOND = 1_000_000;
const AT_LEADER = 'etcdctl --endpoints=127.0.0.1:2579';

async function after(line: string): Promise<Page> {
  const page = await new Page(new FakeStorage()).boot();
  onTestFinished(() => page.tab.close());
  await page.run('play new --nodes 3 --seed 7');
  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  await page.run(`play run 8s; ${line}`, 60 * SECOND);
  return page;
}

async function afterRemoval(line: string): Promise<Page> {
  const page = await after(line);
  await page.run(`${AT_LEADER} member remove ${page.frame.members[0]?.id}; play run 3s`);
  return page;
}

function render({ frame }: Page, element: JSX.Element): HTMLElement {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  const playground = testPlayground();
  playground.actions.receive(update({ frame }));
  const ticker = {
    subscribe: () => () => undefined,
    now: () => 0,
    still: () => true,
    beforePaint: () => () => undefined,
    isBusy: () => false,
    stagger: (run: () => void) => run(),
  };
  const place = document.createElement('div');
  const root = createRoot(place);
  act(() =>
    root.render(<PlaygroundContext value={{ playground, ticker }}>{element}</PlaygroundContext>),
  );
  onTestFinished(() => {
    act(() => root.unmount());
    vi.unstubAllGlobals();
  });
  return place;
}

const SilentWord = (): JSX.Element => <>{useSilentWord('etcd-1')}</>;

describe.each([
  ['while running', 'true', 'removed'],
  // It did go down first.
  ['while down', 'play kill etcd-1', 'down'],
])('a member that is removed %s', (_, line, exit) => {
  it(`has its exit marked and exported as "${exit}"`, async () => {
    const page = await afterRemoval(line);
    const marks = (page.timeline ?? []).filter((item) => item.type === 'mark');
    const exits = marks.filter(({ kind }) => kind === 'crash');
    expect(exits.map((mark) => markName(mark, english))).toEqual([exit]);
    const history = await page.controller.history({
      from: 0,
      to: page.frame.now,
      heartbeats: false,
    });
    expect(formatShiviz(history, english).match(/(?<= s )(?:removed|down|crashed)$/gm)).toEqual([
      exit,
    ]);
    expect(formatShiviz(history, chinese).includes('已移除')).toBe(exit === 'removed');
  });

  it('is explained by its removal, without a restart as the remedy', async () => {
    const page = await afterRemoval(line);
    const { question, reasons } = await page.controller.why({ type: 'member', name: 'etcd-1' });
    expect(englishWhy.question(question)).toBe('Why did etcd-1 leave the cluster?');
    expect(reasons.map(({ fact }) => fact)).toContainEqual({ type: 'removed', member: 'etcd-1' });
    expect(reasons.map(({ fact }) => fact.type)).not.toContain('restart-helps');
  });

  it('is given as the reason that a request to it fails', async () => {
    const page = await afterRemoval(line);
    await page.run('etcdctl --endpoints=127.0.0.1:2379 get k', 60 * SECOND);
    expect(page.feed.findLast(({ fact }) => fact.type === 'request-failed')?.fact).toMatchObject({
      reason: { type: 'down', member: 'etcd-1', cause: 'removed' },
    });
  });

  it('is not down in the Data tab or on the cards', async () => {
    const page = await afterRemoval(line);
    expect(render(page, <SilentWord />).textContent).toBe('removed');
    const [backups, quota] = await page.controller.objects([
      { type: 'backups', argument: '' },
      { type: 'quota', argument: '' },
    ]);
    expect(backups).toMatchObject({ copies: [{ name: 'etcd-1', content: 'removed' }, {}, {}] });
    expect(quota).toMatchObject({ databases: [{ member: 'etcd-2' }, { member: 'etcd-3' }] });
  });
});

it('explains the exit of a removed member by its removal', async () => {
  const page = await afterRemoval('true');
  const { id = 0, at = 0 } = page.feed.find(({ fact }) => fact.type === 'stopped') ?? {};
  const { reasons } = await page.controller.why({ type: 'event', id, at });
  expect(reasons.map(({ fact }) => fact)).toEqual([{ type: 'removed', member: 'etcd-1' }]);
});

it('does not call the refusal of a removed member a forwarded proposal', async () => {
  const page = await after('true');
  const from = page.frame.now;
  const { id } = page.frame.members[0] ?? {};
  await page.run(`play isolate etcd-1; ${AT_LEADER} member remove ${id}; play heal; play run 5s`);
  const { flights } = await page.controller.history({
    from,
    to: page.frame.now,
    heartbeats: false,
  });
  const names = flights.filter(({ to }) => to === 'etcd-1').map(({ kind }) => english.kinds[kind]);
  expect(names).toContain('non-Raft message');
  expect(names).not.toContain('forwarded proposal');
});

it('names the Start button of an added member like its label', async () => {
  const page = await after(`${AT_LEADER} member add etcd-4 --peer-urls=http://127.0.0.1:2680`);
  const size = { width: 900, height: 600 };
  const scene = clusterViewScene(
    { ...page.frame, clients: [] },
    { ...size, messages: english, details: [...USUAL_DETAILS, 'buttons'] },
  );
  const buttons = [...render(page, <KillButtons scene={scene} />).querySelectorAll('button')];
  expect(buttons.map((each) => each.getAttribute('aria-label'))).toContain('Start new member');
});

const tableRows = (page: Page): readonly (readonly string[])[] =>
  [...render(page, <RingTable />).querySelectorAll('table:first-child tbody tr')].map((row) =>
    [...row.children].map(({ textContent }) => textContent),
  );

describe('a member that was added and has not started', () => {
  const ADD = `${AT_LEADER} member add etcd-4 --peer-urls=http://127.0.0.1:2680`;
  const menuTexts = ({ frame }: Page): readonly string[] =>
    partitionGroups(frame, english)[0]?.map(({ text }) => text) ?? [];

  it('counts as a voter in the partition menu, and has a row in the table', async () => {
    const page = await after(`${ADD}; play run 1s`);
    expect(menuTexts(page)).toEqual([
      'Isolate the leader (leaves no quorum)',
      'Isolate a follower (leaves no quorum)',
      'Split into groups of 1 and 2 (leaves no quorum)',
    ]);
    expect(tableRows(page)[3]?.slice(0, 2)).toEqual(['new member', english.stage.notStarted]);
    // A restart would not keep a majority either.
    await page.run('play kill etcd-1');
    expect(menuTexts(page).join()).not.toContain('Restart');
  });

  it('needs no vote as a learner', async () => {
    const page = await after(`${ADD} --learner; play run 1s`);
    expect(menuTexts(page).join()).not.toContain('no quorum');
    expect(tableRows(page)).toHaveLength(4);
  });
});
