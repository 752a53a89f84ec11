/** Dependencies for resolving shell waits, which are checked after each step. */

import type { BreakAction } from '#terminal/sim-command.ts';
import type { Serializable } from '#base/serializable.ts';
import type { ConditionQuery } from '#sim/conditions/evaluate-on-sim.ts';
import type { BreakCommandResult, JobWait } from '#sim/conditions/waits.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

export interface WaitSources {
  readonly sim: () => Simulator;
  /** Returns the playback position in virtual µs, which is at or after the simulator's time. */
  readonly playhead: () => number;
  readonly ask: (question: ConditionQuery) => Promise<Serializable>;
  /** Handles `play break` commands. */
  readonly onBreak: (action: BreakAction) => Promise<BreakCommandResult>;
}

/**
 * Returns the result of a wait, or undefined if it is still pending.
 * @param hasPlayed whether a step has run since the wait started
 */
export async function resolveWait(
  wait: Exclude<JobWait, { readonly type: 'new' | 'load' }>,
  sources: WaitSources,
  hasPlayed: boolean,
): Promise<{ readonly answer: Serializable } | undefined> {
  const over = { answer: true };
  switch (wait.type) {
    case 'applied':
    case 'step':
      return hasPlayed ? over : undefined;
    case 'process':
      return wait.isReady() ? over : undefined;
    case 'time':
      return hasPassed(wait.at, sources) ? over : undefined;
    case 'ask':
      return { answer: await sources.ask(wait.question) };
    case 'break':
      return { answer: { ...(await sources.onBreak(wait.action)) } };
    case 'condition':
      if (await holds(wait, sources)) return over;
      return hasPassed(wait.limit, sources) ? { answer: false } : undefined;
  }
}

function hasPassed(at: number, { sim, playhead }: WaitSources): boolean {
  const next = sim().nextStepAt();
  return playhead() >= at && (next === undefined || next > at);
}

async function holds(
  { condition }: Extract<JobWait, { readonly type: 'condition' }>,
  { sim, ask }: WaitSources,
): Promise<boolean> {
  condition.played(undefined);
  const asked = sim();
  for (;;) {
    const look = condition.look(asked);
    if (look.type === 'value') return look.holds;
    for (const question of look.questions) condition.answer(question, await ask(question));
  }
}
