/** Locates a missing brace by the indentation. A parser notices it only much later. */

import type { LoadError } from '#protocol/build-raft/handler.ts';
import { withoutCommentsAndStrings } from '#runtime/build-raft/source/full-width.ts';

interface Line {
  readonly number: number;
  readonly indent: number;
  readonly text: string;
}

interface Suspect {
  readonly line: number;
  readonly detail: string;
  /** The brace that would repair the code, and the line that it goes after. */
  readonly repair: readonly [brace: string, after: number];
}

/** Each suspect costs another parse. */
const SUSPECTS_MAX = 5;

function unclosed(opener: Line, previous: Line, line: Line): Suspect | undefined {
  const continues = /^(?:}|case\b|default\b)/.test(line.text);
  if (line.indent > opener.indent || (continues && line.indent === opener.indent)) return undefined;
  // A block that is not indented gives no clue where it ends.
  if (previous.indent <= opener.indent && previous.text.endsWith('{')) return undefined;
  return {
    line: previous.number,
    detail: `A } seems to be missing after this line, to close the block from line ${opener.number}.`,
    repair: ['}', previous.number],
  };
}

function unopened(before: readonly Line[], line: Line): Suspect {
  const start = before.findLast(({ indent }) => indent <= line.indent);
  if (start === undefined || start === before.at(-1) || /[;{]$/.test(start.text))
    return {
      line: line.number,
      detail: 'This } has no matching {.',
      repair: ['{', line.number - 1],
    };
  return {
    line: start.number,
    detail: `A { seems to be missing on this line, to match the } on line ${line.number}.`,
    repair: ['{', start.number],
  };
}

function* suspects(lines: readonly Line[]): Generator<Suspect> {
  const blocks: Line[] = [];
  const parentheses: Line[] = [];
  for (const [at, line] of lines.entries()) {
    const [opener, previous] = [blocks.at(-1), lines[at - 1]];
    const suspect = opener && previous && unclosed(opener, previous, line);
    if (suspect !== undefined) yield suspect;
    if (line.text.startsWith('}') && line.indent > (opener?.indent ?? -1))
      yield unopened(lines.slice(0, at), line);
    // After a condition of several lines, the block is indented relative to the first one.
    let start = line;
    for (const character of line.text) {
      if (character === '(') parentheses.push(start);
      if (character === ')') start = parentheses.pop() ?? start;
      if (character === '{') blocks.push(start);
      if (character === '}') blocks.pop();
    }
  }
}

/** Returns an error at a missing brace, if adding it there makes the source parse. */
export function findMissingBrace(
  source: string,
  parses: (source: string) => boolean,
): LoadError | undefined {
  // The added statement ends a block that is still open at the end of the file.
  const lines = `${withoutCommentsAndStrings(source)}\n;`
    .split('\n')
    .map((text, at) => ({ number: at + 1, indent: text.search(/\S/), text: text.trim() }))
    .filter(({ text }) => text !== '');
  if (lines.every(({ indent }) => indent === 0)) return undefined;
  // A full-width brace parses as a name, and has its own explanation.
  if (lines.some(({ text }) => /[｛｝]/.test(text))) return undefined;
  let tried = 0;
  for (const { line, detail, repair } of suspects(lines)) {
    const [brace, after] = repair;
    if (parses(source.split('\n').toSpliced(after, 0, brace).join('\n')))
      return { kind: 'syntax', detail, line };
    if (++tried === SUSPECTS_MAX) break;
  }
  return undefined;
}
