/** A newcomer's first visit, at the default speed and with only visible, labeled controls. */
import type { Locator, Page } from '@playwright/test';
import { defaultRunOptions, newRunSpec, runToFragment } from '../support/engine.ts';
import { expect, test, type Playground } from '../support/playground.ts';

/** A way to operate controls. */
interface Input {
  press(control: Locator): Promise<void>;
  fill(field: Locator, text: string): Promise<void>;
  select(list: Locator, label: string): Promise<void>;
  chooseInMenu(item: Locator): Promise<void>;
}

const pointer = (action: 'click' | 'tap'): Input => ({
  press: (control) => control[action](),
  fill: (field, text) => field.fill(text),
  select: async (list, label) => {
    await list.selectOption({ label });
  },
  chooseInMenu: (item) => item[action](),
});

/** Reaches each control with Tab or the arrow keys, and never uses a shortcut. */
function keyboard({ keyboard: keys }: Page): Input {
  const moveTo = async (control: Locator, forward: string, back: string): Promise<void> => {
    await expect(control).toBeEnabled();
    for (let presses = 0; presses < 100; presses++) {
      const position = await control.evaluate((element) =>
        element.compareDocumentPosition(document.activeElement ?? document.body),
      );
      if (position === 0) return;
      // 4 is Node.DOCUMENT_POSITION_FOLLOWING.
      await keys.press((position & 4) === 0 ? forward : back);
    }
    throw new Error(`${control.toString()} cannot be reached with the keyboard`);
  };
  const tabTo = (control: Locator): Promise<void> => moveTo(control, 'Tab', 'Shift+Tab');
  return {
    press: async (control) => {
      await tabTo(control);
      await keys.press('Enter');
    },
    fill: async (field, text) => {
      await tabTo(field);
      await keys.press('ControlOrMeta+a');
      await keys.type(text);
    },
    select: async (list, label) => {
      await tabTo(list);
      // The initial cycles through the matching options. Typing the whole label would depend on
      // machine speed, because the browser forgets the typed prefix after a second.
      const selected = list.locator('option:checked');
      for (let presses = 0; presses < 10 && (await selected.textContent()) !== label; presses++)
        await keys.press(label.charAt(0));
      await expect(selected).toHaveText(label);
    },
    chooseInMenu: async (item) => {
      await moveTo(item, 'ArrowDown', 'ArrowUp');
      await keys.press('Enter');
    },
  };
}

async function journey(playground: Playground, input: Input, address = './'): Promise<void> {
  // Three elections at the default speed take over a minute on a busy machine.
  test.slow();
  const { page, requestForm: form, answers, watches } = playground;
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const copies = page.getByRole('table', { name: 'Each member’s copy of the keys' });
  const values = copies.getByRole('row', { name: /^fruit/ }).getByRole('cell');
  const log = page.getByRole('table', { name: 'Raft log' });
  const put = async (value: string): Promise<void> => {
    await input.press(button('Put'));
    await input.fill(form.getByLabel('Value'), value);
    await input.press(button('Send'));
    await expect(answers).toContainText(`put fruit ${value} → OK`);
    await expect(form.getByLabel('Value')).toHaveValue(value);
  };
  // A member cancels its watches after two to three seconds without a leader.
  const seeOrWatchAgain = async (value: string): Promise<void> => {
    await expect(watches).toContainText(
      new RegExp(`PUT ${value}|Watch ended fruit · etcd-\\d.*no leader`),
    );
    if (await button('Watch again').isVisible()) await input.press(button('Watch again'));
  };

  await page.goto(address);
  await expect(page.getByText(/watch Raft keep its data consistent/)).toBeInViewport();
  for (const name of [
    'Kill the leader',
    'Kill etcd-1',
    'Kill etcd-2',
    'Kill etcd-3',
    'Send',
    'Raft paper',
  ])
    await expect(button(name)).toBeInViewport({ ratio: 0.99 });
  await expect(log).toBeInViewport({ ratio: 0.99 });

  // The form is prefilled, so the first click works.
  await input.press(button('Send'));
  await expect(answers).toContainText('put fruit fig → OK');
  await expect(page.locator('.client-result')).toHaveText('→ OK');
  await expect(answers).toBeInViewport({ ratio: 0.9 });
  await expect(values).toHaveText(['fig', 'fig', 'fig']);
  await expect(form.getByLabel('Value')).toHaveValue('pear');
  await input.press(button('Watch'));
  await input.press(button('Send'));
  await expect(watches).toContainText('Watching');

  const first = await playground.waitForLeader();
  await input.press(button('Kill the leader'));
  const second = await playground.waitForLeader({ after: first.term, timeout: 60_000 });
  await put('kiwi');
  // Only a split vote, which uses up a term, takes that long.
  if (second.term === first.term + 1) await expect(watches).toContainText('PUT kiwi');
  else await seeOrWatchAgain('kiwi');

  // Three members cannot survive a partition while one is down, so restart it first.
  await input.press(button(`Restart ${first.leader}`));
  await expect(values).toHaveText(['kiwi', 'kiwi', 'kiwi']);
  // The member serves no clients until this entry is committed, and a partition could discard it.
  const published = new RegExp(`publish ${first.leader}, committed`);
  await expect(log.getByRole('cell', { name: published }).first()).toBeAttached();
  await input.press(button('Partition the network'));
  await input.chooseInMenu(page.getByRole('menuitem', { name: 'Isolate the leader' }));
  await playground.waitForLeader({ after: second.term, timeout: 60_000 });
  await put('pear');
  await expect(values.filter({ hasText: 'stale' })).toHaveText([/kiwi/]);

  await input.press(button('Get'));
  await input.select(form.getByRole('combobox', { name: 'Member' }), `to ${second.leader}`);
  await input.select(form.getByLabel('Consistency'), 'Serializable');
  await input.press(button('Send'));
  await expect(answers).toContainText(/get fruit.*kiwi.*This result is stale/);

  await input.press(button('Repair everything'));
  await expect(values).toHaveText(['pear', 'pear', 'pear']);
  // The seed decides whether the watch was on the isolated member.
  await seeOrWatchAgain('pear');
  await put('mango');
  await expect(watches).toContainText('PUT mango');
  await expect(page.getByText('All 3 logs match')).toBeVisible();
  const entries = (name: string): Promise<readonly string[]> =>
    log
      .getByRole('row', { name })
      .getByRole('cell', { name: /^index/ })
      .evaluateAll((cells) =>
        cells.map((cell) => cell.getAttribute('aria-label')?.replace(/, match$/, '') ?? ''),
      );
  await expect(async () => {
    const logs = await Promise.all(['etcd-1', 'etcd-2', 'etcd-3'].map(entries));
    expect(logs[0]).toContainEqual(expect.stringMatching(/fruit=pear, committed, applied/));
    expect(logs).toEqual([logs[0], logs[0], logs[0]]);
  }).toPass({ timeout: 30_000 });
}

test.describe('on a laptop', () => {
  test.use({ viewport: { width: 1280, height: 720 } });

  test('a newcomer writes, watches, breaks and repairs with the mouse', ({ playground }) =>
    journey(playground, pointer('click')));

  test('the same journey works with the keyboard alone', ({ playground, page }) =>
    journey(playground, keyboard(page)));

  test('the same journey works when split votes cancel the watch', ({ playground }) =>
    journey(
      playground,
      pointer('click'),
      `./#${runToFragment(newRunSpec(558, defaultRunOptions()))}`,
    ));
});

test('the suggestions lead through a write, a crash and a partition in the paper’s Raft', async ({
  playground,
  page,
}) => {
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  await playground.open();
  await button('Raft paper').click();
  await expect(playground.member('etcd-5')).toBeVisible();
  await playground.setSpeed('2×');
  await button('Try it: write a key').focus();
  for (const name of [
    'Try it: write a key',
    'Now kill this leader',
    'Now bring it back',
    'Now split the network',
    'Now write a new value',
  ]) {
    await expect(button(name)).toBeFocused();
    await button(name).press('Enter');
  }
  const copies = page.locator('.key-table').getByRole('cell');
  await expect(copies.filter({ hasText: 'fig stale' })).toHaveCount(2);
  await expect(page.locator('.event-list')).not.toContainText('healed');
  await button('Now heal the network').click();
  await expect(copies).toHaveText(['pear', 'pear', 'pear', 'pear', 'pear']);
  await expect(page.getByText('All 5 logs match')).toBeVisible();
  await expect(page.getByRole('cell', { name: /^index 2\b.*fruit=fig/ })).toHaveCount(5);
  await expect(page.locator('.suggested-action')).toHaveAttribute('href', /lesson=what-is-etcd/);

  await button('etcd 3.5').click();
  await expect(playground.member('etcd-5')).toBeHidden();
  await button('Restore previous cluster').click();
  await expect(button('Raft paper')).toHaveAttribute('aria-pressed', 'true');
  await expect(copies).toHaveText(['pear', 'pear', 'pear', 'pear', 'pear']);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the same journey works by touch', ({ playground }) => journey(playground, pointer('tap')));

  test('a short screen keeps the headline and a watch’s event in view', async ({
    playground,
    page,
  }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await playground.open();
    await page.getByRole('button', { name: 'Try it: write a key' }).tap();
    await expect(playground.answers).toContainText('revision 2');
    // The form is off the screen, so its response must not scroll the cluster away.
    await expect(page.getByRole('region', { name: 'Cluster view' })).toBeInViewport({
      ratio: 0.99,
    });

    const watch = await playground.request('watch', 'fruit');
    await expect(page.getByText(/fruit · open on/)).toBeVisible();
    await playground.request('put', 'fruit');
    await expect(watch.getByText('PUT pear')).toBeInViewport({ ratio: 0.9 });
    await expect(playground.headline).toBeInViewport({ ratio: 0.99 });
    await expect(page.getByRole('link', { name: /^New to Raft/ })).not.toBeInViewport();
  });
});
