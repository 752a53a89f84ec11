/** Remembers what a visitor was shown and asked for, and checks each new screen against that. */

import { assertDefined } from '#base/assert.ts';
import type { Action, Screen, Size } from '#web/store/time-laws/testing/visitor.ts';

const DIFFERENCES_MAX = 6;

interface PastAction {
  readonly action: Action;
  readonly before: Screen;
  readonly after: Screen;
}

/** A screen, and how many of its branch's actions had happened. */
export interface Moment {
  readonly screen: Screen;
  readonly done: number;
}

interface Branch {
  readonly actions: PastAction[];
  readonly seen: Moment[];
  head: Screen;
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

function differences(got: unknown, wanted: unknown, path: string): readonly string[] {
  if (got === wanted) return [];
  if (isObject(got) && isObject(wanted))
    return Object.keys({ ...got, ...wanted }).flatMap((key) =>
      differences(Reflect.get(got, key), Reflect.get(wanted, key), `${path}.${key}`),
    );
  const [a, b] = [got, wanted].map((value) => JSON.stringify(value ?? null).slice(0, 100));
  return [`  ${path} is ${a}, expected ${b}`];
}

export function check(law: string, holds: boolean): void {
  if (!holds) throw new Error(law);
}

export function checkEqual(law: string, got: object, wanted: object): void {
  const found = differences(got, wanted, '');
  check([law, ...found.slice(0, DIFFERENCES_MAX)].join('\n'), found.length === 0);
}

/** Ignores the branch, because branches share their past. */
export const checkSame = (law: string, got: Screen, wanted: Screen): void =>
  checkEqual(law, got, { ...wanted, branch: got.branch });

export class Model {
  readonly branches = new Map<number, Branch>();
  readonly bookmarks: Moment[] = [];
  readonly steps: { readonly size: Size; readonly from: Screen; readonly to: Screen }[] = [];
  screen: Screen;
  /** How many of the branch's actions have happened on the screen. */
  done = 0;
  puts = 0;

  constructor(screen: Screen) {
    this.screen = screen;
    this.branches.set(screen.branch, { actions: [], seen: [{ screen, done: 0 }], head: screen });
  }

  get branch(): Branch {
    return assertDefined(this.branches.get(this.screen.branch), 'a known branch');
  }

  get isPast(): boolean {
    return this.done < this.branch.actions.length || this.screen.now < this.branch.head.now;
  }

  /** Starts a branch that shares the history up to a moment. */
  fork(law: string, id: number, { screen, done }: Moment): void {
    check(`${law} starts a branch`, !this.branches.has(id));
    const { actions, seen } = this.branch;
    this.branches.set(id, {
      actions: actions.slice(0, done),
      seen: seen.filter((each) => each.done <= done && each.screen.now <= screen.now),
      head: screen,
    });
    this.screen = { ...screen, branch: id };
  }

  /** Accepts a screen that was reached by moving the clock. */
  travel(screen: Screen): void {
    check('law 5: moving in time keeps the branch', screen.branch === this.screen.branch);
    this.show(screen, this.branch.actions.filter(({ after }) => after.now <= screen.now).length);
  }

  /** Accepts a screen that must show the effects of exactly the first `done` actions. */
  show(screen: Screen, done: number): void {
    checkEqual('no law: the page reports a failure', screen.failures, []);
    this.screen = screen;
    this.done = done;
    this.#checkEffects();
    const { branch } = this;
    const first = branch.seen.find((each) => each.done === done && each.screen.now === screen.now);
    if (first === undefined) branch.seen.push({ screen, done });
    else checkSame('law 5: a moment looks as it first did', screen, first.screen);
    if (!this.isPast) branch.head = screen;
  }

  #checkEffects(): void {
    const { screen } = this;
    const down = new Set<string>();
    const values = new Set<string>();
    let isPartitioned = false;
    for (const { action } of this.branch.actions.slice(0, this.done)) {
      if (action.type === 'put') values.add(action.value);
      else if (action.type === 'kill') down.add(action.member);
      else if (action.type === 'restart') down.delete(action.member);
      else isPartitioned = action.type === 'isolate';
      if (action.type === 'repair') down.clear();
    }
    checkEqual(
      'law 1: exactly the actions so far have happened',
      {
        down: screen.down.join(),
        isPartitioned: screen.isPartitioned,
        otherPuts: screen.values.filter((value) => !values.has(value)),
      },
      { down: [...down].toSorted().join(), isPartitioned, otherPuts: [] },
    );
  }
}
