import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { expect, test, type Playground } from '../support/playground.ts';
import { pausedLink } from '../support/paused-link.ts';

/**
 * Tests for pointer and keyboard interaction with the cluster, with elements located as a user
 * would find them.
 */

interface Spot {
  readonly x: number;
  readonly y: number;
}

async function middleOf(playground: Playground, name: string): Promise<Spot> {
  const box = await playground.member(name).locator('.disc').boundingBox();
  if (box === null) throw new Error(`${name} is not on the stage`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/**
 * Returns an uncovered point on the link between two members. Pauses first so that nothing moves
 * over it.
 */
async function spotOnLink(playground: Playground, from: string, to: string): Promise<Spot> {
  await playground.pause();
  const [a, b] = [await middleOf(playground, from), await middleOf(playground, to)];
  for (const share of [0.4, 0.35, 0.45, 0.3, 0.5, 0.55, 0.6]) {
    const spot = between(a, b, share);
    const hit = await playground.page.evaluate(
      ({ x, y }) =>
        document.elementFromPoint(x, y)?.closest('[data-hit]')?.getAttribute('data-hit'),
      spot,
    );
    if (hit === 'link') return spot;
  }
  throw new Error(`something lies over the whole link between ${from} and ${to}`);
}

async function draw(playground: Playground, points: readonly Spot[]): Promise<void> {
  const { mouse } = playground.page;
  const [first, ...rest] = points;
  if (first === undefined) return;
  await mouse.move(first.x, first.y);
  await mouse.down();
  for (const { x, y } of rest) await mouse.move(x, y, { steps: 5 });
  await mouse.up();
}

const between = (a: Spot, b: Spot, share: number): Spot => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

test.describe('network fault gestures', () => {
  test('drawing a line through the ring creates a partition', async ({ playground }) => {
    await playground.open();
    const [top, right, left] = [
      await middleOf(playground, 'etcd-1'),
      await middleOf(playground, 'etcd-2'),
      await middleOf(playground, 'etcd-3'),
    ];
    const y = (top.y + right.y) / 2;
    await draw(playground, [
      { x: left.x - 60, y },
      { x: right.x + 60, y: y + 6 },
    ]);
    await expect(playground.lastLine).toHaveText('play partition etcd-1 / etcd-2,etcd-3');
    await expect(
      playground.page.locator('.cut').getByText('Minority · 1 of 3 · cannot commit'),
    ).toBeVisible();
  });

  test('circling a member isolates it', async ({ playground }) => {
    await playground.open();
    const { x, y } = await middleOf(playground, 'etcd-2');
    // Start above the member, because its label is on the right.
    const ring = Array.from({ length: 13 }, (_, at) => ({
      x: x + 85 * Math.sin((at / 12) * 6.28),
      y: y - 85 * Math.cos((at / 12) * 6.28),
    }));
    await draw(playground, ring);
    await expect(playground.lastLine).toHaveText('play partition etcd-2 / etcd-1,etcd-3');
  });

  test("a link's menu cuts it in one direction", async ({ playground, page }) => {
    await playground.open();
    const { x, y } = await spotOnLink(playground, 'etcd-1', 'etcd-2');
    await page.mouse.click(x, y);
    await page.getByRole('menuitem', { name: 'Cut etcd-1 → etcd-2' }).click();
    await expect(playground.lastLine).toHaveText('play link etcd-1 > etcd-2 --cut');
  });

  test('dragging a link sideways adds latency', async ({ playground }) => {
    await playground.open();
    const at = await spotOnLink(playground, 'etcd-3', 'etcd-2');
    await draw(playground, [at, { x: at.x, y: at.y - 40 }]);
    await expect(playground.lastLine).toHaveText('play link etcd-2 <> etcd-3 --latency 53ms');
  });
});

test.describe('menus and commands', () => {
  test("a member's button kills and restarts it, and keeps the focus", async ({
    playground,
    page,
  }) => {
    await playground.openCluster(7);
    const member = playground.member('etcd-2');
    await expect(member).toContainText('log 8 · commit 8');
    await page.getByRole('button', { name: 'Kill etcd-2' }).press('Enter');
    await expect(page.getByRole('button', { name: 'Restart etcd-2' })).toBeFocused();
    await expect(member).toContainText(/^term\d+etcd-2downlog 8 · commit 8$/);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: 'Kill etcd-2' })).toBeFocused();
    await expect(member).toHaveAccessibleName(/up$/);
  });

  test("a member's menu works by keyboard, previews the command and restores focus on close", async ({
    playground,
    page,
  }) => {
    await playground.open();
    await playground.member('etcd-2').focus();
    await page.keyboard.press('Shift+F10');
    const menu = page.getByRole('menu', { name: 'etcd-2' });
    await expect(menu.getByRole('menuitem').first()).toBeFocused();
    await expect(page.getByText('$ play kill etcd-2')).toBeVisible();
    await page.keyboard.press('d');
    await expect(menu.getByRole('menuitem', { name: 'Disk…' })).toBeFocused();
    await page.keyboard.press('ArrowRight');
    await expect(page.getByRole('menu', { name: 'Disk of etcd-2' })).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(playground.lastLine).toHaveText('play disk etcd-2 --latency 20ms');
    await expect(playground.member('etcd-2')).toHaveAccessibleName(/disk 20 ms/);
    await playground.member('etcd-2').focus();
    await page.keyboard.press('Shift+F10');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('menu')).toBeHidden();
    await expect(playground.member('etcd-2')).toBeFocused();
  });

  test('the command palette runs a fault preset and a typed command', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const { leader } = await playground.waitForLeader();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: 'Commands' }).fill('isolate the leader');
    await expect(page.getByRole('listbox').getByRole('option', { selected: true })).toContainText(
      'Isolate the leader',
    );
    await page.keyboard.press('Enter');
    await expect(playground.lastLine).toHaveText(`play isolate ${leader}`);
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: 'Commands' }).fill('play heal');
    await page.keyboard.press('Enter');
    await expect(playground.lastLine).toHaveText('play heal');
  });

  test('the command palette presses the fault buttons @ci', async ({ playground, page }) => {
    const run = async (query: string) => {
      await page.keyboard.press('Control+k');
      await expect(page.getByRole('combobox', { name: 'Commands' })).toBeFocused();
      await page.keyboard.type(`${query}\n`);
    };
    await playground.open();
    const { leader } = await playground.waitForLeader();
    await run('kill the leader');
    await expect(playground.lastLine).toHaveText(`play kill ${leader}`);
    await run('more faults');
    await expect(page.getByRole('menuitem', { name: 'Flaky network' })).toBeVisible();
    await expect(page.locator('[role="menu"] :focus')).toBeVisible();
  });

  test('the More faults menu applies a fault preset', async ({ playground, page }) => {
    await playground.open();
    await page.getByRole('button', { name: 'More faults' }).click();
    await page.getByRole('menuitem', { name: 'Flaky network' }).click();
    await expect(playground.lastLine).toHaveText(
      'play link all <> all --loss 10% --latency 5ms..60ms',
    );
    await expect(page.getByText('all links: 5–60 ms, loss 10%')).toBeVisible();
  });

  test('Ctrl-Z undoes the last action and keeps the original branch @ci', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const { leader } = await playground.waitForLeader();
    await playground.clickMemberAction(leader, 'Kill');
    await expect(playground.member(leader)).toHaveAccessibleName(/down/);
    await page.keyboard.press('Control+z');
    await expect(playground.member(leader)).toHaveAccessibleName(/up$/);
    await expect(page.getByText(`Undone: play kill ${leader}.`)).toBeVisible();
    await page.getByRole('button', { name: 'Go to branch 1' }).first().click();
    await expect(playground.member(leader)).toHaveAccessibleName(/down/);
  });
});

test.describe('time controls', () => {
  test('a bookmark can be added, visited and renamed, and survives a reload @ci', async ({
    playground,
    page,
  }) => {
    await playground.open();
    await playground.pause();
    const at = await playground.seconds();
    await playground.bookmark();
    await expect(
      page.getByRole('button', { name: 'Bookmark 1: go to this bookmark' }),
    ).toBeVisible();
    await playground.resume();
    await expect.poll(() => playground.seconds()).toBeGreaterThan(at + 0.3);
    await page.getByRole('button', { name: 'Bookmark 1: go to this bookmark' }).click();
    await expect.poll(() => playground.seconds()).toBeCloseTo(at, 2);
    await page.getByRole('button', { name: /1 bookmark/ }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('list', { name: 'Bookmarks' }).getByLabel('Caption').fill('calm');
    await page.keyboard.press('Tab');
    await expect(dialog.getByRole('button', { name: 'Go to calm' })).toBeVisible();
    await page.keyboard.press('Escape');
    await page.reload();
    await expect(page.getByRole('button', { name: 'calm: go to this bookmark' })).toBeVisible();
  });

  test('stepping forward and backward by one state change visits the same states', async ({
    playground,
    page,
  }) => {
    // Seed 7, just before its first election.
    await page.goto(`./#${pausedLink(newRunSpec(7, defaultRunOptions()), 500_000, {})}`);
    await expect.poll(() => playground.seconds(), { timeout: 60_000 }).toBe(0.5);
    await playground.setStepSize('state');

    // Role and term of each member after each step. Exactly one member changes at a time.
    const states = [
      ['follower, term 1', 'follower, term 1', 'pre-candidate, term 1'],
      ['follower, term 1', 'follower, term 1', 'candidate, term 2'],
      ['follower, term 2', 'follower, term 1', 'candidate, term 2'],
      ['follower, term 2', 'follower, term 2', 'candidate, term 2'],
      ['follower, term 2', 'follower, term 2', 'leader, term 2'],
    ];
    const expectState = async (state: readonly string[]): Promise<void> => {
      for (const [i, text] of state.entries())
        await expect(playground.member(`etcd-${i + 1}`)).toHaveAccessibleName(
          `etcd-${i + 1}, ${text}, up`,
        );
    };
    const visited: { readonly state: readonly string[]; readonly seconds: number }[] = [];
    for (const state of states) {
      const before = await playground.seconds();
      await page.keyboard.press('.');
      await expectState(state);
      await expect.poll(() => playground.seconds()).toBeGreaterThan(before);
      visited.push({ state, seconds: await playground.seconds() });
    }
    for (const { state, seconds } of visited.slice(0, -1).toReversed()) {
      await page.keyboard.press(',');
      await expectState(state);
      await expect.poll(() => playground.seconds()).toBe(seconds);
    }
  });

  test('a breakpoint pauses the run when its condition becomes true', async ({
    playground,
    page,
  }) => {
    await playground.open();
    await playground.toggleTimeMenu();
    await page.getByRole('button', { name: 'Breakpoints' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox', { name: 'Condition' }).fill('leader(');
    await dialog.getByRole('button', { name: 'Add' }).click();
    await expect(dialog.getByRole('alert')).toBeVisible();
    await dialog.getByRole('button', { name: 'not leader' }).click();
    await expect(dialog.getByRole('list', { name: 'Breakpoints' })).toContainText('not leader');
    await page.keyboard.press('Escape');
    const { leader } = await playground.waitForLeader();
    await playground.clickMemberAction(leader, 'Kill');
    await expect(page.getByText(/^Stopped at .*: not leader$/)).toBeVisible();
    await expect(
      page.getByRole('region', { name: 'Time' }).getByRole('button', { name: 'Run', exact: true }),
    ).toBeVisible();
  });
});

test.describe('history', () => {
  test('the space-time diagram supports search, zoom, panning and message selection', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const answer = await playground.request('put', 'needle', { value: '1' });
    await expect(answer).toContainText('OK');
    await playground.pause();
    await page.keyboard.press('v');
    const diagram = page.getByRole('region', { name: /^Space-time diagram/ });
    await expect(diagram.locator('.flight').first()).toBeAttached();
    const plain = await diagram.locator('.flight:not(.flight-other)').count();
    await page.getByRole('searchbox', { name: 'Key or text' }).fill('needle');
    await expect
      .poll(() => diagram.locator('.flight:not(.flight-other)').count())
      .toBeLessThan(plain);
    await expect(diagram.locator('.flight:not(.flight-other)').first()).toBeAttached();
    await page.getByRole('searchbox', { name: 'Key or text' }).fill('');
    await page.getByLabel('Messages shown').selectOption({ label: 'clients' });
    await expect.poll(() => diagram.locator('.flight-append:not(.flight-other)').count()).toBe(0);

    // Select before zooming in, which may leave only the idle time between the put and the pause in
    // view. Lines overlap, so click one that is on top at its midpoint.
    await playground.drawn();
    const target = await diagram.evaluate((root) =>
      [...root.querySelectorAll('.flight-hit')]
        .flatMap((line) => {
          const box = line.getBoundingClientRect();
          const [x, y] = [Math.round(box.x + box.width / 2), Math.round(box.y + box.height / 2)];
          const id = document
            .elementFromPoint(x, y)
            ?.closest('[data-flight]')
            ?.getAttribute('data-flight');
          return typeof id === 'string' ? [{ x, y, id }] : [];
        })
        .at(0),
    );
    if (target === undefined) throw new Error('no message in the diagram can be clicked');
    await page.mouse.click(target.x, target.y);
    await page.mouse.move(0, 0);
    await expect(diagram.locator('.flight-selected')).toHaveAttribute('data-flight', target.id);

    const label = (): Promise<string | null> => diagram.getByRole('img').getAttribute('aria-label');
    // A short run fits in the initial view, so zoom in before panning.
    const whole = await label();
    await diagram.focus();
    for (let n = 0; n < 3; n++) await page.keyboard.press('+');
    await expect.poll(label).not.toBe(whole);
    const first = await label();
    await page.keyboard.press('ArrowLeft');
    await expect.poll(label).not.toBe(first);
    await page.getByRole('button', { name: 'Follow', exact: true }).click();
    await expect.poll(label).toBe(first);
    await page.mouse.move(700, 400);
    await page.mouse.wheel(0, -400);
    await expect.poll(label).not.toBe(first);
  });

  test('scrolling a long log loads older entries that are not in the frame', async ({
    playground,
    page,
  }) => {
    await playground.open();
    await playground.openPanel('Log');
    await playground.setSpeed('as fast as possible');
    await playground.type('for i in $(seq 1 120); do etcdctl put key-$i v; done');
    await expect(page.getByRole('button', { name: 'Interrupt', exact: true })).toBeHidden({
      timeout: 40_000,
    });
    await playground.pause();
    const log = page.getByRole('region', { name: 'Log, scrolls horizontally' });
    await expect(log.getByRole('cell', { name: /key-120=v/ }).first()).toBeVisible();
    await expect(log.getByRole('cell', { name: /key-2=v/ })).toHaveCount(0);
    await log.evaluate((element) => {
      element.scrollLeft = 0;
    });
    const old = log.getByRole('cell', { name: /key-2=v, committed, applied/ });
    await expect(old.first()).toBeVisible();
    await old.first().click();
    await expect(log.locator('.cell-selected')).toHaveCount(1);
    expect(await log.getByRole('cell').count()).toBeLessThan(120);
  });
});

test.describe('accessible alternatives', () => {
  test("the table view offers the ring's actions, and events are announced", async ({
    playground,
    page,
  }) => {
    await playground.open();
    // Pause so that newer events do not displace the expected announcement.
    await playground.pause();
    await page.keyboard.press('a');
    const table = page.getByRole('region', { name: 'Cluster table' });
    const row = table.getByRole('table', { name: 'Members' }).getByRole('row', { name: /etcd-2/ });
    await expect(row).toContainText(/leader|follower/);
    await table.getByRole('button', { name: 'Actions: etcd-2' }).click();
    await page.getByRole('menuitem', { name: 'Freeze' }).click();
    await expect(playground.lastLine).toHaveText('play freeze etcd-2');
    await expect(row).toContainText('frozen');
    await expect(page.getByRole('log', { name: 'Cluster announcements' })).toContainText('etcd-2');
  });

  test('panels can be resized by keyboard and keep their size after a reload', async ({
    playground,
    page,
  }) => {
    await playground.open();
    await playground.openPanel('Details');
    const splitter = page.getByRole('separator', { name: 'Side panel width' });
    const rail = page.getByRole('region', { name: 'Details' });
    const before = (await rail.boundingBox())?.width ?? 0;
    await splitter.focus();
    for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowLeft');
    await expect
      .poll(async () => (await rail.boundingBox())?.width ?? 0)
      .toBeGreaterThan(before + 50);
    const announcedWidth = async (): Promise<number> =>
      Number(await splitter.getAttribute('aria-valuenow'));
    await expect.poll(announcedWidth).toBeCloseTo((await rail.boundingBox())?.width ?? 0, -1);
    await page.reload();
    await playground.waitForLeader();
    await expect
      .poll(async () => (await rail.boundingBox())?.width ?? 0)
      .toBeGreaterThan(before + 50);
    await splitter.focus();
    await page.keyboard.press('Home');
    await expect.poll(announcedWidth).toBe(300);
    await page.keyboard.press('Enter');
    await expect.poll(async () => (await rail.boundingBox())?.width).toBe(before);
  });
});
