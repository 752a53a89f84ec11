/**
 * The deferred effect of a simulator command, or the reason it cannot be applied. Planning has no
 * side effects.
 */

import type { EventId } from '#base/brand.ts';

export type Plan = { readonly type: 'ok'; readonly value: (cause: EventId) => void } | PlanError;
export interface PlanError {
  readonly type: 'error';
  readonly message: string;
}

export const ok = (value: (cause: EventId) => void): Plan => ({ type: 'ok', value });
export const planError = (message: string): PlanError => ({ type: 'error', message });
