/** Puts the English sentences about faults into the past tense, so that each is written once. */

import { englishFact } from '#i18n/en/cluster/facts.ts';
import type { FactSentence } from '#i18n/fact-sentence.ts';
import type { MarkCode } from '#i18n/sentence-code.ts';
import type { FeedItem } from '#protocol/feed.ts';

/** A phrase comes before the word that it starts with. */
const PAST: Readonly<Record<string, string>> = {
  // These must not claim that the wait ended well.
  'is queued until it reconnects': 'was queued',
  'holds the request until it finds one': 'held the request',
  'goes unnoticed until a restart': 'only a restart could reveal',
  'will be killed': 'was set to be killed',
  'will retry': 'had yet to retry',
  'timers run': 'timers ran',
  are: 'were',
  can: 'could',
  cannot: 'could not',
  does: 'did',
  drops: 'dropped',
  duplicates: 'duplicated',
  fails: 'failed',
  has: 'had',
  have: 'had',
  need: 'needed',
  is: 'was',
  jumps: 'jumped',
  needs: 'needed',
  reorders: 'reordered',
  runs: 'ran',
  survive: 'survived',
  survives: 'survived',
  takes: 'took',
  will: 'would',
};
const VERBS = new RegExp(`(^| )(${Object.keys(PAST).join('|')})(?=$|[ .,:;])`, 'g');

/** @param text must not quote a key, a command or an error */
export const inPastTense = (text: string): string =>
  text.replace(VERBS, (_, space: string, verb: string) => space + (PAST[verb] ?? verb));

/** Describes the event of a fault that has ended. */
export function englishEndedFault(item: FeedItem, code: MarkCode): FactSentence {
  const { actor, text, rule } = englishFact(item, code);
  // A crash keeps etcd's error as it is, and no longer needs advice.
  if (item.fact.type === 'crashed') return { actor, text: `crashed: ${item.fact.reason}` };
  return { actor, text: inPastTense(text), ...(rule !== undefined && { rule }) };
}
