import { defaultRunOptions, newRunSpec, runToFragment } from '../support/engine.ts';
import { axeViolations } from '../support/accessibility.ts';
import { expect, test } from '../support/playground.ts';

/** Tests that the terminal reproduces etcdctl's output and reports unknown commands clearly. */
test.describe('the terminal', () => {
  test.beforeEach(async ({ playground }) => {
    await playground.open();
    await playground.openPanel('Terminal');
  });

  test('stops a watch after a rewind', async ({ playground, page }) => {
    await playground.type('etcdctl put fruit plum; etcdctl watch fruit --rev 1');
    await expect(playground.output).toContainText('PUT');
    await playground.pause();
    await playground.stepUntilEarlier(() =>
      page.getByRole('button', { name: 'Step back' }).click(),
    );
    await playground.resume();
    await expect(playground.output).toContainText('Reconnected to this command');
    await page.getByRole('textbox', { name: 'Command line' }).press('Control+c');
    await playground.type('etcdctl put fruit after');
    await expect(playground.output).toContainText(/fruit after\s*OK/);
  });

  test('puts, gets and deletes @ci', async ({ playground }) => {
    await playground.type('etcdctl put foo bar');
    await expect(playground.output).toContainText('OK');
    await playground.type('etcdctl get foo');
    await expect(playground.output).toContainText(/get foo\s*foo\s*bar/);
    await playground.type('etcdctl get foo -w json');
    await expect(playground.output).toContainText(
      '"key":"Zm9v","create_revision":2,"mod_revision":2,"version":1,"value":"YmFy"',
    );
    await playground.type('etcdctl del foo');
    await expect(playground.output).toContainText(/etcdctl del foo\s*1/);
  });

  test("lists members with the IDs from etcd's documentation, in aligned tables", async ({
    playground,
  }) => {
    await playground.type('etcdctl member list');
    await expect(playground.output).toContainText(
      '47a42fb96a975854, started, etcd-1, http://127.0.0.1:2380, http://127.0.0.1:2379, false',
    );
    await playground.type('etcdctl endpoint status -w table');
    await expect(playground.output).toContainText('| 127.0.0.1:2379 | 47a42fb96a975854 |');
    // etcdctl 3.7 draws its borders with characters that the page's font lacks.
    await playground.type("printf '%s\\n' '┌──────┐' '│ abcd │' '└──────┘'");
    const rows = playground.output.locator('.box-table');
    await expect(rows).toHaveCount(3);
    const widths = await rows.evaluateAll((lines) =>
      lines.map((line) => {
        const range = document.createRange();
        range.selectNodeContents(line);
        return Math.round(range.getBoundingClientRect().width);
      }),
    );
    expect(new Set(widths).size).toBe(1);
  });

  test('watches until Ctrl-C', async ({ playground, page }) => {
    await playground.type('etcdctl watch foo');
    await playground.request('put', 'foo', { value: 'beside' });
    await playground.openPanel('Terminal');
    await expect(playground.output).toContainText(/PUT\s*foo\s*beside/);
    await page.getByRole('textbox', { name: 'Command line' }).press('Control+c');
    await playground.type('etcdctl version');
    await expect(playground.output).toContainText('etcdctl version: 3.5');
  });

  test("reports bad input with etcd's error messages and keeps working", async ({ playground }) => {
    const cases: readonly (readonly [line: string, answer: RegExp])[] = [
      ['etcdctl putt a b', /unknown command "putt" for "etcdctl"/],
      ['etcdctl put', /put command needs 1 argument and input from stdin or 2 arguments/],
      ['etcdctl get a --limit=x', /invalid argument "x" for "--limit"/],
      ['etcdctl get a --nosuch', /unknown flag: --nosuch/],
      ['play kill etcd-9', /no member "etcd-9"/],
      ['play fly', /unknown command play fly/],
      ['play run 5', /a time needs a unit/],
      ['frobnicate the cluster', /frobnicate: command not found/],
    ];
    for (const [line, answer] of cases) {
      await playground.type(line);
      await expect(playground.output.getByText(answer).last()).toBeVisible();
    }
    await playground.type('etcdctl put still works');
    await expect(playground.output).toContainText('OK');
  });

  test('recalls history with the arrow keys', async ({ playground, page }) => {
    await playground.type('etcdctl version');
    await playground.type('play status');
    const input = page.getByRole('textbox', { name: 'Command line' });
    await input.press('ArrowUp');
    await expect(input).toHaveValue('play status');
    await input.press('ArrowUp');
    await expect(input).toHaveValue('etcdctl version');
    await input.press('ArrowDown');
    await expect(input).toHaveValue('play status');
  });

  test('continues an incomplete command on the next line until it is complete or interrupted', async ({
    playground,
    page,
  }) => {
    await playground.type('for i in 1 2; do');
    await playground.type('etcdctl put k$i v$i');
    await playground.type('done');
    await expect(playground.output).toContainText(/OK\s*OK/);
    await playground.type("etcdctl put 'a");
    await page.getByRole('textbox', { name: 'Command line' }).press('Control+c');
    await playground.type('etcdctl get k --prefix --keys-only | grep k2');
    await expect(playground.output).toContainText(/grep k2\s*k2/);
  });

  test('completes words with Tab and searches history with Ctrl-R', async ({
    playground,
    page,
  }) => {
    await playground.type('etcdctl put food 1');
    await expect(playground.output).toContainText('OK');
    const input = page.getByRole('textbox', { name: 'Command line' });
    await input.fill('etcdctl memb');
    await input.press('Tab');
    await expect(input).toHaveValue('etcdctl member ');
    await input.fill('etcdctl get fo');
    await input.press('Tab');
    await expect(input).toHaveValue('etcdctl get food ');
    await input.fill('');
    await input.press('Control+r');
    await input.press('p');
    await input.press('u');
    await expect(input).toHaveValue('etcdctl put food 1');
    await input.press('Escape');
    await expect(input).toHaveValue('etcdctl put food 1');
  });

  test('runs several shells side by side, each connected to its own member', async ({ page }) => {
    await page.getByRole('button', { name: 'New terminal' }).click();
    await page.getByLabel('etcdctl endpoint').selectOption('etcd-2');
    const second = page.getByRole('textbox', { name: 'Command line, terminal 2' });
    await expect(page.getByText('etcd-2 $').last()).toBeVisible();
    await second.fill('etcdctl watch foo');
    await second.press('Enter');
    const more = page.getByRole('button', { name: 'More terminal actions' });
    await more.click();
    await page.getByRole('menuitemcheckbox', { name: 'Side by side' }).click();
    const first = page.getByRole('textbox', { name: 'Command line, terminal 1' });
    await first.fill('etcdctl put foo beside');
    await first.press('Enter');
    await expect(page.getByRole('log', { name: 'Terminal output, terminal 1' })).toContainText(
      'OK',
    );
    await expect(page.getByRole('log', { name: 'Terminal output, terminal 2' })).toContainText(
      /PUT\s*foo\s*beside/,
    );
    await second.focus();
    await more.click();
    await expect(page.getByRole('menuitemcheckbox', { name: 'Side by side' })).toBeChecked();
    await page.getByRole('menuitem', { name: 'Close terminal 2' }).click();
    await expect(second).toBeHidden();
  });

  test('has a one-row header with the remaining actions in a keyboard-accessible menu', async ({
    playground,
    page,
  }) => {
    const header = playground.terminal.locator('header');
    await playground.type('etcdctl put foo bar');
    await expect(playground.output).toContainText('OK');
    expect((await header.boundingBox())?.height).toBeLessThan(56);
    const more = page.getByRole('button', { name: 'More terminal actions' });
    await more.focus();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('menuitem', { name: 'Run a script…' })).toBeFocused();
    await page.keyboard.press('ArrowDown');
    await expect(page.getByRole('menuitem', { name: 'Save transcript' })).toBeFocused();
    const saved = page.waitForEvent('download');
    await page.keyboard.press('Enter');
    const chunks: Buffer[] = [];
    for await (const chunk of await (await saved).createReadStream())
      chunks.push(Buffer.from(chunk as Uint8Array)); // The stream yields bytes.
    expect(Buffer.concat(chunks).toString()).toMatch(/ \$ etcdctl put foo bar\nOK\n/);
    await expect(more).toBeFocused();
    await page.keyboard.press('Enter');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('menu')).toBeHidden();
    await expect(more).toBeFocused();
  });

  test('replaces the cluster with one from an uploaded script', async ({ playground, page }) => {
    const chosen = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'More terminal actions' }).click();
    await page.getByRole('menuitem', { name: 'Run a script…' }).click();
    const buffer = Buffer.from('play new --nodes 5 --seed 11\n@3s play freeze etcd-5\n');
    await (await chosen).setFiles({ name: 'five members.play', mimeType: 'text/plain', buffer });
    await expect(playground.member('etcd-5')).toHaveAccessibleName(/frozen/, { timeout: 30_000 });
  });

  test('announces long output as a line count and the last line', async ({ playground, page }) => {
    await playground.type('seq 1 2000');
    const voice = page.getByRole('status', { name: 'Terminal announcements' });
    await expect(voice).toHaveText(/^\d+ more lines, ending with: 2000$/);
    await playground.type('echo few');
    await expect(voice).toHaveText('few');
  });

  test('offers to resume when a command is waiting on a paused run', async ({
    playground,
    page,
  }) => {
    await playground.pause();
    await playground.type('etcdctl put foo later');
    await expect(
      page.getByText('Time is paused. Run the simulation to get a response.'),
    ).toBeVisible();
    await page.getByRole('status').getByRole('button', { name: 'Run' }).click();
    await expect(playground.output).toContainText('OK');
  });

  test("shows a member's failed assertion with a report that includes the run", async ({
    playground,
    page,
  }) => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    // The member rejoins under the same identity with its log wiped. The leader remembers how much
    // of the log it had, so the member must stop (paper §5.1: stable storage).
    const victim = 'etcd-2';
    const initialCluster = ['2380', '2480', '2580'].map((port, i) => ({
      name: `etcd-${i + 1}`,
      peerUrls: [`http://127.0.0.1:${port}`],
    }));
    const flags = {
      name: victim,
      dataDir: `${victim}.etcd`,
      peerUrls: ['http://127.0.0.1:2480'],
      clientUrls: ['http://127.0.0.1:2479'],
      initialCluster,
      initialClusterToken: 'etcd-cluster-my',
      initialClusterState: 'existing' as const,
    };
    const spec = {
      ...newRunSpec(7, defaultRunOptions()),
      commands: [
        { at: 3_000_000, command: { type: 'wipe' as const, nodes: [victim] } },
        { at: 3_100_000, command: { type: 'launch' as const, flags } },
      ],
    };
    await playground.begin(async () => page.goto(`./#${runToFragment(spec)}`));
    await playground.setSpeed('10×');
    const message = new RegExp(
      String.raw`^${victim} stopped because an assertion failed: tocommit\(\d+\) is out of range`,
    );
    await expect(page.getByText(message)).toBeVisible();
    await expect(playground.member(victim)).toHaveAccessibleName(/crashed/);
    await page.getByRole('button', { name: 'Copy report' }).click();
    await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
    const report = await page.evaluate(async () => navigator.clipboard.readText());
    expect(report).toContain('"seed"');
    expect(report).toContain('wipe');
  });

  test('echoes the command for each UI action', async ({ playground }) => {
    await playground.clickMemberAction('etcd-2', 'Freeze');
    await expect(playground.output).toContainText('play freeze etcd-2');
  });
});

test.describe('the terminal on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('provides the keys that a touch keyboard lacks', async ({ playground, page }) => {
    await playground.open();
    await playground.type('etcdctl put food 1');
    await expect(playground.output).toContainText('OK');
    const bar = page.getByRole('toolbar', { name: 'Terminal keys' });
    await expect(bar.getByRole('button')).toHaveCount(6);
    for (const button of await bar.getByRole('button').all()) {
      const box = await button.boundingBox();
      expect(Math.min(box?.width ?? 0, box?.height ?? 0)).toBeGreaterThanOrEqual(44);
    }
    const overflow = await page.evaluate(
      () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
    );
    expect(overflow).toBeLessThanOrEqual(0);
    const input = page.getByRole('textbox', { name: 'Command line' });
    const press = (name: string): Promise<void> => bar.getByRole('button', { name }).tap();
    await input.fill('etcdctl memb');
    await press('Complete (Tab)');
    await expect(input).toHaveValue('etcdctl member ');
    await press('Left');
    await press('Left');
    await page.keyboard.type('X');
    await expect(input).toHaveValue('etcdctl membeXr ');
    await press('Right');
    await page.keyboard.type('Y');
    await expect(input).toHaveValue('etcdctl membeXrY ');
    await press('Previous line');
    await expect(input).toHaveValue('etcdctl put food 1');
    await press('Next line');
    await expect(input).toHaveValue('etcdctl membeXrY ');
    await playground.type('etcdctl watch food');
    await expect(
      playground.terminal.getByRole('button', { name: 'Interrupt', exact: true }),
    ).toBeVisible();
    await press('Interrupt (Ctrl-C)');
    await playground.type('echo free');
    await expect(playground.output).toContainText(/echo free\s*free/);
  });
});

test.describe('terminal accessibility', () => {
  for (const colorScheme of ['light', 'dark'] as const) {
    test(`axe finds no violations in two terminals and their menu, ${colorScheme}`, async ({
      playground,
      page,
    }) => {
      await page.emulateMedia({ colorScheme });
      await playground.open();
      await playground.type('etcdctl put foo bar');
      await playground.type('etcdctl nosuch');
      await page.getByRole('button', { name: 'New terminal' }).click();
      await page.getByRole('button', { name: 'More terminal actions' }).click();
      expect(await axeViolations(page)).toEqual([]);
    });
  }
});
