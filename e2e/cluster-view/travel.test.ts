import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { expect, FULL_MOTION, test, type Playground } from '../support/playground.ts';
import { pausedLink } from '../support/paused-link.ts';

test.use(FULL_MOTION);

/** Drags the timeline to a fraction of its width. */
async function dragTo(playground: Playground, share: number): Promise<void> {
  const box = await playground.timeline.boundingBox();
  if (box === null) throw new Error('the timeline is not there');
  const y = box.y + box.height / 2;
  await playground.page.mouse.move(box.x + box.width * 0.9, y);
  await playground.page.mouse.down();
  await playground.page.mouse.move(box.x + box.width * share, y, { steps: 4 });
  await playground.page.mouse.up();
}

/** Tests for rewinding through the UI. */
test.describe('time travel', () => {
  test('rewinds when the timeline is dragged, then returns to the present', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const first = await playground.waitForLeader();
    await playground.clickMemberAction(first.leader, 'Kill');
    const second = await playground.waitForLeader({ after: first.term });
    await playground.pause();
    const head = await playground.seconds();
    await dragTo(playground, 0.02);
    await expect(page.getByText(/^In the past:/)).toBeVisible();
    await expect.poll(() => playground.seconds()).toBeLessThan(head);
    await expect(playground.member(first.leader)).toHaveAccessibleName(/up$/);
    await page.getByRole('button', { name: 'Return to present' }).click();
    await expect(page.getByText(/^In the past:/)).toBeHidden();
    await expect(playground.headline).toContainText(
      `${second.leader} is leader in term ${String(second.term)}`,
    );
    await expect.poll(() => playground.seconds()).toBe(head);
  });

  test('steps backward and forward by keyboard', async ({ playground, page }) => {
    await playground.open();
    await expect.poll(() => playground.seconds()).toBeGreaterThan(2);
    await playground.pause();
    const head = await playground.seconds();
    await playground.timeline.focus();
    await page.keyboard.press('Home');
    await expect.poll(() => playground.seconds()).toBe(0);
    await page.keyboard.press('PageUp');
    await expect.poll(() => playground.seconds()).toBe(1);
    await playground.stepUntilEarlier(() => page.keyboard.press('ArrowLeft'));
    await page.keyboard.press('End');
    await expect.poll(() => playground.seconds()).toBe(head);
    await playground.stepUntilEarlier(() =>
      page.getByRole('button', { name: 'Step back' }).click(),
    );
  });

  test('starts a new branch on an action in the past and keeps the original across a reload', async ({
    playground,
    page,
  }) => {
    await playground.open();
    await playground.type('etcdctl put foo one');
    await expect(playground.output).toContainText('OK');
    await expect.poll(() => playground.seconds()).toBeGreaterThan(2);
    await playground.pause();
    await playground.timeline.focus();
    await page.keyboard.press('Home');
    await expect.poll(() => playground.seconds()).toBe(0);
    await expect(page.getByText(/^In the past:/)).toBeVisible();
    await playground.type('etcdctl put foo two');
    await playground.resume();
    await expect(page.getByRole('status').filter({ hasText: 'kept as branch 1' })).toBeVisible();
    await playground.type('etcdctl get foo --print-value-only');
    await expect(playground.output).toContainText(/print-value-only\s*two/);
    await page.reload();
    await playground.waitForLeader();
    await page.getByRole('button', { name: '2 branches' }).click();
    const dialog = page.getByRole('dialog', { name: 'Branches' });
    await expect(dialog).toContainText('current');
    await dialog.getByRole('button', { name: 'Switch: Branch 1' }).click();
    await expect(dialog).toBeHidden();
    await playground.resume();
    await playground.type('etcdctl get foo --print-value-only');
    await expect(playground.output).toContainText(/print-value-only\s*one/);
  });

  test("returns to the shared time when switching back to a link's original branch", async ({
    playground,
    page,
  }) => {
    await page.goto(
      `./#${pausedLink(newRunSpec(7, defaultRunOptions()), 4_500_000, { at: '2000000' })}`,
    );
    await expect.poll(() => playground.seconds(), { timeout: 60_000 }).toBe(2);
    await playground.clickMemberAction('etcd-1', 'Kill');
    await expect(playground.member('etcd-1')).toHaveAccessibleName(/down/);
    await page.getByRole('status').getByRole('button', { name: 'Go to branch 1' }).click();
    await expect(playground.member('etcd-1')).toHaveAccessibleName(/up$/);
    await expect(page.getByText('In the past: 2.000 s of 4.500 s.')).toBeVisible();
  });
});

test('on a phone, the timeline keeps its height and has its other controls in a menu', async ({
  playground,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await playground.open();
  const { leader } = await playground.waitForLeader();
  const card = page.getByRole('region', { name: 'Time', exact: true });
  const box = await card.boundingBox();
  const choose = async (name: string | RegExp): Promise<void> => {
    await card.getByRole('button', { name: 'More time controls' }).click();
    await card.getByRole('button', { name }).click();
  };
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await expect(playground.member(leader)).toHaveAccessibleName(/down/);
  await playground.pause();
  await choose('Undo the last action');
  await expect(playground.member(leader)).toHaveAccessibleName(/up$/);
  await choose(/^Bookmark$/);
  await playground.page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  await expect(card.getByRole('button', { name: 'Bookmark 1: go to this bookmark' })).toBeVisible();
  await dragTo(playground, 0.02);
  await expect(card.getByRole('button', { name: 'Return to present' })).toBeVisible();
  expect(await card.boundingBox()).toEqual(box);
  await choose('Breakpoints');
  await expect(page.getByRole('dialog', { name: 'Breakpoints' })).toBeVisible();
});
