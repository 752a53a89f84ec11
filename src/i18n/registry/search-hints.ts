/** The format of the catalogs in each language's `search` folder, which the site never shows. */

/** How someone who does not know our terms would look for each topic, by its address. */
export type SearchHints = Readonly<
  Record<string, { readonly keywords: string; readonly questions?: string }>
>;

/**
 * Everyday words for the same thing, separated by commas. The groups with the same ID are joined,
 * across languages and with the glossary's term.
 */
export type Synonyms = Readonly<Record<string, string>>;
