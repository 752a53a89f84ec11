/**
 * Decision point analysis for the page: prepares the run to replay, and computes the result in
 * another thread.
 */

import {
  findDecisionPointSync,
  REPLAYS,
  type ReplayProgress,
} from '#analysis/decision-point/decide.ts';
import { formatShownCommand } from '#runtime/feed/shown-command.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import type { CheckpointCache } from '#runtime/time-travel/checkpoint-cache.ts';
import { isTrace } from '#runtime/explain/event-index.ts';
import { nameOf, type ExplainContext } from '#runtime/explain/context.ts';
import { decodeCheckpoint, encodeCheckpoint } from '#sim/simulator/checkpoint.ts';
import { decodeRunSpec, encodeRunSpec } from '#sim/commands/spec.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import type {
  QueriedOutcome,
  DecisionPointResult,
  ReplayedOutcome,
  DecisionPointInput,
} from '#protocol/explain/decision-point.ts';

/**
 * Virtual µs to replay before the outcome in a long run, and the longest run that is replayed from
 * the start.
 */
const LOOKBACK_MICROS = 20_000_000;
const SHORT_RUN_MICROS = 40_000_000;

/**
 * Returns the run to replay for an outcome, or undefined if the outcome is no longer retained.
 * @param at approximate time of the outcome (virtual µs)
 * @param head end of the branch
 */
export function replayedRun(
  asked: QueriedOutcome,
  at: number,
  {
    q,
    run,
    past,
    head,
  }: {
    readonly q: ExplainContext;
    readonly run: LiveRun;
    readonly past: CheckpointCache;
    readonly head: number;
  },
): DecisionPointInput | undefined {
  const outcome = asked.type === 'request' ? requestOutcome(q, asked.id) : asked;
  if (outcome === undefined) return undefined;
  const base =
    past.floor === 0 && at <= SHORT_RUN_MICROS
      ? undefined
      : past.nearest(Math.max(past.floor, at - LOOKBACK_MICROS));
  return {
    outcome,
    spec: encodeRunSpec(run.sim.spec()),
    base: base && encodeCheckpoint(base.checkpoint),
    until: head,
  };
}

/**
 * Identifies a request's outcome. A failed process is treated as a whole, because it may have
 * retried.
 */
function requestOutcome(q: ExplainContext, id: number): ReplayedOutcome | undefined {
  const opened = q.index.get(id);
  if (opened === undefined || !isTrace(opened, ['call-opened'])) return undefined;
  const { process, call } = opened.trace;
  const end = q.run.sim.core.exits.get(process);
  return end !== undefined && end.code !== 0
    ? { type: 'failed', process }
    : { type: 'refused', client: nameOf(q, opened.actor), call };
}

/**
 * Finds the decision points, which takes seconds.
 * @throws DecodeError if the run cannot be decoded
 */
export function findDecisionPoints(
  { outcome, spec, base, until }: DecisionPointInput,
  onProgress: (progress: ReplayProgress) => void,
): DecisionPointResult {
  const read = decodeRunSpec(spec);
  if (read.type === 'error') throw new Error(`${read.where} ${read.message}`);
  const run = { spec: read.spec, programs: PROGRAMS, base: base && decodeCheckpoint(base), until };
  const answer = findDecisionPointSync(
    { run, outcome, seed: read.spec.seed, most: REPLAYS },
    onProgress,
  );
  if (answer.type === 'absent') return answer;
  return {
    ...answer,
    steps: answer.steps.map(({ interventions, ...step }) => ({
      ...step,
      commands: interventions.map(({ command }) => formatShownCommand(command) ?? ''),
    })),
  };
}
