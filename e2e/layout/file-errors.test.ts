/** The error about a bad file appears on screen, wherever its control is. */
import type { Locator, Page } from '@playwright/test';
import { servePage, stopServers } from '../support/commands.ts';
import { expect, test } from '../support/playground.ts';
import { sharedFile } from '../support/runs-tab.ts';

const SCREENS = {
  laptop: { viewport: { width: 1280, height: 620 } },
  phone: { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true },
};

const asFile = (name: string, text: string) => ({
  name,
  mimeType: 'text/plain',
  buffer: Buffer.from(text),
});
const DAMAGED = '{"etcd-playground run": 1,\n"seed": "x"}';
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const item = (page: Page, name: string) => page.getByRole('menuitem', { name });

async function pick(control: Locator, ...files: ReturnType<typeof asFile>[]): Promise<void> {
  // The worst place for a message that appears below its control.
  await control.evaluate((element) => element.scrollIntoView({ block: 'end' }));
  const chooser = control.page().waitForEvent('filechooser');
  await control.click();
  await (await chooser).setFiles(files);
}

/** Hit testing skips what is covered, scrolled away, or inert behind a modal dialog. */
const isReadable = (message: Locator) =>
  message.evaluate((element) => {
    const { left, top, bottom, width } = element.getBoundingClientRect();
    return [top + 4, bottom - 4].every((y) =>
      element.contains(document.elementFromPoint(left + width / 2, y)),
    );
  });

async function expectError(page: Page, text: string): Promise<void> {
  const message = page.locator('[role=alert], [role=status]').getByText(text);
  await expect.poll(() => isReadable(message), `"${text}" is on screen`).toBe(true);
}

async function expectRefusal(control: Locator, name: string, text = DAMAGED): Promise<void> {
  await pick(control, asFile(name, text));
  await expectError(control.page(), name);
}

/** Changes the page without loading the site again. */
const visit = (page: Page, path: string) =>
  page.evaluate((address) => {
    history.pushState(null, '', address);
    dispatchEvent(new PopStateEvent('popstate'));
  }, `?page=${path}`);

test.afterAll(stopServers);

for (const [screen, options] of Object.entries(SCREENS))
  test.describe(screen, () => {
    test.use(options);

    test('every file control shows its error on screen', async ({ page, playground }) => {
      test.slow();
      await playground.open();
      const dialog = page.getByRole('dialog');
      const run = async (command: string): Promise<void> => {
        await page.keyboard.press('Control+k');
        await page.locator(`#palette-${command}`).click();
      };

      await run('share');
      await expectRefusal(button(page, 'Open a file…'), 'shared.json');
      await dialog.getByRole('button', { name: 'Dismiss' }).click();
      await expect(page.getByRole('alert')).toBeHidden();
      await dialog.getByRole('button', { name: 'Close' }).click();

      await run('runs');
      const openRuns = button(page, 'Open files…');
      await pick(openRuns, asFile('one.json', sharedFile(1)), asFile('note.txt', 'Dear reader'));
      await expectError(page, 'note.txt');
      await expect(dialog).toContainText('Added 1 run');
      await expectRefusal(openRuns, 'run.json');
      await expect(dialog).not.toContainText('Added 1 run');
      await dialog.getByRole('button', { name: 'Close' }).click();
      await expectError(page, 'run.json');

      await page.getByRole('tab', { name: 'Terminal' }).first().click();
      await button(page, 'More terminal actions').click();
      await expectRefusal(item(page, 'Run a script…'), 'script.json');

      await visit(page, 'course/teachers');
      await expectRefusal(button(page, 'Open a lesson file…'), 'lesson.play', 'no such command');
      await expectRefusal(button(page, 'Load saved progress…'), 'progress.json');
      await expectRefusal(button(page, 'Open files…'), 'plan.json');
      await visit(page, 'course');
      await expectRefusal(button(page, 'Load saved progress…'), 'course.json');
      await button(page, 'Dismiss').click();

      await visit(page, 'course/puzzles');
      await expectRefusal(button(page, 'Open a puzzle file…'), 'bad.puzzle');

      await visit(page, 'analyze/logs');
      await expectRefusal(button(page, 'Choose files…'), 'member.log', 'Dear reader');
      await visit(page, 'analyze/history');
      await pick(button(page, 'Choose a history file…'), asFile('history.txt', 'Dear reader'));
      await expectError(page, 'Line 1');

      await visit(page, 'build-raft');
      await button(page, 'File').click();
      await expectRefusal(item(page, 'Upload a file…'), 'raft.pdf');
      await button(page, 'File').click();
      await expectRefusal(item(page, 'Open a saved failure…'), 'failure.json');

      // Only a link starts a lecture whose run is missing.
      await page.goto('?lecture=run:Demo');
      await expectRefusal(button(page, 'Open a file…'), 'demo.txt', 'Dear reader');
    });

    test('a certificate file that cannot be used shows its error on screen', async ({
      page,
      playground,
    }) => {
      await page.goto(await servePage('--client-port', '0'));
      await playground.waitForLeader();
      await page.keyboard.press('Control+k');
      await page.locator('#palette-newCluster').click();
      await button(page, 'Connect to a live cluster…').click();
      const form = page.getByRole('form', { name: 'Connect to a live cluster' });
      await form.getByLabel('Endpoints').fill(`https://${new URL(page.url()).host}`);
      await form.locator('summary').click();
      for (const flag of ['--cacert', '--cert', '--key']) {
        const input = form.getByLabel(`(${flag})`);
        await pick(input, asFile('bad.pem', 'Dear reader'));
        await button(page, 'Connect').click();
        await expectError(page, 'The certificate and key cannot be used.');
        await input.setInputFiles([]);
      }
    });

    test('the planner does not repeat the errors of the Runs dialog', async ({ page }) => {
      await page.goto('?page=course/teachers');
      const files = [asFile('one.json', sharedFile(1)), asFile('note.txt', 'Dear reader')];
      await pick(button(page, 'Open files…'), ...files);
      await expect(page.getByRole('dialog').getByRole('alert')).toContainText('note.txt');
      await expect(page.locator('[role=alert]')).toHaveCount(1);
    });

    test('an error that arrives during a dialog appears in it', async ({ page, playground }) => {
      await playground.open();
      await visit(page, 'course/puzzles');
      const input = page.locator('.puzzle-index input[type=file]');
      await input.waitFor({ state: 'attached' });
      await page.keyboard.press('Control+k');
      await expect(page.getByRole('dialog')).toBeVisible();
      await input.setInputFiles(asFile('bad.puzzle', DAMAGED));
      await expectError(page, 'bad.puzzle');
    });
  });
