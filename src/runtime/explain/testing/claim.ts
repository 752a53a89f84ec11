import type { WhyFact } from '#protocol/explain/why.ts';
import type { Moment } from '#runtime/explain/testing/moment.ts';

export type Kind = WhyFact['type'];
/**
 * Written from what the words say. The moment is that of which the reason speaks, its event that which the reason
 * names.
 */
type Check<K extends Kind> = (
  fact: Extract<WhyFact, { readonly type: K }>,
  moment: Moment,
) => boolean | Promise<boolean>;
export type Claims<K extends Kind> = { readonly [T in K]: Check<T> };
