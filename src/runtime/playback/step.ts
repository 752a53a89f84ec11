/** The Step button: advances a paused run by an event, a message, a state change or a term. */

import type { StepSize } from '#protocol/controller.ts';
import type { StopPredicate } from '#runtime/playback/playback.ts';
import type { Action } from '#runtime/run/actions.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';

/** Maximum number of simulation steps in one manual step. */
const SIM_STEPS_MAX = 20_000;
/** Maximum virtual time that one manual step advances, in µs. */
const STEP_MICROS_MAX = 60_000_000;
/** Length of a step in which nothing changes. The user would not expect to skip a full minute. */
const IDLE_MICROS = 2_000_000;

/** Returns how long to wait for a state change: long enough for any election timer to expire. */
function stateMicrosMax({ sim: { options } }: LiveRun): number {
  return Math.max(IDLE_MICROS, 2 * options.electionMicros);
}

/**
 * Advances the run by one manual step of the given size.
 * @param lastAction returns the run's latest action. A step ends once a new one has been applied.
 */
export async function playStep(
  run: LiveRun,
  size: StepSize,
  stops: StopPredicate,
  lastAction?: () => Action | undefined,
): Promise<void> {
  const limit = run.moment + (size === 'state' ? stateMicrosMax(run) : STEP_MICROS_MAX);
  const isDone = stepCondition(run, size);
  for (let n = 0; n < SIM_STEPS_MAX; n++) {
    if ((run.sim.nextStepAt() ?? Infinity) > limit) {
      // Time passes even if every member is down.
      if (n === 0) run.playhead = run.moment + IDLE_MICROS;
      return;
    }
    if (!(await run.runNextStep()) || (await stops(run))) return;
    const action = run.sim.lastCommandAt === run.played ? lastAction?.() : undefined;
    if (action !== undefined && run.played < action.after) continue;
    if (run.played === action?.after || isDone()) return;
  }
}

/**
 * Serializes the state that a state-change step compares: network partitions and each member's
 * lifecycle, role, term, vote, leader, last entry and commit index.
 */
function statesOf(run: LiveRun): string {
  const { slots, links } = run.sim.core;
  const members = slots.map(({ life, status }) =>
    status === undefined
      ? life
      : [
          life,
          status.role,
          status.term,
          status.vote,
          status.lead,
          status.lastIndex,
          status.lastTerm,
          status.commit,
        ].join('/'),
  );
  return [...members, links.sides.map((side) => side.join(',')).join('|')].join(' ');
}

/**
 * Returns the IDs of individually drawn messages. Heartbeats count, because an idle cluster has
 * nothing else to step to.
 */
const drawnMessages = (run: LiveRun): ReadonlySet<number> =>
  new Set(run.flights.look().messages.map((message) => message.id));

/**
 * Returns a predicate, called after each simulation step, that reports whether the manual step is
 * done.
 */
function stepCondition(run: LiveRun, size: StepSize): () => boolean {
  const termOf = (): number => Math.max(0, ...run.sim.core.slots.map((s) => s.status?.term ?? 0));
  const term = termOf();
  const states = statesOf(run);
  let before = drawnMessages(run);
  return () => {
    if (size === 'term') return termOf() > term;
    if (run.requests.endedAt === run.played) return true;
    if (size === 'state') return statesOf(run) !== states;
    const now = drawnMessages(run);
    const arrived = [...before].some((id) => !now.has(id));
    const sent = [...now].some((id) => !before.has(id));
    before = now;
    return size === 'message' ? arrived : arrived || sent || run.lastFacts > 0;
  };
}
