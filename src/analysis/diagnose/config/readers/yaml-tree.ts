/** Parses YAML into a tree of strings with their places. Aliases and merge keys are resolved. */

import { isAlias, isMap, isScalar, isSeq, parseAllDocuments, type ParsedNode } from 'yaml';

import { lineFinder, placeAt, type Source, type Value } from '#analysis/diagnose/config/source.ts';
import { isYamlTooDeep } from '#base/files/yaml-depth.ts';

/** `text` is empty for a list, a mapping and null. */
export interface Yaml extends Value {
  readonly items?: readonly Yaml[];
  readonly entries?: ReadonlyMap<string, Yaml>;
}

/** Returns the documents that are mappings. The library recovers from most syntax errors. */
export function parseYaml(
  source: Source,
  uniqueKeys = false,
): { documents: Yaml[]; hasErrors: boolean } {
  if (isYamlTooDeep(source.text)) return { documents: [], hasErrors: true };
  const lineOf = lineFinder(source.text);
  // An alias shares its anchor's node, so that aliases cannot multiply the tree's size.
  const anchors = new Map<string, Yaml>();
  const convert = (node: ParsedNode | null, offset: number): Yaml => {
    const [from, to] = node?.range ?? [offset, offset];
    const empty = {
      text: '',
      place: placeAt(source, lineOf(from), lineOf(Math.max(from, to - 1))),
    };
    if (isAlias(node)) return anchors.get(node.source) ?? empty;
    let tree: Yaml = empty;
    if (isScalar(node) && typeof node.value === 'string')
      tree =
        node.type === 'PLAIN' && /^(?:null|~)$/.test(node.value)
          ? empty
          : { ...empty, text: node.value };
    else if (isSeq(node)) tree = { ...empty, items: node.items.map((item) => convert(item, from)) };
    else if (isMap(node)) {
      const entries = new Map<string, Yaml>();
      for (const pair of node.items) {
        const key = convert(pair.key, from);
        const value = convert(pair.value, pair.key.range[0]);
        if (key.text !== '<<') entries.set(key.text, value);
        else
          for (const merged of value.items ?? [value])
            for (const [name, one] of merged.entries ?? [])
              if (!entries.has(name)) entries.set(name, one);
      }
      tree = { ...empty, entries };
    }
    if (node?.anchor !== undefined) anchors.set(node.anchor, tree);
    return tree;
  };
  const options = {
    schema: 'failsafe',
    uniqueKeys,
    logLevel: 'silent',
    prettyErrors: false,
  } as const;
  const parsed = [...parseAllDocuments(source.text, options)];
  return {
    documents: parsed
      .map(({ contents }) => convert(contents, 0))
      .filter(({ entries }) => entries !== undefined),
    hasErrors: parsed.some(({ errors }) => errors.length > 0),
  };
}

export function child(tree: Yaml | undefined, ...path: readonly string[]): Yaml | undefined {
  let node = tree;
  for (const key of path) node = node?.entries?.get(key);
  return node;
}

/** Returns the scalar at the path, or undefined if it is missing or empty. */
export const textAt = (tree: Yaml | undefined, ...path: readonly string[]): string | undefined =>
  child(tree, ...path)?.text || undefined;

export const itemsAt = (tree: Yaml | undefined, ...path: readonly string[]): readonly Yaml[] =>
  child(tree, ...path)?.items ?? [];
