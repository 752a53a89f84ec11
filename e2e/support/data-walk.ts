/** Makes a seeded walk of writes, faults and time travel on a paused cluster, with Data open. */
import type { Locator, Page } from '@playwright/test';
import { elementAt } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import type { ClusterRow, DataSource } from '#protocol/data/data.ts';
import { defaultRunOptions, newRunSpec } from './engine.ts';
import { pausedLink } from './paused-link.ts';
import { expect, type Playground } from './playground.ts';
import { caughtUp, step } from './random-journey.ts';
import { connectToWorker } from './simulation-worker.ts';
import { stopPainting } from './without-painting.ts';

export const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'] as const;
const START_MICROS = 3_050_000;
/** A put takes about this many state changes to reach every member. */
const STEPS_PER_BATCH = 8;
const BATCHES_MAX = 10;
/** Only ends the wait for a view that stays wrong. */
const CHECK_MILLIS = 30_000;

/** The view's part in a walk. */
export interface WalkedView {
  /** Stores a value that no other write uses, on any branch. */
  readonly write: (walk: DataWalk, value: string) => Promise<void>;
  readonly remove: (walk: DataWalk) => Promise<void>;
  /** Performs one action that reads the store, in a view that does not follow it automatically. */
  readonly read?: (walk: DataWalk) => Promise<void>;
  /** Throws unless the screen agrees with the store. It is retried, since views update later. */
  readonly check: (walk: DataWalk) => Promise<void>;
  /** Whether the view is a dialog, which the branch controls would replace or cannot reach. */
  readonly isDialog?: boolean;
}

/** Clicks a control even if a dialog covers it. */
const click = (control: Locator): Promise<void> => control.first().dispatchEvent('click');

export class DataWalk {
  readonly playground: Playground;
  readonly page: Page;
  readonly ask: DataSource['ask'];
  /** The member whose store the view must show. */
  endpoint: string = MEMBERS[0];
  /** Counts the moves to a different branch or an earlier time. */
  jumps = 0;
  readonly #seed: number;
  readonly #log: string[] = [];
  #writes = 0;

  private constructor(playground: Playground, ask: DataSource['ask'], seed: number) {
    this.playground = playground;
    this.page = playground.page;
    this.ask = ask;
    this.#seed = seed;
  }

  /** Opens a paused, healthy cluster that depends only on the seed. */
  static async open(playground: Playground, seed: number): Promise<DataWalk> {
    const spec = newRunSpec(seed, { ...defaultRunOptions(), enableV2: true });
    await playground.open(pausedLink(spec, START_MICROS, {}));
    await expect.poll(() => playground.seconds()).toBe(START_MICROS / 1e6);
    await stopPainting(playground.page);
    await playground.setStepSize('state');
    await playground.openPanel('Terminal');
    const ask = await connectToWorker(playground.page, () => caughtUp(playground));
    return new DataWalk(playground, ask, seed);
  }

  nextValue(): string {
    return `v${String(++this.#writes).padStart(2, '0')}`;
  }

  /** Returns the members that can be read. */
  async running(): Promise<readonly ClusterRow[]> {
    for (const member of MEMBERS) {
      const { error, rows } = await this.ask({ type: 'cluster', member });
      if (error === undefined) return rows.filter(({ status }) => status !== undefined);
    }
    throw new Error('the walk must leave a member running');
  }

  /** Steps until there is a leader and every running member has applied its whole log. */
  async settle(): Promise<void> {
    for (let batch = 0; batch < BATCHES_MAX; batch++) {
      await step(this.playground, STEPS_PER_BATCH);
      const states = (await this.running()).flatMap(({ status }) => status ?? []);
      const leader = states.find(({ role }) => role === 'leader');
      if (states.every(({ applied }) => applied === leader?.lastIndex)) return;
    }
    throw new Error(`the cluster did not settle in ${BATCHES_MAX * STEPS_PER_BATCH} steps`);
  }

  /** Runs a command in the terminal. `$URL` stands for the client URL of a running member. */
  async run(line: string): Promise<void> {
    const url = elementAt(elementAt(await this.running(), 0).clientUrls, 0);
    // A rewind can bring back a command that was still running.
    const interrupt = this.page.locator('button').filter({ hasText: /^Interrupt$/ });
    if (await interrupt.isVisible()) await click(interrupt);
    await expect(interrupt).toBeHidden();
    await this.page.locator('[aria-label="Command line"]').evaluate(
      async (input, text) => {
        // Unlike `fill`, this also works behind a dialog. The prototype's setter notifies React.
        Reflect.set(Reflect.getPrototypeOf(input) ?? input, 'value', text, input);
        input.dispatchEvent(new Event('input', { bubbles: true }));
        await Promise.resolve();
        input.dispatchEvent(
          new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }),
        );
      },
      line.replace('$URL', url),
    );
    await expect(interrupt).toBeVisible();
    await this.settle();
  }

  etcdctl(words: string): Promise<void> {
    return this.run(`etcdctl --endpoints=$URL ${words}`);
  }

  /** Selects the endpoint, even if its form is collapsed. */
  async chooseEndpoint(member: string): Promise<void> {
    const field = this.page.locator('.data-view label', { hasText: 'Endpoint' }).locator('select');
    const collapsed = this.page
      .locator('.data-view')
      .getByRole('button', { name: /watch/i, expanded: false });
    if (await collapsed.isVisible()) await collapsed.click();
    await field.selectOption(member);
    this.endpoint = member;
  }

  /** Performs an action in the Branches dialog, and returns its result. */
  async #inBranches<T>(act: (dialog: Locator) => Promise<T>): Promise<T> {
    const dialog = this.page.getByRole('dialog');
    await click(this.page.locator('.branches-button'));
    await expect(dialog.locator('.branch').first()).toBeVisible();
    const result = await act(dialog);
    if (await dialog.isVisible()) await this.page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
    return result;
  }

  /** Makes every kind of move in a seeded order, and checks the view after each step. */
  async walk(view: WalkedView): Promise<void> {
    const { page, playground } = this;
    const random = createPrng(this.#seed, 'data walk');
    const any = <T>(list: readonly T[]): T => elementAt(list, random.nextBelow(list.length));
    const others = (): readonly string[] => MEMBERS.filter((name) => name !== this.endpoint);
    const button = (label: string): Locator => page.locator(`button[aria-label^="${label}"]`);
    const now = async (): Promise<number> => (await this.ask({ type: 'traffic' })).at;
    const startedAt = await now();
    const shown = await page.locator('.data-view').last().elementHandle();

    const checked = async (name: string, act: () => Promise<unknown>): Promise<void> => {
      this.#log.push(name);
      await act();
      await caughtUp(playground);
      const where = `seed ${this.#seed}, endpoint ${this.endpoint}, after: ${this.#log.join(', ')}`;
      await expect(() => view.check(this))
        .toPass({ intervals: [50], timeout: CHECK_MILLIS })
        .catch((cause: unknown) => {
          throw new Error(`${where}\n\n${String(cause)}`);
        });
    };
    const jump = (name: string, act: () => Promise<unknown>): Promise<void> =>
      checked(name, () => {
        this.jumps++;
        return act();
      });
    // A follower would forward the request to a dead leader, where it is lost.
    const elect = async (): Promise<void> => {
      const hasLeader = (await this.running()).some(({ status }) => status?.role === 'leader');
      if (!hasLeader) await checked('step', () => this.settle());
    };
    const write = async (): Promise<void> => {
      await elect();
      const value = this.nextValue();
      await checked(`write ${value}`, () => view.write(this, value));
    };
    const remove = async (): Promise<void> => {
      await elect();
      await checked('delete', () => view.remove(this));
    };
    const read = async (): Promise<void> => {
      if (view.read !== undefined) await checked('read', async () => view.read?.(this));
    };
    const undo = (): Promise<void> => jump('undo', () => playground.timeline.press('Control+z'));
    const choose = (member: string): Promise<void> =>
      checked(`choose ${member}`, () => this.chooseEndpoint(member));
    const kill = (member: string): Promise<void> =>
      checked(`kill ${member}`, () => click(button(`Kill ${member}`)));
    const restart = async (): Promise<void> => {
      const running = (await this.running()).map(({ name }) => name);
      for (const member of MEMBERS.filter((name) => !running.includes(name))) {
        await checked(`restart ${member}`, () => click(button(`Restart ${member}`)));
        await checked('step', () => this.settle());
      }
    };
    const rewind = (): Promise<void> => {
      const count = any([3, 6, 9, 12]);
      return jump(`rewind ${count}`, async () => {
        for (let left = count; left > 0 && (await now()) > startedAt; left--) {
          await click(button('Step back'));
          await caughtUp(playground);
        }
      });
    };
    const otherBranches = (): Promise<readonly string[]> =>
      this.#inBranches((dialog) =>
        dialog.locator('.branch[aria-current="false"] strong').allTextContents(),
      );
    const switchTo = (branch: string): Promise<void> =>
      jump(`go to ${branch}`, () =>
        this.#inBranches(async (dialog) => {
          await click(dialog.getByRole('button', { name: new RegExp(`^Switch.*: ${branch}$`) }));
          await expect(
            dialog.locator('.branch[aria-current="false"]').getByText(branch, { exact: true }),
          ).toBeHidden();
        }),
      );
    /** Undoes the last action, and returns the branch that still has it. */
    const undoAndKeep = async (): Promise<string> => {
      const known = (await page.locator('.branches-button').isVisible())
        ? await otherBranches()
        : [];
      await undo();
      return elementAt(
        (await otherBranches()).filter((branch) => !known.includes(branch)),
        0,
      );
    };

    const moves: (() => Promise<void>)[] = [
      async () => {
        await write();
        await read();
        await remove();
      },
      async () => {
        await write();
        await kill(this.endpoint);
        await any([write, remove, rewind])();
        await restart();
      },
      async () => {
        const member = any(others());
        await kill(member);
        await write();
        await choose(member);
      },
      async () => {
        await choose(any(others()));
        await write();
        await read();
        await rewind();
      },
    ];
    if (view.isDialog !== true)
      moves.push(
        // Makes two branches with equal revisions and different values.
        async () => {
          await write();
          await read();
          const first = await undoAndKeep();
          if (view.read !== undefined) await undo();
          await write();
          await read();
          await switchTo(first);
        },
        async () => {
          await any([write, remove, () => kill(this.endpoint)])();
          await undo();
          await switchTo(any(await otherBranches()));
        },
      );

    await checked('open', () => Promise.resolve());
    while (moves.length > 0) {
      // Each move starts with all members running, so that a kill leaves a quorum.
      await restart();
      await elementAt(moves.splice(random.nextBelow(moves.length), 1), 0)();
    }
    expect(await shown?.evaluate((element) => element.isConnected), 'the view stayed open').toBe(
      true,
    );
  }
}
