/**
 * Pages that a user reaches by clicking. The run stays paused and advances only in steps. Each
 * action is awaited before the next step, so it always happens at the same virtual time.
 */
import { expect, FULL_MOTION, type Playground } from '../support/playground.ts';
import { CALM, openState, PARTITIONED } from './cluster-states.ts';
import { test } from './fixtures.ts';

test.use(FULL_MOTION);

type StepSize = 'message' | 'state' | 'term';

async function step(playground: Playground, size?: StepSize): Promise<void> {
  const { page } = playground;
  if (size !== undefined) await playground.setStepSize(size);
  const before = await playground.seconds();
  await page
    .getByRole('region', { name: 'Time' })
    .getByRole('button', { name: 'Step', exact: true })
    .click();
  await expect
    .poll(async () => playground.seconds(), { intervals: [10, 20, 50] })
    .toBeGreaterThan(before);
}

async function stepUntil(playground: Playground, size: StepSize, headline: RegExp): Promise<void> {
  for (let taken = 0; taken < 200; taken++) {
    if (headline.test((await playground.headline.getAttribute('aria-label')) ?? '')) return;
    await step(playground, taken === 0 ? size : undefined);
  }
  throw new Error(`The headline does not match ${String(headline)} after 200 steps.`);
}

async function electFirstLeader(playground: Playground): Promise<string> {
  const { page } = playground;
  await openState(page, { ...CALM, seed: 1, seconds: 2, commands: [] }, {});
  // At this speed, the new cluster would take minutes to send its first message.
  await playground.setSpeed('1/1000×');
  await page.getByRole('button', { name: 'New cluster' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('3 members').check();
  await dialog.getByLabel('Seed').fill('7');
  await dialog.getByRole('button', { name: 'Start' }).click();
  await expect(playground.runLine).toHaveText(/3 members · seed 7/);
  await playground.pause();
  await stepUntil(playground, 'message', /is leader in term 2\. Commit index/);
  return (await playground.waitForLeader()).leader;
}

async function electSuccessor(playground: Playground): Promise<void> {
  await step(playground, 'term');
  await stepUntil(playground, 'message', /is leader in term 3\. Commit index/);
}

test('draws the first leader', async ({ playground, expectVisuals }) => {
  await electFirstLeader(playground);
  await expectVisuals('first-leader', ['cluster']);
});

test('draws a write in flight and its uncommitted entry', async ({
  playground,
  page,
  expectVisuals,
}) => {
  await electFirstLeader(playground);
  await stepUntil(playground, 'message', /Commit index: 8/);
  await playground.request('put', 'foo', { value: 'bar', through: 'etcd-1' });
  await expect(page.locator('.cluster-view-drawing')).toContainText('put foo bar');
  await playground.openPanel('Log');
  for (let taken = 0; taken < 4; taken++) await step(playground);
  await expectVisuals('write-in-flight', ['cluster', 'log', 'request']);
});

test('draws a killed leader and its successor in the dark theme', async ({
  playground,
  page,
  expectVisuals,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  const leader = await electFirstLeader(playground);
  await playground.clickMemberAction(leader, 'Kill');
  await expect(page.locator('.life-dead')).toBeVisible();
  await playground.openPanel('Details');
  await playground.openPanel('Terminal');
  // The terminal takes the focus when it has loaded.
  await expect(page.getByRole('textbox', { name: 'Command line' })).toBeFocused();
  await electSuccessor(playground);
  await expectVisuals('successor-dark', ['cluster', 'terminal']);
});

test('draws a network partition on a phone', async ({ playground, page, expectVisuals }) => {
  const leader = await electFirstLeader(playground);
  await page.getByRole('button', { name: 'Partition the network' }).click();
  await page.getByRole('menuitem', { name: 'Draw a line or choose members' }).click();
  await playground.member(leader).locator('.disc').click();
  await page.getByRole('button', { name: 'Split here' }).click();
  await expect(playground.headline).toHaveAccessibleName(/quorum|partitioned/);
  await electSuccessor(playground);
  await page.setViewportSize({ width: 390, height: 844 });
  await expectVisuals('partition-phone', ['cluster', 'timeline']);
});

test.describe('on a small phone', () => {
  test.use({ viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true });

  for (const [name, state] of [
    ['client-phone', CALM],
    ['client-partition-phone', PARTITIONED],
  ] as const)
    test(`draws the request form below the cluster as ${name}`, async ({ page, expectVisuals }) => {
      await openState(page, state, {});
      // A tap's highlight fades outside the page, so a screenshot cannot wait for it.
      await page.getByRole('button', { name: 'Client', exact: true }).click();
      await expectVisuals(name, ['request']);
    });
});

test.describe('in a tall window', () => {
  test.use({ viewport: { width: 1280, height: 1300 } });

  test('draws the event list', async ({ page, expectVisuals }) => {
    await openState(page, CALM, { panels: 'why' });
    await expect(page.locator('.event').nth(3)).toBeInViewport();
    await expectVisuals('events', ['why']);
  });

  test('draws the details of the leader', async ({ playground, page, expectVisuals }) => {
    await openState(page, CALM, { panels: 'member' });
    await page
      .getByRole('tabpanel', { name: 'Member' })
      .getByRole('button', { name: (await playground.waitForLeader()).leader })
      .click();
    await expectVisuals('member', ['member']);
  });

  test('draws the keys, and the output of a read in the terminal', async ({
    playground,
    page,
    expectVisuals,
  }) => {
    await openState(page, CALM, { panels: 'data.terminal' });
    await playground.type('etcdctl get a c');
    await expect(page.locator('.cluster-view-drawing')).toContainText('get a');
    await step(playground, 'state');
    await expect(playground.output).toContainText(/a\s*v\s*b\s*v/);
    await expectVisuals('data', ['data', 'terminal']);
  });
});
