/** What a world command will do when it is applied, or why it cannot be done: finding that out changes nothing. */

import type { EventId } from '#base/brand.ts';

export type Plan = { readonly type: 'ok'; readonly value: (cause: EventId) => void } | Refused;
export interface Refused {
  readonly type: 'error';
  readonly message: string;
}

export const ok = (value: (cause: EventId) => void): Plan => ({ type: 'ok', value });
export const problem = (message: string): Refused => ({ type: 'error', message });
