/**
 * A seeded walk between runs and tabs, with a model of the runs that the user has changed. It
 * knows nothing about storage, and tells runs apart by their keys, which are unique in a walk.
 */

import { elementAt } from '#base/assert.ts';
import { describeError } from '#base/error-message.ts';
import { createPrng } from '#base/prng.ts';

/** The keys that the walk has put on one branch, in order. */
export type Keys = readonly string[];

/** Finds the walk's keys in a text. */
export const keysIn = (text: string): Keys => [...new Set(text.match(/w\d\d/g))].toSorted();

/** Each of these moves opens a run that has none of the walk's keys. */
const OPENINGS = ['newCluster', 'link', 'runFile', 'scenario', 'example', 'lesson'] as const;
export type Opening = (typeof OPENINGS)[number];

export interface WalkedTab {
  /** An example or a lesson is continued in the playground. */
  open(what: Opening): Promise<void>;
  /** Looks at an example, and returns to the playground. */
  visitExample(): Promise<void>;
  put(key: string): Promise<void>;
  undo(): Promise<void>;
  /** Does nothing in the tab's first history entry. */
  back(): Promise<void>;
  reload(): Promise<void>;
  close(): Promise<void>;
  look(): Promise<{ readonly keys: Keys; readonly branches: number }>;
  /** Opens every listed run, and returns the keys on each of its branches. */
  readAllRuns(): Promise<readonly (readonly Keys[])[]>;
}

/** A changed run, as its branches. The last is the current one. */
type Run = Keys[];

interface Tab {
  readonly page: WalkedTab;
  /** Undefined if the shown run is unchanged. */
  run: Run | undefined;
  /** Whether Undo has no command to revert, and so restores the replaced run. */
  isEmpty: boolean;
}

/** The page's log shows only the last few entries of a branch. */
const KEYS_MAX = 3;

const MOVES = [
  ...OPENINGS,
  ...(['visitExample', 'undo', 'undo', 'back', 'back', 'reload', 'reload'] as const),
  ...(['otherTab', 'otherTab', 'closeTab'] as const),
];

function expectSame(what: string, found: unknown, expected: unknown): void {
  const [a, b] = [JSON.stringify(found), JSON.stringify(expected)];
  if (a !== b) throw new Error(`${what}: found ${a}, but expected ${b}`);
}

const screenOf = (run: Run = [[]]) => ({ keys: run.at(-1) ?? [], branches: run.length });
const sorted = (runs: readonly (readonly Keys[])[]): readonly string[] =>
  runs.map((run) => run.map((keys) => keys.join(' ')).join(' | ')).toSorted();

class Walk {
  readonly log: string[] = [];
  readonly #openTab: () => Promise<WalkedTab>;
  readonly #runs: Run[] = [];
  /** The first is in front. */
  readonly #tabs: Tab[] = [];
  #lastKey = 9;

  constructor(openTab: () => Promise<WalkedTab>) {
    this.#openTab = openTab;
  }

  get #tab(): Tab {
    return elementAt(this.#tabs, 0);
  }

  async addTab(): Promise<void> {
    this.#tabs.unshift({ page: await this.#openTab(), run: undefined, isEmpty: false });
    await this.#recognize();
  }

  async put(): Promise<void> {
    if (screenOf(this.#tab.run).keys.length === KEYS_MAX) return;
    const [tab, key] = [this.#tab, `w${++this.#lastKey}`];
    this.log.push(`put ${key}`);
    await tab.page.put(key);
    if (tab.run === undefined) this.#runs.push((tab.run = [[]]));
    tab.run.push([...(tab.run.pop() ?? []), key]);
    tab.isEmpty = false;
    await this.#check();
  }

  async move(move: (typeof MOVES)[number]): Promise<void> {
    const tab = this.#tab;
    if (move === 'undo' && !tab.isEmpty) return this.#branch();
    this.log.push(move);
    if (move === 'otherTab' || move === 'closeTab') {
      if (move === 'closeTab') await this.#tabs.shift()?.page.close();
      if (this.#tabs.length < (move === 'closeTab' ? 1 : 2)) return this.addTab();
      this.#tabs.reverse();
    } else if (move === 'undo' || move === 'back') {
      await tab.page[move]();
      await this.#recognize();
    } else if (move === 'reload' || move === 'visitExample') await tab.page[move]();
    else {
      await tab.page.open(move);
      tab.run = undefined;
      tab.isEmpty = move === 'newCluster' || move === 'scenario';
    }
    await this.#check();
  }

  /** Closes all tabs, and compares the stored runs with the model. */
  async finish(): Promise<void> {
    this.log.push('read all runs');
    for (const { page } of this.#tabs) await page.close();
    const found = await (await this.#openTab()).readAllRuns();
    const changed = found.filter((run) => run.flat().length > 0);
    expectSame('the stored runs', sorted(changed), sorted(this.#runs));
  }

  /** Undoes a put. The run's first key stays, because it identifies the run. */
  async #branch(): Promise<void> {
    const tab = this.#tab;
    while (screenOf(tab.run).keys.length < 2) await this.put();
    this.log.push('undo');
    await tab.page.undo();
    tab.run?.push(screenOf(tab.run).keys.slice(0, -1));
    await this.#check();
  }

  /** Accepts any run that is whole and that no other tab has. */
  async #recognize(): Promise<void> {
    const tab = this.#tab;
    const [first] = (await tab.page.look()).keys;
    const others = this.#tabs.slice(1).map(({ run }) => run);
    tab.run = this.#runs.find((run) => run[0]?.[0] === first && !others.includes(run));
    tab.isEmpty = false;
    await this.#check();
  }

  async #check(): Promise<void> {
    expectSame('the shown run', await this.#tab.page.look(), screenOf(this.#tab.run));
  }
}

/**
 * Makes every kind of move once per round, in a random order and with puts in between. Rejects with
 * the moves so far if a run is lost, incomplete or stored twice.
 * @param openTab opens a tab at the plain address
 * @param rounds at most 2, so that the walk stays within the number of runs that are kept
 */
export async function walkBetweenRuns(
  seed: number,
  rounds: 1 | 2,
  openTab: () => Promise<WalkedTab>,
): Promise<void> {
  const random = createPrng(seed, 'run walk');
  const moves = Array.from({ length: rounds }, () => MOVES).flat();
  const walk = new Walk(openTab);
  try {
    await walk.addTab();
    while (moves.length > 0) {
      if (random.nextBelow(2) === 0) await walk.put();
      await walk.move(elementAt(moves.splice(random.nextBelow(moves.length), 1), 0));
    }
    await walk.finish();
  } catch (error) {
    throw new Error(`${describeError(error)}\nMoves: ${walk.log.join(', ')}`, { cause: error });
  }
}
