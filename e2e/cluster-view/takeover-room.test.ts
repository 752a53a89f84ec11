/** When a decision is due, its question and choices are on the screen without scrolling. */
import type { Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec } from '../support/engine.ts';
import { pausedLink } from '../support/paused-link.ts';
import { expect, test } from '../support/playground.ts';
import { REAL_SCROLLBARS } from '../support/scrollbars.ts';

const LAPTOP = { width: 1366, height: 650 };
const LARGE = [
  LAPTOP,
  { width: 1536, height: 730 },
  { width: 1440, height: 900 },
  { width: 820, height: 1180 },
  { width: 1024, height: 768 },
];
const SMALL = [
  { width: 1280, height: 585 },
  { width: 390, height: 844 },
  { width: 375, height: 667 },
];
const WHOLE = { ratio: 0.98 };
const [FOLLOWER, LEADER] = ['etcd-1', 'etcd-3'];

test.use({ ...REAL_SCROLLBARS, viewport: LAPTOP });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const choicesOf = (page: Page) => page.locator('.takeover-turn .lesson-answers button');
const questionOf = (page: Page) => page.locator('.takeover-question');

async function takeOver(page: Page, takes: string, panels: string) {
  await page.goto(
    `./#${pausedLink(newRunSpec(7, defaultRunOptions()), 3_000_000, { takes, panels })}`,
  );
  await expect(page.getByRole('heading', { name: `You are ${takes}` })).toBeVisible();
  await expect(button(page, 'Pause')).toBeVisible();
}

async function expectDecisionInView(page: Page, small = SMALL) {
  await expect(questionOf(page)).toBeVisible();
  for (const size of [...LARGE, ...small])
    await test.step(`${size.width} × ${size.height}`, async () => {
      await page.setViewportSize(size);
      const choices = await choicesOf(page).all();
      expect(choices.length).toBeGreaterThan(1);
      for (const part of [
        ...(LARGE.includes(size) ? choices : choices.slice(0, 1)),
        questionOf(page),
      ])
        await expect(part).toBeInViewport(WHOLE);
    });
  await page.setViewportSize(LAPTOP);
}

test('a write leads to a visible decision, whichever panel is open', async ({ page }) => {
  await takeOver(page, FOLLOWER, 'log.client');
  await button(page, 'Send').click();
  await expectDecisionInView(page, [...SMALL, { width: 844, height: 390 }]);
  for (const panel of ['Terminal', 'Details']) {
    await button(page, panel).click();
    await expectDecisionInView(page);
  }
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByText('More ↓').click();
  await expect(choicesOf(page).last()).toBeInViewport(WHOLE);
});

for (const [kind, member, line, question] of [
  ['a commit', LEADER, 'at leader: etcdctl put a 1', 'What is the commit index?'],
  ['a forwarded write', LEADER, 'etcdctl put a 1', 'forwards a client’s write'],
  ['a read', LEADER, 'etcdctl get a', 'read request'],
  ['an election', FOLLOWER, 'play kill leader', /pre-vote|You started an election/],
] as const)
  test(`the choices for ${kind} are visible above the terminal`, async ({ page, playground }) => {
    await takeOver(page, member, 'log.terminal');
    await playground.type(line);
    await expect(questionOf(page)).toContainText(question);
    await expectDecisionInView(page);
  });

for (const step of [2, 4, 7])
  test(`the choices in step ${step} of a guided lesson are visible`, async ({ page }) => {
    await page.goto(`./?lesson=be-a-member&beat=${step}`);
    await expectDecisionInView(page);
  });

test('a field keeps its text and its keys when a decision comes up', async ({
  page,
  playground,
}) => {
  await takeOver(page, FOLLOWER, 'log.client');
  await playground.pause();
  await button(page, 'Send').click();
  const value = playground.requestForm.getByLabel('Value');
  await value.fill('draft');
  await button(page, 'Run').dispatchEvent('click');
  await expect(choicesOf(page).last()).toBeInViewport(WHOLE);
  await page.keyboard.type('12');
  await expect(value).toHaveValue('draft12');
  await expect(value).toBeInViewport(WHOLE);
  await expect(page.locator('.takeover-round')).toHaveText('Decision 1');
});

test('an idle takeover suggests a write, and Client then points to the decision', async ({
  page,
}) => {
  await takeOver(page, FOLLOWER, 'log.client');
  await expect
    .soft(page.getByText('Send a write from Client, or kill the leader.'))
    .toBeInViewport();
  await button(page, 'Send').click();
  const client = page.getByRole('region', { name: 'Client' });
  await expect(client.getByText('etcd-1 is waiting for your decision.')).toBeInViewport(WHOLE);
  await expect(client).not.toContainText('Run the simulation');
});

test('old feedback does not hide the question about a new write', async ({ page, playground }) => {
  await takeOver(page, FOLLOWER, 'log.client');
  await button(page, 'Send').click();
  await choicesOf(page).first().click();
  await expect(playground.answers).toContainText('OK');
  await button(page, 'Send').click();
  await expect(questionOf(page)).toContainText('sends entry 10');
});

for (const name of ['Run', 'Step', 'Kill the leader'])
  test(`${name} says that a decision is waiting`, async ({ page }) => {
    const reminder = page.getByText('Time and new faults are waiting for your decision.');
    await takeOver(page, FOLLOWER, 'log.client');
    await button(page, 'Send').click();
    await expect(questionOf(page)).toBeVisible();
    await expect(reminder).toBeHidden();
    await button(page, name).click();
    await expect(reminder).toBeInViewport(WHOLE);
    await choicesOf(page).first().click();
    await expect(page.locator('.takeover-verdict')).toContainText('Correct.');
    await expect(reminder).toBeHidden();
  });

test.describe('on a tablet in landscape', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 1024, height: 690 } });

  test('the choices leave room for Send, and do not take a tap that was meant for it', async ({
    page,
  }) => {
    await takeOver(page, FOLLOWER, 'log.client');
    const arrival = await page.locator('.takeover-turn').evaluateHandle((turn) => ({
      pointerEvents: new Promise((resolve) => {
        new MutationObserver(() => {
          const choice = turn.querySelector('.lesson-answers button');
          if (choice !== null) resolve(getComputedStyle(choice).pointerEvents);
        }).observe(turn, { childList: true });
      }),
    }));
    await button(page, 'Send').tap();
    expect(await arrival.evaluate(({ pointerEvents }) => pointerEvents)).toBe('none');
    await expect(choicesOf(page).last()).toBeInViewport(WHOLE);
    await expect(button(page, 'Send')).toBeInViewport(WHOLE);
    await choicesOf(page).first().tap();
    await expect(page.locator('.takeover-verdict')).toContainText('Correct.');
  });
});
