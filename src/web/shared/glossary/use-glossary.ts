import { englishGlossary } from '#i18n/en/page/glossary.ts';
import { localizeTerms, termMatcher, type LocalTerm, type TermMatcher } from '#i18n/glossary.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface Glossary {
  readonly terms: readonly LocalTerm[];
  readonly markTerms: TermMatcher;
  /** Marks only the least familiar terms. */
  readonly markJargon: TermMatcher;
}

const JARGON: ReadonlySet<string> = new Set(['quorum', 'revision', 'pre-candidate', 'empty']);

/** Every row of the event feed needs the patterns, so they are compiled once for each language. */
const glossaries = new WeakMap<object, Glossary>();

/** Returns the common terms in the page's language. */
export function useGlossary(): Glossary {
  const translated = useMessages().glossary.of;
  const known = glossaries.get(translated);
  if (known !== undefined) return known;
  const terms = localizeTerms(englishGlossary, translated);
  const markJargon = termMatcher(terms.filter(({ id }) => JARGON.has(id)));
  const glossary = { terms, markTerms: termMatcher(terms), markJargon };
  glossaries.set(translated, glossary);
  return glossary;
}
