/** Checks the document after every change, so the result does not depend on the frame rate. */
import { expect, FULL_MOTION, test } from '../support/playground.ts';

test.use(FULL_MOTION);

/** Runs in the page. Collects each part's statements that the members' labels contradict. */
function watchForContradictions(): { found: Set<string>; checks: number; stop: () => void } {
  const texts = (selector: string, parent: ParentNode = document): string[] =>
    [...parent.querySelectorAll(selector)].map((each) => each.textContent.replaceAll('‑', '-'));
  const observer = new MutationObserver(() => {
    const members = [...document.querySelectorAll('.cluster-view-drawing .member')].map((each) => {
      const label = texts('text', each).join(' ');
      const [, log, commit] = /log (\d+) · commit (\d+)/.exec(label) ?? [];
      const [isUp, leads] = [each.matches('.life-up'), each.matches('.role-leader.life-up')];
      return { name: /etcd-\d/.exec(label)?.[0], isUp, leads, log, commit };
    });
    const leader = members.find(({ leads }) => leads);
    const check = (selector: string, isTrue: (text: string, at: number) => boolean): void => {
      for (const [at, text] of texts(selector).entries())
        if (!isTrue(text, at)) result.found.add(`${selector}: ${text}`);
    };
    check('.headline', (text) => {
      const [, name, commit] = /(etcd-\d) is leader(?:.*index: (\d+))?/.exec(text) ?? [];
      return name === leader?.name && (commit === undefined || commit === leader?.commit);
    });
    const logs = new Set(members.map(({ log }) => log));
    if (!logs.has(undefined))
      check('.log-status', (text) => text.includes('logs match') === (logs.size === 1));
    check('.key-table thead th + th', (text, at) => text.includes('down') !== members[at]?.isUp);
    const hasApplied = document.querySelector('.log-card [aria-label*="=fig, committed, applied"]');
    if (hasApplied) check('.key-table', (text) => text.includes('fig'));
    if (leader?.name !== lastLeader) check('.what-happened', (text) => text !== lastCaption);
    [lastLeader, lastCaption] = [leader?.name, texts('.what-happened')[0]];
    result.checks++;
  });
  let lastLeader: string | undefined;
  let lastCaption: string | undefined;
  const result = { found: new Set<string>(), checks: 0, stop: () => observer.disconnect() };
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  return result;
}

test('the members, headline, caption, log and stored values change together', async ({
  playground,
  page,
}) => {
  await playground.openCluster(7);
  const { term } = await playground.waitForLeader();
  const watcher = await page.evaluateHandle(watchForContradictions);
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const values = page.locator('.key-table').getByRole('cell');
  await click('Send');
  await expect(values).toHaveText(['fig', 'fig', 'fig']);
  await click('Kill the leader');
  await playground.waitForLeader({ after: term });
  await click('Repair everything');
  await expect(page.getByText('All 3 logs match')).toBeVisible();
  const result = await watcher.evaluate(({ found, checks, stop }) => {
    stop();
    return { found: [...found], checks };
  });
  expect(result.found).toEqual([]);
  expect(result.checks).toBeGreaterThan(3);
});
