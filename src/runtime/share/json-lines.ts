/**
 * Finds line numbers in JSON text for error messages. JSON.parse discards positions, but JSON is
 * valid YAML and the YAML parser keeps them.
 */

import { isMap, isScalar, isSeq, LineCounter, parseDocument, type ParsedNode } from 'yaml';
import { isYamlTooDeep } from '#base/files/yaml-depth.ts';

/** Maximum length, in characters, of a text that is re-parsed to find a line number. */
const TEXT_MAX = 4 * 1024 * 1024;

/** Returns the 1-based line of the value at `path`, or of its deepest existing ancestor. */
export function lineOfPath(text: string, path: readonly string[]): number | undefined {
  if (text.length > TEXT_MAX || isYamlTooDeep(text)) return undefined;
  const lines = new LineCounter();
  let node: ParsedNode | null = parseDocument(text, {
    lineCounter: lines,
    uniqueKeys: false,
  }).contents;
  let line = node === null ? undefined : lines.linePos(node.range[0]).line;
  for (const name of path) {
    node = childOf(node, name);
    if (node === null) break;
    ({ line } = lines.linePos(node.range[0]));
  }
  return line;
}

function childOf(node: ParsedNode | null, name: string): ParsedNode | null {
  if (isMap<ParsedNode, ParsedNode | null>(node))
    return node.items.find(({ key }) => isScalar(key) && key.value === name)?.value ?? null;
  if (isSeq<ParsedNode>(node)) return node.items[Number(name)] ?? null;
  return null;
}
