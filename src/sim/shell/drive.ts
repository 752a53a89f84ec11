/**
 * Drives a simulator for a shell, running steps until one of the shell's waits completes and then
 * resolving it.
 */

import { simTime, MICROS_PER_SECOND } from '#base/brand.ts';
import type { Serializable } from '#base/serializable.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import {
  COMMAND_MICROS_MAX,
  holds,
  passTo,
  playNext,
  type DriverGenerator,
} from '#sim/hosts/driver-requests.ts';
import type { ShellSession } from '#sim/shell/session.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** The result of a wait, or undefined while it is pending. */
type WaitResult = { readonly answer: Serializable } | undefined;

/** A wait that requests a different run. */
export type NewRun = Extract<JobWait, { readonly type: 'new' | 'load' }>;

/**
 * Runs until `isDone` returns true. Returns an error message if that cannot happen.
 * @param begin replaces the current run, or returns an error message
 */
export function* driveSession(
  session: ShellSession,
  place: { readonly sim: () => Simulator; readonly now: () => number },
  isDone: () => boolean,
  begin: (wanted: NewRun) => DriverGenerator<string | undefined>,
): DriverGenerator<string | undefined> {
  const limit = place.now() + COMMAND_MICROS_MAX;
  /** Tickets of the waits for which a step has run. */
  let served = new Set<number>();
  while (!isDone()) {
    let answered = false;
    for (const { ticket, wait } of session.waits()) {
      if (wait.type === 'new' || wait.type === 'load') {
        const refusal = yield* begin(wait);
        session.answer(ticket, refusal ?? true);
        return yield* driveSession(session, place, isDone, begin);
      }
      const verdict = yield* checkWait(place.sim(), wait, served.has(ticket));
      if (verdict === undefined) continue;
      session.answer(ticket, verdict.answer);
      answered = true;
    }
    if (answered) continue;
    served = new Set(session.waits().map((w) => w.ticket));
    const stuck = yield* advance(session, place.sim(), limit);
    if (stuck !== undefined) return stuck;
  }
  return undefined;
}

/** @param wasPlayed whether a step has run since the wait began */
export function* checkWait(
  sim: Simulator,
  wait: JobWait,
  wasPlayed: boolean,
): DriverGenerator<WaitResult> {
  const hasPassed = (at: number): boolean => {
    const next = sim.nextStepAt();
    return sim.now >= at && (next === undefined || next > at);
  };
  switch (wait.type) {
    case 'new':
    case 'load':
      return undefined;
    case 'applied':
    case 'step':
      return wasPlayed ? { answer: true } : undefined;
    case 'process':
      return wait.isReady() ? { answer: true } : undefined;
    case 'time':
      return hasPassed(wait.at) ? { answer: true } : undefined;
    case 'condition':
      if (yield* holds(sim, wait.condition)) return { answer: true };
      return hasPassed(wait.limit) ? { answer: false } : undefined;
    case 'break':
      return {
        answer: {
          text: 'breakpoints work only in the browser terminal: use play until here',
          failed: true,
        },
      };
    case 'ask': {
      const supply = yield { type: 'ask', questions: [wait.question] };
      if (supply.type !== 'answers') throw new TypeError(`expected answers, got ${supply.type}`);
      return { answer: supply.answers[0] };
    }
  }
}

/** Runs one step, or advances time to the next wait deadline. */
function* advance(
  session: ShellSession,
  sim: Simulator,
  limit: number,
): DriverGenerator<string | undefined> {
  const waits = session.waits();
  const next = sim.nextStepAt();
  let until = Infinity;
  for (const { wait } of waits) {
    if (wait.type === 'time') until = Math.min(until, wait.at);
    if (wait.type === 'condition') until = Math.min(until, wait.limit);
  }
  if (waits.length === 0) return 'the command is blocked, and no pending event can unblock it';
  if (Math.min(next ?? Infinity, until) > limit)
    return `the command did not finish within ${COMMAND_MICROS_MAX / MICROS_PER_SECOND} s of virtual time`;
  if (next !== undefined && next <= until) yield* playNext(sim);
  else yield* passTo(sim, simTime(Math.max(sim.now, until)));
  return undefined;
}
