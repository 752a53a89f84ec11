import { expect, FULL_MOTION, test } from '../support/playground.ts';

test.use({ ...FULL_MOTION, pace: 'adaptive' });

/**
 * A user's first few minutes, with elements located by role and label as a user would find them.
 */
test.describe('a new user', () => {
  test('sees an uncluttered page and an election within the first eight simulated seconds', async ({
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
    await expect(page.getByRole('region', { name: 'Log', exact: true })).toBeHidden();
    await expect(playground.terminal).toBeHidden();
    await expect(page.getByText('3 members')).toBeVisible();
  });

  test('follows the hints: puts a key, kills the leader, restarts it', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const first = await playground.waitForLeader();
    await page.getByRole('button', { name: 'Not now' }).click();
    await page.getByRole('button', { name: 'Put a key' }).click();
    await expect(playground.answers).toContainText('OK');
    await expect(playground.lastLine).toContainText('put foo bar');
    await expect(page.getByRole('region', { name: 'Log', exact: true })).toBeHidden();
    await page.getByRole('button', { name: 'Show the logs' }).click();
    await expect(page.getByRole('region', { name: 'Log', exact: true })).toBeVisible();

    await page.getByRole('button', { name: `Kill ${first.leader}` }).click();
    await expect(playground.lastLine).toHaveText(`play kill ${first.leader}`);
    const second = await playground.waitForLeader({ after: first.term });
    expect(second.leader).not.toBe(first.leader);
    await expect(playground.headline).toContainText(`${first.leader} is down`);

    await page.getByRole('button', { name: `Restart ${first.leader}` }).click();
    await expect(playground.member(first.leader)).toHaveAccessibleName(
      new RegExp(`follower, term ${String(second.term)}, up`),
      {
        timeout: 15_000,
      },
    );
    const answer = await playground.request('get', 'foo', { through: first.leader });
    await expect(answer).toContainText('bar');
  });

  test('starts a watch and receives the event for a put', async ({ playground }) => {
    await playground.open();
    const watch = await playground.request('watch', 'foo', { through: 'etcd-2' });
    await expect(watch).toContainText('watching');
    await playground.request('put', 'foo', { value: 'seen', through: 'etcd-3' });
    const fired = playground.answers.getByRole('listitem').filter({ hasText: 'watch foo' });
    await expect(fired).toContainText('PUT');
    await expect(fired).toContainText('seen');
    await fired.getByRole('button', { name: 'Stop' }).click();
    await expect(fired).toContainText('stopped');
  });

  test('freezes a member and thaws it', async ({ playground }) => {
    await playground.open();
    const { leader, term } = await playground.waitForLeader();
    await playground.clickMemberAction(leader, 'Freeze');
    await playground.waitForLeader({ after: term });
    await expect(playground.member(leader)).toHaveAccessibleName(/frozen/);
    await playground.clickMemberAction(leader, 'Thaw');
    await expect(playground.member(leader)).toHaveAccessibleName(/follower, term \d+, up/, {
      timeout: 15_000,
    });
  });

  test('partitions the network by selecting members, writes to the minority, and heals the partition', async ({
    playground,
    page,
  }) => {
    await playground.open();
    const { leader, term } = await playground.waitForLeader();
    // Wait until all three members have published their attributes. As in etcd, a member
    // partitioned before that serves no requests for seven seconds.
    await expect(playground.headline).toContainText(/Commit index: (8|9|\d\d)\./, {
      timeout: 15_000,
    });
    await page.getByRole('button', { name: 'Partition network' }).click();
    await playground.member(leader).click();
    // The clicked member has focus. Enter must confirm the partition rather than deselect the
    // member.
    await page.keyboard.press('Enter');
    await expect(playground.lastLine).toContainText('play partition');
    const minority = await playground.request('put', 'foo', { value: 'lost', through: leader });
    const minorityAnswer = playground.answers
      .getByRole('listitem')
      .filter({ hasText: 'put foo lost' });
    await expect(minority).toContainText('waiting');
    const second = await playground.waitForLeader({ after: term });
    await playground.request('put', 'foo', { value: 'kept', through: second.leader });
    await expect(
      playground.answers.getByRole('listitem').filter({ hasText: 'put foo kept' }),
    ).toContainText('OK', { timeout: 15_000 });
    await expect(minorityAnswer).toContainText('context deadline exceeded', { timeout: 20_000 });

    await page.getByRole('button', { name: 'Heal' }).first().click();
    await expect(playground.member(leader)).toHaveAccessibleName(
      new RegExp(`follower, term ${String(second.term)}`),
      { timeout: 15_000 },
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

  test('starts a new five-member cluster', async ({ playground, page }) => {
    await playground.open();
    await page.getByRole('button', { name: 'New cluster' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('5 members').check();
    await dialog.getByRole('button', { name: 'Start' }).click();
    await expect(playground.member('etcd-5')).toBeVisible();
    await playground.waitForLeader();
  });

  test("starts a cluster with a different etcd version from the header's version button", async ({
    playground,
    page,
  }) => {
    await playground.open();
    await page.getByRole('button', { name: 'etcd 3.5' }).click();
    const choice = page.getByRole('dialog').getByLabel('etcd version');
    await expect(choice).toBeFocused();
    await choice.selectOption('3.6');
    await page.getByRole('dialog').getByRole('button', { name: 'Start' }).click();
    await expect(page.getByRole('button', { name: 'etcd 3.6' })).toBeVisible();
    await playground.waitForLeader();
  });
});

test.describe('keyboard navigation', () => {
  test('selects, kills and restarts a member, partitions and heals the network, and lists the shortcuts', async ({
    playground,
    page,
  }) => {
    await playground.open();
    await page.keyboard.press('1');
    await expect(page.getByRole('region', { name: 'etcd-1', exact: true })).toBeVisible();
    await page.keyboard.press('k');
    await expect(playground.lastLine).toHaveText('play kill etcd-1');
    await expect(playground.member('etcd-1')).toHaveAccessibleName(/down/);
    await page.keyboard.press('r');
    await expect(playground.member('etcd-1')).toHaveAccessibleName(/up/, { timeout: 15_000 });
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
  });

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
