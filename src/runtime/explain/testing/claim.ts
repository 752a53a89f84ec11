import type { WhyFact } from '#protocol/explain/why.ts';
import type { Moment } from '#runtime/explain/testing/moment.ts';

export type FactKind = WhyFact['type'];
/**
 * Verifies a fact, based on what its displayed text says. The moment has the time that the reason
 * describes and the event that it refers to.
 */
type Check<K extends FactKind> = (
  fact: Extract<WhyFact, { readonly type: K }>,
  moment: Moment,
) => boolean | Promise<boolean>;
export type Claims<K extends FactKind> = { readonly [T in K]: Check<T> };
