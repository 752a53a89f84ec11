/**
 * Tests for "Can this happen?", which answers a state sketch with a run that reaches it or a rule
 * that forbids it.
 */

import type { Locator } from '@playwright/test';
import { expect, test, type Playground } from '../support/playground.ts';

async function openQuestion(playground: Playground): Promise<Locator> {
  await playground.goTo('Analyze');
  await playground.page.getByRole('link', { name: 'Can this happen?' }).click();
  return playground.page.getByRole('main');
}

test('a sketch yields either a run that reaches it or the rule that forbids it', async ({
  playground,
  page,
}) => {
  await playground.open();
  const tool = await openQuestion(playground);
  const ask = tool.getByRole('button', { name: 'Can this happen?' });
  await tool
    .getByRole('combobox', { name: 'Load an example…' })
    .selectOption('A log whose terms decrease');
  await ask.click();
  await expect(tool).toContainText(
    'No. Terms never decrease within a log. Entry 4 of S1 is from term 2',
  );
  await expect(tool.getByRole('img', { name: 'S1, entry 4: term 2' })).toBeVisible();
  // Fix the invalid entry and delete the next one, by keyboard.
  await tool.getByRole('button', { name: 'S1, entry 3: term 3' }).focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('4');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Delete');
  await expect(
    tool.getByRole('group', { name: 'S1', exact: true }).getByRole('button', { name: /entry \d/ }),
  ).toHaveText(['1', '1', '3', '4']);
  await ask.click();
  await expect(tool).toContainText('Yes. These steps lead to this state:');
  await tool.getByRole('button', { name: 'Open in the playground' }).click();
  await expect(playground.member('etcd-1')).toBeVisible();
  await expect(page.getByText(/^In the past: /)).toBeHidden();
  await page.getByRole('button', { name: /\d+ bookmarks/ }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Go to .*Step 1: etcd-\d is elected/ })
    .click();
  await expect(page.getByText(/^In the past: /)).toBeVisible();
});

test('a sketch can include dead members and the terms of non-leaders', async ({
  playground,
  page,
}) => {
  await playground.open();
  const tool = await openQuestion(playground);
  const ask = tool.getByRole('button', { name: 'Can this happen?' });
  await tool
    .getByRole('combobox', { name: 'Load an example…' })
    .selectOption('Two leaders at once');
  await tool.getByRole('checkbox', { name: 'S2 is down' }).click();
  await ask.click();
  await expect(tool).toContainText(
    'No. A member that is down cannot be the leader. S2 is dead but leads term 3',
  );
  await tool.getByRole('combobox', { name: 'Role of S2' }).selectOption('in term 3');
  // By keyboard.
  await tool.getByRole('checkbox', { name: 'S3 is down' }).focus();
  await page.keyboard.press('Space');
  await tool.getByRole('combobox', { name: 'Role of S3' }).selectOption('in term 4');
  await ask.click();
  await expect(tool.getByRole('list', { name: 'Steps' }).getByRole('listitem')).toContainText([
    'S3 starts an election for term 4, but its vote requests are lost.',
    'S2 and S3 go down.',
  ]);
  await tool.getByRole('button', { name: 'Open in the playground' }).click();
  await expect(playground.member('etcd-3')).toHaveAccessibleName(/down/);
  // The run ends in the sketched state, so sketching the running cluster reproduces it.
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: /command/i }).fill('Can this happen');
  await page.keyboard.press('Enter');
  await tool.getByRole('button', { name: 'Load current cluster' }).click();
  for (const name of ['etcd-2', 'etcd-3'])
    await expect(tool.getByRole('checkbox', { name: `${name} is down` })).toBeChecked();
  await expect(tool.getByRole('checkbox', { name: 'etcd-1 is down' })).not.toBeChecked();
  await expect(tool.getByRole('combobox', { name: 'Role of etcd-1' })).toHaveValue(/^\d+$/);
  await expect(tool.getByRole('combobox', { name: 'Role of etcd-3' })).toHaveValue(/^in \d+$/);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('the running cluster can be sketched and edited by touch', async ({ playground }) => {
    await playground.open();
    await playground.waitForLeader();
    const tool = await openQuestion(playground);
    await tool.getByRole('button', { name: 'Load current cluster' }).tap();
    await tool.getByRole('button', { name: /^etcd-2, entry 1: term 1/ }).tap();
    await tool.getByRole('button', { name: 'Higher term' }).tap();
    await expect(tool.getByRole('button', { name: /^etcd-2, entry 1: term 2/ })).toBeVisible();
    await tool.getByRole('button', { name: 'Can this happen?' }).tap();
    await expect(tool).toContainText('No.');
  });
});

test('a scenario opens a sketch that is unreachable only because of a commit marker', async ({
  page,
}) => {
  await page.goto('./?lesson=two-pasts&beat=2');
  const panel = page.getByRole('region', { name: 'Lesson' });
  await expect(panel).toContainText('The logs of etcd-1 and etcd-3 conflict.', {
    timeout: 60_000,
  });
  await panel.getByRole('button', { name: 'Can this happen?' }).click();
  const tool = page.getByRole('main');
  const ask = tool.getByRole('button', { name: 'Can this happen?' });
  await ask.click();
  await expect(tool).toContainText('No.');
  await tool.getByRole('button', { name: /^S1, entry 1: term 1/ }).focus();
  await page.keyboard.press('c');
  await ask.click();
  await expect(tool).toContainText('Yes. These steps lead to this state:');
});
