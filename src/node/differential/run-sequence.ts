/**
 * Runs a sequence against two fresh targets until their responses differ, and shrinks failing
 * sequences.
 */

import { stretchesToRemove } from '#base/delta-debugging.ts';
import {
  diffResponses,
  Captures,
  normalizeV2Response,
  substituteCaptures,
} from '#node/differential/compare.ts';
import {
  TargetStoppedError,
  type TargetFactory,
  type DifferentialTarget,
} from '#node/differential/target.ts';
import type {
  TargetResponse,
  DifferentialOperation,
  RequestOperation,
} from '#node/differential/operation.ts';

export interface ResponseDifference {
  /** Index of the step in the sequence. */
  readonly at: number;
  /**
   * Identifies the request and the response parts that differ. A shrunk sequence must fail with the
   * same kind.
   */
  readonly kind: string;
  readonly text: string;
}

export interface SequenceResult {
  readonly difference: ResponseDifference | undefined;
  /** Number of steps compared. */
  readonly steps: number;
  /**
   * Whether the real server crashed or never responded, so that the remaining steps were skipped.
   */
  readonly stopped: boolean;
}

interface Side {
  readonly target: DifferentialTarget;
  readonly captures: Captures;
}

function filledIn(op: RequestOperation, captures: Captures): RequestOperation {
  const fill = (text: string): string => substituteCaptures(text, captures);
  return {
    ...op,
    path: fill(op.path),
    headers: op.headers.map(([name, value]) => [name, fill(value)]),
    body: op.body === undefined ? undefined : fill(op.body),
  };
}

/** Performs a step and returns its response, or undefined if there is nothing to compare. */
async function perform(
  op: DifferentialOperation,
  { target, captures }: Side,
): Promise<TargetResponse | undefined> {
  switch (op.type) {
    case 'request': {
      const answer = await target.ask(filledIn(op, captures));
      const found =
        op.capture === undefined
          ? undefined
          : new RegExp(op.capture.pattern).exec(answer.body)?.[1];
      if (op.capture !== undefined && found !== undefined) captures.add(op.capture.name, found);
      return answer;
    }
    case 'open':
      await target.open(op.name, op.path, substituteCaptures(op.body, captures));
      return undefined;
    case 'close':
      return target.close(op.name);
    case 'pass':
      await target.pass(op.millis);
      return undefined;
  }
}

const ALARMED = /^\{"health":"false","reason":"ALARM /;
/** With two alarms active, real etcd reports the second about one time in eight. */
const HEALTH_RETRIES_MAX = 200;

/**
 * Retries `/health` on real etcd until it reports the same alarm as the simulator. With several
 * alarms, it reports whichever comes first in a Go map. The probe has no side effects.
 */
export async function retryUntilSameAlarm(
  actual: TargetResponse,
  first: TargetResponse,
  askAgain: () => Promise<TargetResponse>,
): Promise<TargetResponse> {
  let answer = first;
  for (
    let n = 0;
    n < HEALTH_RETRIES_MAX &&
    answer.body !== actual.body &&
    ALARMED.test(answer.body) &&
    ALARMED.test(actual.body);
    n++
  )
    answer = await askAgain();
  return answer;
}

async function playOn(
  operations: readonly DifferentialOperation[],
  real: Side,
  simulated: Side,
): Promise<SequenceResult> {
  for (const [at, op] of operations.entries()) {
    let expected: TargetResponse | undefined;
    try {
      expected = await perform(op, real);
    } catch (error) {
      if (error instanceof TargetStoppedError)
        return { difference: undefined, steps: at, stopped: true };
      throw error;
    }
    // Real etcd never responds to a membership change that Raft ignored, so the remaining steps
    // cannot be compared.
    if (
      expected?.outcome === 'open' &&
      expected.status === 0 &&
      op.type === 'request' &&
      op.lookMillis === undefined
    )
      return { difference: undefined, steps: at, stopped: true };
    const actual = await perform(op, simulated);
    if (expected === undefined || actual === undefined) continue;
    if (op.type === 'request')
      expected = await retryUntilSameAlarm(actual, expected, () =>
        real.target.ask(filledIn(op, real.captures)),
      );
    const headOnly = op.type === 'request' && op.headOnly === true;
    const isLoose = op.type === 'request' && op.isLoose === true;
    const [wanted, got] = isLoose
      ? [normalizeV2Response(expected), normalizeV2Response(actual)]
      : [expected, actual];
    const text = diffResponses(
      { answer: wanted, captures: real.captures },
      { answer: got, captures: simulated.captures },
      headOnly,
    );
    if (text !== undefined)
      return { difference: { at, text, kind: kindOf(op, text) }, steps: at + 1, stopped: false };
  }
  return { difference: undefined, steps: operations.length, stopped: false };
}

const kindOf = (op: DifferentialOperation, text: string): string =>
  [op.type, 'path' in op ? op.path : '', ...text.matchAll(/^  (\w+): real/gm)]
    .map((part) => (typeof part === 'string' ? part : part[1]))
    .join(' ');

/** Runs a sequence against fresh instances of both targets. */
export async function runSequence(
  operations: readonly DifferentialOperation[],
  real: TargetFactory,
  simulated: TargetFactory,
): Promise<SequenceResult> {
  const first = await real(operations);
  try {
    const second = await simulated(operations);
    try {
      return await playOn(
        operations,
        { target: first, captures: new Captures() },
        { target: second, captures: new Captures() },
      );
    } finally {
      await second.dispose();
    }
  } finally {
    await first.dispose();
  }
}

/** Limit on shrink attempts, since each one starts a server. */
const SHRINK_PLAYS_MAX = 120;

export interface ShrinkResult {
  readonly operations: readonly DifferentialOperation[];
  readonly difference: ResponseDifference;
}

/**
 * Shrinks a failing sequence while it still fails. First removes preceding steps (halves, then
 * quarters, and so on), then fields from the remaining bodies.
 * @param play runs a candidate sequence
 */
export async function shrink(
  whole: readonly DifferentialOperation[],
  difference: ResponseDifference,
  play: (operations: readonly DifferentialOperation[]) => Promise<SequenceResult>,
): Promise<ShrinkResult> {
  let best: ShrinkResult = { operations: whole.slice(0, difference.at + 1), difference };
  let plays = 0;
  const attempt = async (candidate: readonly DifferentialOperation[]): Promise<boolean> => {
    if (plays++ >= SHRINK_PLAYS_MAX || !hasValidStreams(candidate)) return false;
    const found = (await play(candidate)).difference;
    if (found === undefined || found.kind !== difference.kind) return false;
    best = { operations: candidate.slice(0, found.at + 1), difference: found };
    return true;
  };
  // The last operation shows the difference, so it stays.
  for (const { start, end } of stretchesToRemove(() => best.operations.length - 1))
    await attempt(best.operations.toSpliced(start, end - start));
  for (let i = best.operations.length - 1; i >= 0; i--) {
    let isSmaller = true;
    while (isSmaller) {
      isSmaller = false;
      const op = best.operations[i];
      if (op?.type !== 'request' || op.body === undefined) break;
      for (const body of smallerBodies(op.body)) {
        const candidate = best.operations.map((other, k) => (k === i ? { ...op, body } : other));
        if (!(await attempt(candidate))) continue;
        isSmaller = true;
        break;
      }
    }
  }
  return best;
}

/** Returns whether every closed stream was opened first. */
function hasValidStreams(operations: readonly DifferentialOperation[]): boolean {
  const open = new Set<string>();
  for (const op of operations) {
    if (op.type === 'open') open.add(op.name);
    if (op.type === 'close' && !open.delete(op.name)) return false;
  }
  return true;
}

/**
 * Returns variants of a JSON body with one field or item removed at any depth, outer ones first.
 * Returns none for invalid JSON.
 */
function smallerBodies(body: string): readonly string[] {
  let value: unknown;
  try {
    value = JSON.parse(body);
  } catch {
    return [];
  }
  // Integers beyond double precision would not survive the round trip.
  if (JSON.stringify(value) !== body) return [];
  return without(value).map((smaller) => JSON.stringify(smaller));
}

function without(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value;
    return items.flatMap((item, i) => [
      items.toSpliced(i, 1),
      ...without(item).map((inner) => items.with(i, inner)),
    ]);
  }
  if (typeof value !== 'object' || value === null) return [];
  const entries: readonly (readonly [string, unknown])[] = Object.entries(value);
  return entries.flatMap(([name, inner], i) => [
    Object.fromEntries(entries.toSpliced(i, 1)),
    ...without(inner).map((smaller) => Object.fromEntries(entries.with(i, [name, smaller]))),
  ]);
}
