/**
 * Page object that locates elements by role and name. Every test also fails on a console error, a
 * page error or a CSP violation.
 */
import { expect, type Locator, type Page } from '@playwright/test';
import type { RunOptions } from '#sim/run/options.ts';
import { defaultRunOptions, newRunSpec, runToFragment } from './engine.ts';
import { test as base } from './shared-tab.ts';

/** Collects console and page errors for the lifetime of a page. */
export function collectPageErrors(page: Page): readonly string[] {
  const problems: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') problems.push(`console: ${message.text()}`);
  });
  page.on('pageerror', (error) => problems.push(`page: ${error.message}`));
  return problems;
}

/** An open playground page. */
export class Playground {
  readonly page: Page;
  readonly #pace: string;

  /**
   * @param pace the speed to select once the cluster is serving, as a value of the speed selector
   */
  constructor(page: Page, pace = '1') {
    this.page = page;
    this.#pace = pace;
  }

  /**
   * Opens the page and waits for a leader. Without a URL fragment, also fast-forwards until the
   * cluster is serving.
   */
  async open(fragment = ''): Promise<void> {
    await this.page.goto(fragment === '' ? './' : `./#${fragment}`);
    if (fragment === '') await this.#untilServing(3);
    else await this.waitForLeader();
  }

  /** Opens a seeded, reproducible cluster through a link. The cluster is not stored. */
  async openCluster(seed: number, options: Partial<RunOptions> = {}): Promise<void> {
    const all = { ...defaultRunOptions(), ...options };
    await this.page.goto(`./#${runToFragment(newRunSpec(seed, all))}`);
    await this.#untilServing(all.nodes);
  }

  /**
   * Fast-forwards until there is a leader and all members have published their attributes, which
   * takes seconds at the default speed. As in etcd, a member partitioned before publishing serves
   * no requests.
   */
  async #untilServing(members: number): Promise<void> {
    const pace = this.page.getByLabel('Speed');
    await pace.selectOption('2');
    // Each member has one entry that adds it and one that publishes it. The term's first entry and
    // the cluster version make two more.
    await this.#untilHeadline('Commit index: (\\d+)\\.', 2 * members + 2, 60_000);
    await pace.selectOption(this.#pace);
  }

  get headline(): Locator {
    return this.page.getByRole('status').and(this.page.locator('.headline'));
  }

  /**
   * Returns a member in the cluster view. Its accessible name includes its role, term and state.
   */
  member(name: string): Locator {
    return this.page
      .getByRole('region', { name: 'Cluster view' })
      .getByRole('button', { name: new RegExp(`^${name}, `) });
  }

  /** Follows a link in the site header, which is inside a menu on a phone. */
  async goTo(
    name: 'Playground' | 'Course' | 'Build Raft' | 'Examples' | 'Analyze' | 'Docs',
  ): Promise<void> {
    const header = this.page.getByRole('banner');
    const menu = header.getByRole('button', { name: 'Menu', expanded: false });
    await expect(header).toBeVisible();
    if (await menu.isVisible()) await menu.click();
    await header.getByRole('link', { name, exact: true }).click();
  }

  get lastLine(): Locator {
    return this.page.getByTitle('Last command').locator('code');
  }

  /**
   * Waits for the headline to name a leader, and returns the leader and term. A split vote makes
   * an election take at least twice as long, so the timeout only catches hangs. The controller's
   * tests cover election time at each speed.
   */
  async waitForLeader(
    options: { readonly after?: number; readonly timeout?: number } = {},
  ): Promise<{ readonly leader: string; readonly term: number }> {
    const [, term = '', leader = ''] = await this.#untilHeadline(
      '^(?=\\S+ is leader in term (\\d+)\\.)(\\S+)',
      (options.after ?? 0) + 1,
      options.timeout ?? 30_000,
    );
    return { leader, term: Number(term) };
  }

  /**
   * Waits until the number that `pattern` captures from the headline is at least `least`. Polls
   * inside the page to avoid costly round trips.
   * @returns the match
   */
  async #untilHeadline(
    pattern: string,
    least: number,
    timeout: number,
  ): Promise<readonly string[]> {
    const found = await this.page.waitForFunction(
      (wanted) => {
        const said = document.querySelector('.headline')?.getAttribute('aria-label') ?? '';
        const match = new RegExp(wanted.pattern, 'u').exec(said);
        return match !== null && Number(match[1]) >= wanted.least ? [...match] : undefined;
      },
      { pattern, least },
      // Polling on animation frames would make the browser render 60 frames per second.
      { timeout, polling: 20 },
    );
    return (await found.jsonValue()) ?? [];
  }

  /** The line showing the run's member count, seed and profile. */
  get runLine(): Locator {
    return this.page.getByText(/^\d+ members? · seed \d+ · etcd /);
  }

  /**
   * Performs an action that starts a new run, then waits until that run is shown and has a leader.
   * Anything done sooner would go to the old run.
   */
  async begin(
    another: () => Promise<unknown>,
    options: { readonly timeout?: number } = {},
  ): Promise<void> {
    const before = (await this.runLine.textContent()) ?? '';
    await another();
    await expect(this.runLine).not.toHaveText(before, options);
    await this.waitForLeader();
  }

  /** Selects a member and clicks one of its buttons. */
  async clickMemberAction(
    name: string,
    button: 'Kill' | 'Restart' | 'Freeze' | 'Thaw' | 'Isolate' | 'Time out now',
  ): Promise<void> {
    const card = this.page.getByRole('region', { name, exact: true });
    // Click the disc, because the gap between it and the name is background.
    if (!(await card.isVisible())) await this.member(name).locator('.disc').click();
    await card.getByRole('button', { name: button }).click();
    // The card closes automatically when it overlaps the ring.
    if (await card.isVisible()) await card.getByRole('button', { name: 'Close' }).click();
  }

  get requestForm(): Locator {
    return this.page.getByRole('form', { name: 'Request' });
  }

  get answers(): Locator {
    return this.page.getByRole('list', { name: 'Responses' });
  }

  async openRequests(): Promise<void> {
    await this.openPanel('Client');
    await expect(this.requestForm).toBeVisible();
  }

  /** The list of active watches. */
  get watches(): Locator {
    return this.page.getByRole('list', { name: 'Watches' });
  }

  /**
   * Sends a request through the form and returns its item in the list of responses or watches. A
   * response is only listed while it is the latest one or still in progress.
   */
  async request(
    what: 'put' | 'get' | 'delete' | 'watch',
    key: string,
    options: { readonly value?: string; readonly through?: string } = {},
  ): Promise<Locator> {
    await this.openRequests();
    const form = this.requestForm;
    await form.getByRole('button', { name: new RegExp(`^${what}$`, 'i') }).click();
    await form.getByLabel('Key', { exact: true }).fill(key);
    if (options.value !== undefined) await form.getByLabel('Value').fill(options.value);
    if (options.through !== undefined)
      await form.getByRole('combobox', { name: 'Member' }).selectOption(options.through);
    await form.getByRole('button', { name: 'Send' }).click();
    if (what === 'watch') return this.watches.locator('> li').filter({ hasText: key }).last();
    // Until this request is listed, the first item is the previous one, whose text could satisfy an
    // assertion.
    return this.answers
      .getByRole('listitem')
      .first()
      .filter({ hasText: `${what === 'delete' ? 'del' : what} ${key}` });
  }

  get terminal(): Locator {
    return this.page.getByRole('region', { name: 'Terminal' });
  }

  /** Shows a panel. In the playground it is a tab or always open, and in a lesson a toggle. */
  async openPanel(name: 'Log' | 'Client' | 'Details' | 'Terminal'): Promise<void> {
    const control = (isOpen: boolean): Locator =>
      this.page
        .getByRole('button', { name, exact: true, pressed: isOpen })
        .or(
          this.page.getByRole('tab', {
            name: name === 'Details' ? 'Events' : name,
            exact: true,
            selected: isOpen,
          }),
        )
        .first();
    const shown = name === 'Log' ? this.page.locator('.log-card') : control(true);
    // A lesson may open the panel on its own, in which case the click would close it.
    await expect(async () => {
      if (!(await shown.isVisible()) && (await control(false).isVisible()))
        await control(false).click({ timeout: 5_000 });
      await expect(shown).toBeVisible({ timeout: 1_000 });
    }).toPass({ timeout: 30_000 });
  }

  /** Runs a command in the terminal once the previous one has finished. */
  async type(line: string): Promise<void> {
    await this.openPanel('Terminal');
    await expect(
      this.terminal.getByRole('button', { name: 'Interrupt', exact: true }),
    ).toBeHidden();
    const input = this.page.getByRole('textbox', { name: 'Command line' });
    await input.fill(line);
    await input.press('Enter');
  }

  get output(): Locator {
    return this.page.getByRole('log', { name: 'Terminal output' });
  }

  async pause(): Promise<void> {
    const time = this.page.getByRole('region', { name: 'Time' });
    const pause = time.getByRole('button', { name: 'Pause', exact: true });
    const run = time.getByRole('button', { name: 'Run', exact: true });
    // Both buttons are disabled during startup. Click only once, since a second click could resume
    // the run.
    await expect(pause.or(run)).toBeEnabled();
    if (await pause.isVisible()) await pause.click();
    await expect(run).toBeVisible();
    await this.drawn();
  }

  /** Waits for pending updates to render. The clock and animations update on the next frame. */
  async drawn(): Promise<void> {
    await this.page.evaluate(
      () =>
        new Promise<void>((resolve) => {
          requestAnimationFrame(() => requestAnimationFrame(() => resolve()));
        }),
    );
  }

  /** Presses `b`, and types a caption or keeps the default name. */
  async bookmark(caption?: string): Promise<void> {
    const dialog = this.page.getByRole('dialog');
    await this.page.keyboard.press('b');
    await expect(dialog.getByRole('textbox').first()).toBeFocused();
    if (caption !== undefined) await this.page.keyboard.insertText(caption);
    await this.page.keyboard.press(caption === undefined ? 'Escape' : 'Enter');
    await expect(dialog).toBeHidden();
  }

  async resume(): Promise<void> {
    const time = this.page.getByRole('region', { name: 'Time' });
    await time.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(time.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  }

  /** The timeline slider, whose value is the displayed virtual time. */
  get timeline(): Locator {
    return this.page.getByRole('slider', { name: 'Timeline position' });
  }

  /** Returns the displayed virtual time in seconds. */
  async seconds(): Promise<number> {
    return Number.parseFloat((await this.timeline.getAttribute('aria-valuetext')) ?? '');
  }

  /**
   * Steps forward until the clock changes. A step covers one event, which may be less than the
   * clock's 1 ms resolution away.
   */
  async stepUntilLater(step: () => Promise<void>): Promise<void> {
    const before = await this.seconds();
    await this.#stepUntil(step, (now) => now > before);
  }

  /** Steps backward until the clock changes. */
  async stepUntilEarlier(step: () => Promise<void>): Promise<void> {
    const before = await this.seconds();
    await this.#stepUntil(step, (now) => now < before);
  }

  async #stepUntil(
    step: () => Promise<void>,
    isThere: (seconds: number) => boolean,
  ): Promise<void> {
    await expect(async () => {
      await step();
      // A step requested while the previous one is pending replaces it.
      await expect.poll(async () => isThere(await this.seconds()), { timeout: 2_000 }).toBe(true);
    }).toPass({ timeout: 30_000 });
  }

  /** Goes offline and clears the HTTP cache, so that only the site's own cache remains. */
  async goOffline(): Promise<void> {
    const context = this.page.context();
    await context.setOffline(true);
    await (await context.newCDPSession(this.page)).send('Network.clearBrowserCache');
  }

  async setSpeed(label: string): Promise<void> {
    await this.page.getByLabel('Speed').selectOption({ label });
  }

  async toggleTimeMenu(): Promise<void> {
    await this.page.getByRole('button', { name: 'More time controls' }).click();
  }

  async setStepSize(size: 'event' | 'message' | 'state' | 'term'): Promise<void> {
    await this.toggleTimeMenu();
    await this.page.getByLabel('Step size').selectOption(size);
    await this.toggleTimeMenu();
  }
}

/** Options for `test.use` that enable animations, as most users see them. */
export const FULL_MOTION = { contextOptions: { reducedMotion: 'no-preference' } } as const;

interface Fixtures {
  readonly playground: Playground;
  /**
   * Speed once the cluster is serving: `1` for real time, or `adaptive` for tests that need to see
   * messages in flight.
   */
  readonly pace: string;
}

/** Test function with a `playground` fixture that fails on browser errors. */
export const test = base.extend<Fixtures>({
  pace: ['1', { option: true }],
  playground: async ({ page, pace }, use) => {
    const problems = collectPageErrors(page);
    await use(new Playground(page, pace));
    expect(problems).toEqual([]);
  },
});

export { expect };
