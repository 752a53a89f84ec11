import { expect, FULL_MOTION, test } from '../support/playground.ts';

test.use({ ...FULL_MOTION, pace: 'adaptive' });

/**
 * A user's first few minutes, with elements located by role and label as a user would find them.
 */
test.describe('a new user', () => {
  test('sees the log, the Client panel and an election within the first eight simulated seconds', async ({
    playground,
    page,
  }) => {
    await page.goto('./');
    const { term } = await playground.waitForLeader();
    expect(term).toBeGreaterThan(0);
    expect(await playground.seconds()).toBeLessThan(8);
    // The leader marker must follow the election marker, which must follow an election timeout.
    // Position on the timeline increases with time.
    await playground.pause();
    const mark = async (kind: string): Promise<number> =>
      (
        await page
          .getByRole('region', { name: 'Time' })
          .locator(`.mark-${kind} path`)
          .first()
          .boundingBox()
      )?.x ?? Number.NaN;
    const start = (await playground.timeline.boundingBox())?.x ?? Number.NaN;
    const [election, leader] = [await mark('election'), await mark('leader')];
    expect(election).toBeGreaterThan(start);
    expect(leader).toBeGreaterThanOrEqual(election);
    for (const name of ['etcd-1', 'etcd-2', 'etcd-3'])
      await expect(playground.member(name)).toBeVisible();
    await expect(page.locator('.log-card')).toBeVisible();
    await expect(playground.requestForm).toBeVisible();
    await expect(playground.terminal).toBeHidden();
    await expect(page.getByRole('button', { name: '3 members' })).toBeVisible();
  });

  test('puts a key, kills the leader, restarts it and reads the key from it', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const first = await playground.waitForLeader();
    await playground.requestForm.getByRole('button', { name: 'Send' }).click();
    await expect(playground.answers).toContainText('OK');
    await page.getByRole('button', { name: 'Kill the leader' }).click();
    const second = await playground.waitForLeader({ after: first.term });
    expect(second.leader).not.toBe(first.leader);

    await playground.clickMemberAction(first.leader, 'Restart');
    await expect(playground.member(first.leader)).toHaveAccessibleName(
      new RegExp(`follower, term ${String(second.term)}, up`),
    );
    const answer = await playground.request('get', 'fruit', { through: first.leader });
    await expect(answer).toContainText('fig');
  });

  test('freezes a member and thaws it', { tag: '@full' }, async ({ playground }) => {
    await playground.open();
    const { leader, term } = await playground.waitForLeader();
    await playground.clickMemberAction(leader, 'Freeze');
    await playground.waitForLeader({ after: term });
    await expect(playground.member(leader)).toHaveAccessibleName(/frozen/);
    await playground.clickMemberAction(leader, 'Thaw');
    await expect(playground.member(leader)).toHaveAccessibleName(/follower, term \d+, up/);
  });

  test('partitions the network by selecting members, writes to the minority, and heals the partition', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const { leader, term } = await playground.waitForLeader();
    // While paused, the put is certain to be sent before the isolated leader steps down.
    await playground.pause();
    await page.getByRole('button', { name: 'Partition the network' }).click();
    await page.getByRole('menuitem', { name: /choose members/ }).click();
    await playground.member(leader).locator('.disc').click();
    // The clicked member has focus. Enter must confirm the partition rather than deselect the
    // member.
    await page.keyboard.press('Enter');
    await expect(playground.lastLine).toContainText('play partition');
    const minority = await playground.request('put', 'foo', { value: 'lost', through: leader });
    const minorityAnswer = playground.answers
      .getByRole('listitem')
      .filter({ hasText: 'put foo lost' });
    // At this speed, the request lasts for minutes before it times out.
    await playground.setSpeed('1/50×');
    await playground.resume();
    await expect(minority).toContainText('Waiting for a quorum: 1 of 2 copies written.');
    await playground.setSpeed('1×');
    const second = await playground.waitForLeader({ after: term });
    await expect(minorityAnswer).toContainText('context deadline exceeded', { timeout: 30_000 });
    await playground.request('put', 'foo', { value: 'kept', through: second.leader });
    await expect(
      playground.answers.getByRole('listitem').filter({ hasText: 'put foo kept' }),
    ).toContainText('OK');
    await page.getByRole('button', { name: '1 earlier' }).click();
    await expect(minorityAnswer).toContainText('context deadline exceeded');
    await expect(minorityAnswer).toContainText('it may still be applied');

    await page.getByRole('button', { name: 'Repair everything' }).click();
    await expect(playground.member(leader)).toHaveAccessibleName(
      new RegExp(`follower, term ${String(second.term)}`),
    );
    const answer = await playground.request('get', 'foo', { through: leader });
    await expect(answer).toContainText('kept');
  });

  test('pauses, steps and changes the speed', async ({ playground, page }) => {
    await playground.open();
    await playground.pause();
    const time = page.getByRole('region', { name: 'Time' });
    const before = await playground.seconds();
    await page.waitForTimeout(500);
    expect(await playground.seconds()).toBe(before);
    await playground.stepUntilLater(() =>
      time.getByRole('button', { name: 'Step', exact: true }).click(),
    );
    await playground.setSpeed('as fast as possible');
    await time.getByRole('button', { name: 'Run', exact: true }).click();
    const running = await playground.seconds();
    await expect.poll(async () => playground.seconds()).toBeGreaterThan(running + 10);
  });

  test('starts a new five-member cluster', { tag: '@full' }, async ({ playground, page }) => {
    await playground.open();
    await page.getByRole('button', { name: '3 members' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('5 members').check();
    await dialog.getByRole('button', { name: 'Start' }).click();
    await expect(playground.member('etcd-5')).toBeVisible();
    await playground.waitForLeader();
  });

  test(
    'starts a cluster with a different etcd version from the cluster settings',
    { tag: '@full' },
    async ({ playground, page }) => {
      await playground.open();
      await page.getByRole('button', { name: /^New cluster.*etcd 3\.5/ }).click();
      const choice = page.getByRole('dialog').getByLabel('etcd version');
      await expect(choice).toHaveValue(/^3\.5/);
      await choice.selectOption('3.6');
      await page.getByRole('dialog').getByRole('button', { name: 'Start' }).click();
      await expect(page.getByRole('button', { name: /^New cluster.*etcd 3\.6/ })).toBeVisible();
      await playground.waitForLeader();
    },
  );
});

test.describe('keyboard navigation', () => {
  test(
    'selects, kills and restarts a member, partitions and heals the network, and lists the shortcuts',
    { tag: '@full' },
    async ({ playground, page }) => {
      await playground.open();
      await page.keyboard.press('1');
      await expect(page.getByRole('region', { name: 'etcd-1', exact: true })).toBeVisible();
      await page.keyboard.press('k');
      await expect(playground.lastLine).toHaveText('play kill etcd-1');
      await expect(playground.member('etcd-1')).toHaveAccessibleName(/down/);
      await page.keyboard.press('r');
      await expect(playground.member('etcd-1')).toHaveAccessibleName(/up/);
      await page.keyboard.press('Escape');
      await page.keyboard.press('p');
      await page.keyboard.press('2');
      await page.keyboard.press('Enter');
      await expect(playground.lastLine).toContainText('play partition etcd-2 / etcd-1,etcd-3');
      await page.keyboard.press('h');
      await expect(playground.lastLine).toHaveText('play heal');
      await page.keyboard.press('t');
      await expect(playground.terminal).toBeVisible();
      await page.keyboard.press('Escape');
      await page.keyboard.press('?');
      await expect(page.getByRole('dialog')).toContainText('Kill selected member');
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toBeHidden();
    },
  );

  test('Tab reaches every member and Enter selects it', async ({ playground, page }) => {
    await playground.open();
    await playground.pause();
    for (const name of ['etcd-1', 'etcd-2', 'etcd-3']) {
      const member = playground.member(name);
      for (
        let presses = 0;
        presses < 100 && !(await member.evaluate((element) => element === document.activeElement));
        presses++
      )
        await page.keyboard.press('Tab');
      await expect(member).toBeFocused();
      await page.keyboard.press('Enter');
      await expect(page.getByRole('region', { name, exact: true })).toBeVisible();
    }
  });
});
