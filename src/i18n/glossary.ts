/** Glossary of the Raft and etcd terms used on the page, and matching of those terms in text. */

export const GLOSSARY_IDS = [
  'leader',
  'term',
  'candidate',
  'pre-candidate',
  'quorum',
  'log',
  'committed',
  'applied',
  'heartbeat',
  'match',
  'next',
  'bootstrap',
  'publish',
  'empty',
  'snapshot',
  'revision',
  'lease',
  'watch',
] as const;
export type GlossaryId = (typeof GLOSSARY_IDS)[number];

export interface GlossaryEntry {
  readonly name: string;
  /** One-sentence definition. */
  readonly means: string;
  /** Source of a regular expression that matches the term. */
  readonly found: string;
}
export type Glossary = Readonly<Record<GlossaryId, GlossaryEntry>>;

export interface GlossaryPart {
  readonly text: string;
  /** Undefined for plain text between terms. */
  readonly id: GlossaryId | undefined;
}

const patterns = new WeakMap<Glossary, RegExp>();

function patternOf(glossary: Glossary): RegExp {
  const known = patterns.get(glossary);
  if (known !== undefined) return known;
  // The first alternative wins, so put longer IDs first to keep "pre-candidate" from matching as
  // "candidate".
  const ids = [...GLOSSARY_IDS].sort((a, b) => b.length - a.length);
  const made = new RegExp(
    ids.map((id) => `(?<${id.replace('-', '_')}>${glossary[id].found})`).join('|'),
    'giu',
  );
  patterns.set(glossary, made);
  return made;
}

/** Splits text at the first occurrence of each glossary term. */
export function glossaryParts(text: string, glossary: Glossary): readonly GlossaryPart[] {
  const parts: GlossaryPart[] = [];
  const seen = new Set<GlossaryId>();
  let from = 0;
  for (const match of text.matchAll(patternOf(glossary))) {
    const id = GLOSSARY_IDS.find((each) => match.groups?.[each.replace('-', '_')] !== undefined);
    if (id === undefined || seen.has(id)) continue;
    seen.add(id);
    if (match.index > from) parts.push({ text: text.slice(from, match.index), id: undefined });
    parts.push({ text: match[0], id });
    from = match.index + match[0].length;
  }
  if (from < text.length) parts.push({ text: text.slice(from), id: undefined });
  return parts;
}
