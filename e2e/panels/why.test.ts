import type { Locator, Page } from '@playwright/test';
import { axeViolations } from '../support/accessibility.ts';
import { expect, test, type Playground } from '../support/playground.ts';

/** Tests for the explanation panels, with elements located as a user would find them. */

const why = (playground: Playground): Locator =>
  playground.page.getByRole('region', { name: 'Why', exact: true });
const tab = (playground: Playground, name: string): Locator =>
  playground.page.getByRole('tab', { name, exact: true });
const feed = (playground: Playground): Locator =>
  playground.page.getByRole('list', { name: 'Events' });

const askWhyLeader = (playground: Playground): Promise<void> =>
  playground.page.getByRole('button', { name: /^Why is etcd-\d the leader\?$/ }).click();

/** Opens a cluster with a fixed seed, waits for a leader and opens the side panel. */
async function startCluster(
  playground: Playground,
  nodes: number,
): Promise<{ readonly leader: string; readonly term: number }> {
  await playground.openCluster(7, { nodes });
  const found = await playground.waitForLeader({ after: 1 });
  await playground.openPanel('Details');
  return found;
}

/**
 * Waits until the member serves requests. A member partitioned before it is ready never accepts
 * any.
 */
async function waitUntilServing(playground: Playground, member: string): Promise<void> {
  await playground.setSpeed('1×');
  await expect(await playground.request('get', 'nothing', { through: member })).toContainText(
    'No such key',
  );
}

/** Sends a request from the terminal, selects it, and returns the table of its stages. */
async function openRequestStages(playground: Playground, line: string): Promise<Locator> {
  const { page } = playground;
  await playground.type(`etcdctl ${line}`);
  await askWhyLeader(playground);
  await page.getByText('Request lifecycle').click();
  const choice = page.getByLabel('Request to inspect');
  const option = choice.locator('option', { hasText: line });
  await expect(option).toHaveCount(1);
  // Select by value, because the option's text changes as the request progresses.
  await choice.selectOption((await option.getAttribute('value')) ?? '');
  return page.getByRole('table', { name: 'Request lifecycle' });
}

/** Returns the center of an uncovered in-flight MsgApp, or undefined if there is none. */
const findVisibleAppend = async (
  page: Page,
): Promise<{ readonly x: number; readonly y: number } | undefined> =>
  page.evaluate(() => {
    for (const message of document.querySelectorAll('[data-hit="message"]')) {
      const box = message.querySelector('.msg-append, .entry-term')?.getBoundingClientRect();
      if (box === undefined) continue;
      const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
      if (message.contains(document.elementFromPoint(x, y))) return { x, y };
    }
    return undefined;
  });

test.describe('the Events tab', () => {
  test('lists the election, and explains the leader on request, citing the paper', async ({
    playground,
    page,
  }) => {
    const { leader } = await startCluster(playground, 3);
    await expect(feed(playground).getByRole('listitem').first()).toContainText(
      `${leader} won the election for term 2`,
    );
    await expect(why(playground)).toBeHidden();
    expect(await axeViolations(page)).toEqual([]);
    await askWhyLeader(playground);
    await expect(why(playground).getByRole('heading')).toHaveText(
      `Why is ${leader} the leader in term 2?`,
    );
    await expect(why(playground)).toContainText(
      /The cluster was new.*ran out first.*from itself and etcd-\d; quorum is 2\./,
    );
    await expect(why(playground)).toContainText('Raft §5.2');
    await expect(feed(playground)).toBeHidden();
    await expect(page.getByRole('button', { name: 'Back to events' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(why(playground)).toBeHidden();
    await expect(feed(playground)).toBeFocused();
  });

  test('explains a request stuck in a partition: missing acknowledgments and when the leader steps down', async ({
    playground,
    page,
  }) => {
    const { leader } = await startCluster(playground, 5);
    await waitUntilServing(playground, leader);
    // Run slowly enough that the leader lasts about a minute of real time. It steps down after an
    // election timeout without a quorum.
    await playground.setSpeed('1/50×');
    await playground.type(`play isolate ${leader}`);
    await playground.request('put', 'foo', { value: 'lost', through: leader });
    await askWhyLeader(playground);
    await page.getByText('Request lifecycle').click();
    const choice = page.getByLabel('Request to inspect');
    await expect(choice.locator('option', { hasText: 'put foo lost' })).toHaveCount(1);
    await choice.selectOption({ index: 1 });
    await expect(why(playground).getByRole('heading')).toHaveText('Why is put foo lost hanging?');
    await expect(why(playground)).toContainText(
      /etcd-1, etcd-2, etcd-4 and etcd-5 have not acknowledged entry \d+: the links to the leader are cut\./,
    );
    await playground.pause();
    await expect(why(playground)).toContainText('1 of 5; quorum is 3.');
    await expect(why(playground)).toContainText(`${leader} will step down at a quorum check in`);
  });

  test('explains why an entry is uncommitted when its cell is clicked', async ({
    playground,
    page,
  }) => {
    const { leader } = await startCluster(playground, 5);
    await waitUntilServing(playground, leader);
    await playground.setSpeed('1/50×');
    await playground.type(`play isolate ${leader}`);
    await playground.request('put', 'foo', { value: 'lost', through: leader });
    await playground.openPanel('Log');
    const cell = page
      .getByRole('table', { name: 'Raft log' })
      .getByRole('row', { name: leader })
      .getByRole('cell')
      .last();
    await expect(cell).toHaveAccessibleName(/foo=lost/);
    await playground.pause();
    await cell.click();
    await expect(why(playground).getByRole('heading')).toHaveText(
      new RegExp(`^Why is entry \\d+ of term \\d+ on ${leader} not committed\\?$`),
    );
    await expect(why(playground)).toContainText('1 of 5; quorum is 3.');
  });

  test('jumps to the time of a clicked reason', async ({ playground, page }) => {
    await startCluster(playground, 3);
    await askWhyLeader(playground);
    await why(playground)
      .getByRole('button', { name: /votes, from itself/ })
      .click();
    await expect(page.getByRole('button', { name: 'Return to present' })).toBeVisible();
    await expect.poll(() => playground.seconds()).toBeLessThan(2);
  });

  test('explains a vote request ignored because of recent contact with the leader', async ({
    playground,
    page,
  }) => {
    const { leader } = await startCluster(playground, 3);
    const other = ['etcd-1', 'etcd-2', 'etcd-3'].find((name) => name !== leader) ?? '';
    await playground.type(`play timeout ${other}`);
    await feed(playground)
      .getByRole('button', { name: new RegExp(`ignored ${other}’s pre-vote request`) })
      .first()
      .click();
    await expect(why(playground).getByRole('heading')).toHaveText(
      new RegExp(`^Why did etcd-\\d ignore ${other}’s pre-vote request\\?$`),
    );
    await expect(why(playground)).toContainText('less than an election timeout');
    await page.keyboard.press('Escape');
    await expect(why(playground)).toBeHidden();
  });
});

test('the event feed can be searched and filtered', async ({ playground, page }) => {
  const { leader } = await startCluster(playground, 3);
  await playground.type('etcdctl put needle 1');
  await page.getByRole('button', { name: 'Filter' }).click();
  await page.getByRole('searchbox', { name: 'Search' }).fill('needle');
  await expect(
    feed(playground).getByRole('listitem').filter({ hasText: 'needle' }).first(),
  ).toBeVisible();
  await expect(feed(playground).getByRole('listitem').filter({ hasNotText: 'needle' })).toHaveCount(
    0,
  );
  await page.getByRole('searchbox', { name: 'Search' }).fill('');
  await page.getByLabel('Event type').selectOption({ label: 'elections' });
  await expect(feed(playground)).toContainText(`${leader} became leader in term 2`);
  await expect(feed(playground)).not.toContainText('needle');
});

test.describe('request lifecycle', () => {
  test('traces a put from the client to every disk and back @ci', async ({ playground }) => {
    await startCluster(playground, 3);
    const table = await openRequestStages(playground, 'put a 1');
    for (const stage of [
      /request to/,
      /appends/,
      /fsyncs/,
      /acknowledges/,
      /commits/,
      /applies/,
      /^response/,
    ])
      await expect(table.getByRole('rowheader', { name: stage }).first()).toBeAttached();
  });

  test('navigates stages by keyboard, and selecting one rewinds to it without hiding the others', async ({
    playground,
    page,
  }) => {
    await startCluster(playground, 3);
    const table = await openRequestStages(playground, 'put a 1');
    await expect(table.getByRole('rowheader', { name: /^response/ })).toBeAttached();
    // Wait for the final stages so that the count is stable.
    await expect(table.getByRole('rowheader', { name: /applies$/ })).toHaveCount(3);
    await playground.pause();
    const stages = table.getByRole('rowheader').getByRole('button');
    const count = await stages.count();
    await page.getByLabel('Request to inspect').press('Tab');
    await expect(stages.first()).toBeFocused();
    await page.keyboard.press('ArrowDown');
    await expect(stages.nth(1)).toBeFocused();
    await expect(page.locator('.life-focused')).toHaveCount(1);
    await page.keyboard.press('End');
    await expect(stages.last()).toBeFocused();
    await page.keyboard.press('Home');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: 'Return to present' })).toBeVisible();
    await expect(stages).toHaveCount(count);
    await expect(stages.first()).toHaveAttribute('aria-pressed', 'true');
  });

  test("highlights a request's effects in the log and on the timeline", async ({
    playground,
    page,
  }) => {
    const { leader } = await startCluster(playground, 3);
    const table = await openRequestStages(playground, 'put a 1');
    await expect(table.getByRole('rowheader', { name: /acknowledges/ })).toHaveCount(2);
    await playground.openPanel('Log');
    await playground.pause();
    const lit = page.getByRole('table', { name: 'Raft log' }).locator('.cell-effect');
    await expect(lit).toHaveCount(3);
    await expect(lit.first()).toHaveAccessibleName(/a=1/);
    await expect(
      page.getByRole('region', { name: 'Time' }).locator('.timeline-effect').first(),
    ).toBeAttached();
    // With the leader's entry selected, the request is a cause and only the followers' entries are
    // effects.
    await page
      .getByRole('table', { name: 'Raft log' })
      .getByRole('row', { name: leader })
      .getByRole('cell', { name: /a=1/ })
      .click();
    await expect(lit).toHaveCount(2);
  });
});

test("a member's process log can be viewed and searched @ci", async ({ playground, page }) => {
  const { leader } = await startCluster(playground, 3);
  await tab(playground, 'Member').click();
  await page
    .getByRole('group', { name: 'Member', exact: true })
    .getByRole('button', { name: leader })
    .click();
  await page.getByText('Process log').click();
  await page.getByRole('searchbox', { name: 'Search the log' }).fill('became leader');
  await expect(page.getByRole('list', { name: 'Process log' })).toContainText(
    'became leader at term 2',
  );
  await page.getByText('State and queues').click();
  await expect(page.getByText(/\d+ of \d+ ticks of 100 ms/)).toBeVisible();
});

test('a violation caused by a broken rule is reported and links to its time', async ({
  playground,
  page,
}) => {
  await playground.open();
  await playground.openPanel('Details');
  await tab(playground, 'Safety').click();
  await expect(page.getByText(/^Every guarantee has held so far/)).toBeVisible();
  await playground.type('play new --nodes 3 --seed 7 --break commit-without-majority');
  await expect(page.getByText(/^3 members · seed 7 ·/)).toBeVisible();
  const { leader } = await playground.waitForLeader({ after: 1 });
  await waitUntilServing(playground, leader);
  // Use a single command line so that the leader cannot step down in between.
  const port = 2279 + 100 * Number(leader.replace('etcd-', ''));
  await playground.type(`play isolate ${leader}; etcdctl --endpoints 127.0.0.1:${port} put a lost`);
  await expect(page.getByText(/guarantees? (was|were) violated/)).toBeVisible({ timeout: 30_000 });
  await page
    .getByRole('button', { name: /^Go to / })
    .first()
    .click();
  await expect(page.getByRole('button', { name: 'Return to present' })).toBeVisible();
});

test('an in-flight message can be clicked and dropped', async ({ playground, page }) => {
  await startCluster(playground, 3);
  await playground.pause();
  await playground.type('etcdctl put a 1');
  // Step one message at a time until an uncovered one is in flight between members.
  await playground.setStepSize('message');
  let append = await findVisibleAppend(page);
  await expect(async () => {
    if (append === undefined) await page.getByRole('button', { name: 'Step', exact: true }).click();
    await playground.drawn();
    append = await findVisibleAppend(page);
    expect(append).toBeDefined();
  }).toPass({ timeout: 30_000 });
  await page.mouse.click(append?.x ?? 0, append?.y ?? 0);
  await expect(page.getByRole('region', { name: 'Selected message' })).toBeVisible();
  await page
    .getByRole('group', { name: 'Message actions' })
    .getByRole('button', { name: 'Drop' })
    .click();
  await expect(playground.lastLine).toHaveText(/^play message \d+ --drop$/);
});

test('the caption’s Why? explains a lost majority @ci', async ({ playground, page }) => {
  await startCluster(playground, 3);
  await playground.type('play kill etcd-2 etcd-3');
  const caption = page.locator('.what-happened');
  await expect(caption).toContainText('killed');
  await caption.getByRole('button', { name: 'Why?' }).click();
  await expect(why(playground).getByRole('heading')).toHaveText('Why is there no leader?');
  await expect(why(playground).locator('.reasons > li')).toContainText([
    '1 of 3 voters is left',
    'etcd-2 and etcd-3 were killed.',
  ]);
});
