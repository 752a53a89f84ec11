/** Parses one line by removing its wrappers until a log entry appears. */

import {
  ENTRY_START,
  readEntry,
  readZapJson,
  textEntry,
  type Entry,
} from '#analysis/logs/reader/formats.ts';
import type { Layer, Peeled } from '#analysis/logs/reader/layer.ts';
import { ANY_LAYER, INNER_LAYERS, LAYERS, removeNoise } from '#analysis/logs/reader/layers.ts';
import { writerOfProgram } from '#analysis/logs/reader/speakers.ts';

export interface ParsedLine extends Readonly<Peeled> {
  readonly entry: Entry;
  /** Whether the line begins with a header, so that it cannot continue the previous line. */
  readonly hasHeader: boolean;
}

/** Limits the work on a line that consists of wrappers only. */
const LAYERS_MAX = 12;

/** Prefix words that give a time or stream rather than a source. */
const NO_SOURCE = /^(?:\d[\dT:.,+Z/-]*|[A-Z][a-z]{2}|\||stdout|stderr|F|P|--)?$/;
const ADDRESS = /^\d{1,3}(?:\.\d{1,3}){3}:?$/;

/** Extracts the source from the prefix of a tool that has no layer, such as stern or pdsh. */
function sourceOf(prefix: string): string {
  const words = prefix.slice(0, 300).split(/[\s,;"]+/);
  const word = words.find((one) => !NO_SOURCE.test(one) || ADDRESS.test(one)) ?? '';
  // A sentence that introduces the line names no source.
  if (words.filter((one) => /^[A-Za-z]+:?$/.test(one)).length > 2) return '';
  return /^\[?(?:pod\/)?([\w.@-]*)/.exec(word)?.[1] ?? '';
}

function peel(line: Peeled, layers: readonly Layer[]): boolean {
  const layer = layers.find((one) => one.peel(line));
  if (layer === undefined) return false;
  if (layer.name !== '') line.wrappers.push(layer.name);
  return true;
}

/** Finds an entry behind an unknown prefix, or one whose start is cut off. */
function searchEntry(line: Peeled): Entry | undefined {
  const { text, program } = line;
  const message = text.search(/"msg" ?:/);
  const brace = message < 0 ? -1 : text.search(/\{\s{0,9}"/);
  if (message >= 0 && (brace < 0 || brace > message)) return readZapJson(text, program);
  let at = message < 0 ? text.search(ENTRY_START) : brace;
  if (at < 0) at = text.search(/\b(?:panic|fatal error): /);
  const entry = at > 0 ? readEntry(text.slice(at), program) : undefined;
  if (entry !== undefined && line.source === '' && program === '')
    line.source = sourceOf(text.slice(0, at));
  return entry;
}

/**
 * Parses a line that has passed through `removeNoise`.
 * @param outer the line whose envelope contained this one
 */
export function readLine(text: string, outer?: ParsedLine): ParsedLine {
  const line: Peeled = {
    text: text.trimEnd(),
    source: outer?.source ?? '',
    program: outer?.program ?? '',
    time: outer?.time ?? '',
    fields: '',
    isPartial: false,
    wrappers: outer?.wrappers.slice() ?? [],
  };
  let entry: Entry | undefined;
  let isAtStart = true;
  for (let depth = 0; depth < LAYERS_MAX; depth++) {
    entry = readEntry(line.text, line.program);
    if (entry !== undefined) break;
    const isJson = line.text.startsWith('{');
    if (!ANY_LAYER.test(line.text) || !peel(line, LAYERS)) {
      isAtStart = false;
      if (!peel(line, INNER_LAYERS)) break;
    }
    // The journal's byte arrays hide color codes from the first cleanup.
    if (isJson && !line.text.startsWith('{"level"')) line.text = removeNoise(line.text);
    line.text = line.text.trimEnd();
    // The caller splits an envelope with several lines, and parses each of them.
    if (line.text.includes('\n')) break;
  }
  const hasHeader =
    (isAtStart && entry !== undefined) ||
    line.text.startsWith('{"level"') ||
    line.wrappers.some((name) => name !== 'Markdown' && name !== 'grep' && name !== 'CSV');
  entry ??=
    searchEntry(line) ??
    textEntry('plain text', writerOfProgram(line.program), line.text, { fields: line.fields });
  const { source, program, time, fields, isPartial, wrappers } = line;
  return { text: line.text, source, program, time, fields, isPartial, wrappers, entry, hasHeader };
}
