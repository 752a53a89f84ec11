/** Puts the English sentence about one member into the plural, so that each is written once. */

import { englishList } from '#i18n/en/cluster/list.ts';
import { withNames, type MergedFact } from '#i18n/merge-reasons.ts';
import type { WhyFact } from '#protocol/explain/why.ts';

type Phrases = readonly (readonly [singular: string | RegExp, plural: string])[];

const MEMBERS: Phrases = [
  ['it is', 'they are'],
  ['it has', 'they have'],
  ['it was down', 'they were down'],
  ['it needs', 'they need'],
  ['and responds', 'and respond'],
  ['to it yet', 'to them yet'],
  ['leader last sent it', 'leader last sent them'],
  ['it also', 'they also'],
  [/\bits (disk|log|database|vote)\b/g, 'their $1s'],
  [/\bits\b/g, 'their'],
  ['itself', 'themselves'],
];

const MESSAGES: Phrases = [
  [/ link (.{1,999}) is cut/, ' links $1 are cut'],
  [/(?:a )?message (.{1,999}) was lost/, 'messages $1 were lost'],
  ['the request is', 'the requests are'],
  ['a message is', 'messages are'],
];

const replaceAll = (text: string, phrases: Phrases): string =>
  phrases.reduce((done, [singular, plural]) => done.replace(singular, plural), text);

/** @param state returns a fact's sentence in the present tense */
export function englishMerged(
  { fact, members, candidates }: MergedFact,
  state: (fact: WhyFact) => string,
): string {
  const [who, whom] = [englishList(members), englishList(candidates)];
  const stated = state(withNames(fact, who, whom));
  // A crash quotes an error, and needs no plural.
  if (fact.type === 'happened' && fact.item.fact.type === 'crashed') return stated;
  const others = members.length === 0 ? 'those voters' : whom;
  const text = replaceAll(stated, [
    ...MESSAGES,
    ['the links between them', `its links to ${others}`],
    ['messages between them', `messages to or from ${others}`],
  ]);
  if (members.length === 1) return text;
  const subject: Phrases =
    members.length === 0
      ? [[/^[^:]*/, `${whom} are waiting for other voters`]]
      : [
          [`${who} has`, `${who} have`],
          [`${who} is`, `${who} are`],
          [`${who} was`, `${who} were`],
        ];
  const plural = replaceAll(text, [...subject, ...MEMBERS]);
  // After a list of candidates, "they" could mean either group.
  return candidates.length > 1
    ? plural.replace(/\bthe[ym]\b/, members.length === 0 ? others : who)
    : plural;
}
