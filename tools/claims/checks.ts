/** Tables that assign a check to each field of drawn data. A missing field is a compile error. */

import type { Evidence } from './evidence.ts';

export const CLAIM_KINDS = [
  'roles and crowns',
  'tallies',
  'commit marks',
  'majority labels',
  'timeline bands',
  'status line',
  'narration',
  'event times',
  'rule badges',
  'client results',
  'stale values',
  'links and messages',
] as const;
export type ClaimKind = (typeof CLAIM_KINDS)[number];

/** Mutable. Counts the checked frames and claims, and describes the false claims. */
export class Verdicts {
  frames = 0;
  rewound = 0;
  rendered = 0;
  readonly counts = new Map<ClaimKind, number>();
  readonly falseClaims: { readonly kind: ClaimKind; readonly text: string }[] = [];
  /** The run and the step that are being checked. */
  place = '';
  readonly #reported = new Set<string>();

  /** A false claim tends to stay for many frames, so it is described once in each place. */
  add(kind: ClaimKind, field: string, isTrue: boolean, drawn: unknown, at: number): void {
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
    if (isTrue) return;
    const claim = `${this.place}: ${kind}, ${field}`;
    if (this.#reported.has(claim)) return;
    this.#reported.add(claim);
    const data = JSON.stringify(drawn).slice(0, 400);
    this.falseClaims.push({ kind, text: `${claim}, at ${at} µs: ${data}` });
  }
}

export interface Scope {
  readonly run: Evidence;
  readonly verdicts: Verdicts;
}

/**
 * The reason that a field needs no check of its own:
 * - `layout`: it is a position, a size or a style.
 * - `subject`: it says what the other fields describe, so their checks fail if it is wrong.
 * - `input`: it is not drawn, or only through other data that is checked.
 * - `playback`: it describes the player or the settings, and not the run.
 * - `rendered`: it is checked only on the rendered page.
 */
type NoClaim = 'layout' | 'subject' | 'input' | 'playback' | 'rendered';

/** Returns whether a claim is true, or nothing if there is none or it was passed on. */
type Check<T, S> = (drawn: T, scope: S) => boolean | undefined | void;

export type Checks<T, S = Scope> = { readonly [K in keyof T]-?: Check<T, S> | NoClaim };

/** Returns a function that runs every check in a table. */
export function fieldChecker<T, S extends Scope = Scope>(
  kind: ClaimKind,
  checks: NoInfer<Checks<T, S>>,
): (drawn: T, scope: S) => void {
  const fields = Object.entries<Check<T, S> | NoClaim>(checks).flatMap(([field, check]) =>
    typeof check === 'string' ? [] : [{ field, check }],
  );
  return (drawn, scope) => {
    for (const { field, check } of fields) {
      const isTrue = check(drawn, scope);
      if (typeof isTrue === 'boolean') scope.verdicts.add(kind, field, isTrue, drawn, scope.run.at);
    }
  };
}

/** A check for each value of a union's `type`. */
export type UnionChecks<T extends { readonly type: string }, S> = {
  readonly [K in T['type']]: (drawn: T & { readonly type: K }, scope: S) => boolean;
};

export function isTrueCase<T extends { readonly type: string }, S>(
  checks: NoInfer<UnionChecks<T, S>>,
  drawn: T,
  scope: S,
): boolean {
  const type: T['type'] = drawn.type;
  return checks[type](drawn, scope);
}

/** The sentences that a text can be, each with a check of its captured parts. */
export type Wordings<S> = readonly (readonly [RegExp, (parts: string[], scope: S) => boolean])[];

/** Returns false for a text without a wording, so that a new sentence needs a check too. */
export function isTrueText<S>(wordings: Wordings<S>, text: string, scope: S): boolean {
  for (const [pattern, check] of wordings) {
    const match = pattern.exec(text);
    if (match !== null) return check(match.slice(1), scope);
  }
  return false;
}
