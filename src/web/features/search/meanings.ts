/**
 * Gives all synonyms one more word in common, in the index and in a query. That word is as rare as
 * the whole group, so an unusual synonym of a common word does not outweigh the rest of a query.
 */

import { unitsOf } from '#web/features/search/words.ts';

export interface Meaning {
  /** The word that the synonyms have in common. */
  readonly word: string;
  /** The phrase that the text has. */
  readonly units: readonly string[];
}

/** Returns the meaning of each phrase of a text that has synonyms. The longest phrase wins. */
export type FindMeanings = (text: string) => Meaning[];

export function meaningFinder(groups: readonly (readonly string[])[]): FindMeanings {
  const phrases = groups.flatMap((synonyms, group) =>
    synonyms.map((phrase) => ({ units: unitsOf(phrase), word: `=${group}` })),
  );
  const byFirst = new Map<string | undefined, typeof phrases>();
  for (const phrase of phrases.toSorted((a, b) => b.units.length - a.units.length))
    byFirst.set(phrase.units[0], [...(byFirst.get(phrase.units[0]) ?? []), phrase]);
  return (text) => {
    // The 2 in "etcd-2" is part of a name, and does not mean "two".
    const all = unitsOf(text.replaceAll(/(?<=[a-z])-\d+/gi, ''));
    let end = 0;
    return all.flatMap((first, at) => {
      const found = (byFirst.get(first) ?? []).filter(
        ({ units }) => at + units.length > end && units.every((unit, n) => unit === all[at + n]),
      );
      const longest = found.filter(({ units }) => units.length === found[0]?.units.length);
      end = Math.max(end, at + (longest[0]?.units.length ?? 0));
      return [...new Map(longest.map((phrase) => [phrase.word, phrase])).values()];
    });
  };
}

/** Returns whether a word is part of the meaning's phrase. */
export const covers = ({ units }: Meaning, word: string): boolean =>
  unitsOf(word).every((unit) => units.includes(unit));
