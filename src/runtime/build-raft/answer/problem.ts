/** The error that ends a handler call, and helpers for wording it. */

import type { HandlerProblem } from '#protocol/build-raft/handler.ts';
import type { StackFrame } from '#protocol/build-raft/trace.ts';
import { shorten } from '#base/text/shorten.ts';

export class ProblemError extends Error {
  readonly kind: HandlerProblem['kind'];
  line: number | undefined;
  frames: readonly StackFrame[] | undefined;
  column: number | undefined;

  constructor(kind: HandlerProblem['kind'], detail: string) {
    super(detail);
    this.kind = kind;
  }
}

export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const isInteger = (value: unknown): value is number => Number.isSafeInteger(value);

/** Returns the sentence for a value that is not of the expected kind. */
export function mismatch(name: string, expected: string, value: unknown): string {
  const shown = typeof value === 'number' ? String(value) : JSON.stringify(value);
  return `${name} must be ${expected}, but it is ${shorten(shown ?? 'undefined', 80)}.`;
}
