/**
 * Playing a world as a generator of demands: the same code runs with members in this thread and with members in
 * workers, and both give the same trace.
 */

import type { SimTime } from '#base/brand.ts';
import type { Plain } from '#base/plain.ts';
import type { MemberResult } from '#sim/state/node-host.ts';
import type { Condition } from '#sim/conditions/condition.ts';
import type { Question } from '#sim/conditions/answers.ts';
import type { Instant, World } from '#sim/world/world.ts';

/** What the driver has to do. */
export type Demand =
  /** A new cluster begins: end all members that there are. */
  | { readonly type: 'reset'; readonly world: World }
  /**
   * Time is about to pass up to `until`. Who keeps to a clock waits, and may give the world commands meanwhile; then it
   * says that the time has not come: something is to be played before.
   */
  | { readonly type: 'pass'; readonly until: SimTime; readonly world: World }
  /** Do the work of an instant. */
  | { readonly type: 'work'; readonly instant: Instant; readonly world: World }
  /** Ask members. */
  | { readonly type: 'ask'; readonly questions: readonly Question[] }
  /** An instant was played: whoever looks on sees the world as it is now. */
  | { readonly type: 'played'; readonly instant: Instant; readonly world: World }
  /** A line of the file is about to be read, counted from 1. */
  | { readonly type: 'line'; readonly line: number; readonly world: World | undefined };

/**
 * The driver's reply: nothing to a reset and an instant that was played, the members' results to work, one answer for
 * each question.
 */
export type Supply =
  | { readonly type: 'reset' }
  | { readonly type: 'played' }
  | { readonly type: 'passed'; readonly come: boolean }
  /** `next`: the line that is read instead; left out, this one. */
  | { readonly type: 'line'; readonly next?: number }
  | { readonly type: 'results'; readonly results: readonly MemberResult[] }
  | { readonly type: 'answers'; readonly answers: readonly Plain[] };

export type Steps<T> = Generator<Demand, T, Supply>;

/** Longest virtual time that a command in the foreground may take. */
export const COMMAND_MICROS_MAX = 3600 * 1_000_000;

/** Lets the driver keep time. @returns whether `until` has come; if not, the world may have something to play before */
function* passed(world: World, until: SimTime): Steps<boolean> {
  const supply = yield { type: 'pass', until, world };
  return supply.type !== 'passed' || supply.come;
}

/** Lets time pass up to `until`, before which nothing is to be played. @returns false if there is something now */
export function* passTo(world: World, until: SimTime): Steps<boolean> {
  if (!(yield* passed(world, until))) return false;
  world.advanceTo(until);
  return true;
}

/** Plays the next instant, if there is one. */
export function* playNext(world: World): Steps<void> {
  const next = world.nextInstantAt();
  if (next === undefined) return;
  yield* passed(world, next);
  const instant = world.collect();
  const supply = yield { type: 'work', instant, world };
  if (supply.type !== 'results') throw new TypeError(`results were asked for, not ${supply.type}`);
  world.complete(supply.results);
  yield { type: 'played', instant, world };
}

/** Plays what lies before `at`, so that a command given then comes first at that time. */
export function* playBefore(world: World, at: SimTime): Steps<void> {
  do {
    for (let next = world.nextInstantAt(); next !== undefined && next < at; next = world.nextInstantAt()) yield* playNext(world);
  } while (!(yield* passTo(world, at)));
}

/** Whether a condition holds now. */
export function* holds(world: World, condition: Condition): Steps<boolean> {
  condition.played(undefined);
  for (;;) {
    const look = condition.look(world);
    if (look.type === 'value') return look.holds;
    const supply = yield { type: 'ask', questions: look.questions };
    if (supply.type !== 'answers') throw new TypeError(`answers were asked for, not ${supply.type}`);
    for (const [i, question] of look.questions.entries()) condition.answer(question, supply.answers[i]);
  }
}
