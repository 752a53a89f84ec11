/** Joins the entries that `jq` and journalctl's long output modes spread over several lines. */

/** One or more lines of a file, as one text. */
export interface Row {
  readonly text: string;
  /** The 1-based line of its message. */
  readonly line: number;
  readonly lines: number;
}

/** The first line of an entry in `journalctl -o verbose` and `-o export`. */
const JOURNAL_START = /^(?:__CURSOR=|(?<time>\w{3} \d{4}-\S+ \S+) \S+ \[s=)/;
const JOURNAL_FIELD = /^ *([A-Z_][A-Z\d_]*)=/;
const MESSAGE_FIELD = /^\s*(?:"(?:msg|MESSAGE|log|message|line|textPayload)" ?:|MESSAGE=)/;

export const startsBlock = (text: string): boolean => text === '{' || JOURNAL_START.test(text);

/** The most lines that one entry may have. */
export const BLOCK_LINES_MAX = 300;

function blockAt(texts: readonly string[], at: number, first: string): string[] {
  const isJson = first === '{';
  const block = [first];
  while (block.length < BLOCK_LINES_MAX) {
    const text = texts[at + block.length] ?? '';
    const isInside = isJson ? /^(?:\s|\}$)/.test(text) : JOURNAL_FIELD.test(text);
    if (!isInside || startsBlock(text)) break;
    block.push(text);
    if (text === '}') break;
  }
  return block;
}

/** Rewrites a journal entry as `journalctl -o json` prints it. */
function journalJson(block: readonly string[]): string {
  const entry = new Map<string, string>();
  for (const text of block) {
    const found = JOURNAL_FIELD.exec(text);
    if (found?.[1] !== undefined) entry.set(found[1], text.slice(found[0].length));
  }
  const time = JOURNAL_START.exec(block[0] ?? '')?.groups?.['time'];
  const json = JSON.stringify(Object.fromEntries(entry));
  return time === undefined ? json : `${time.slice(4).replace(' ', 'T')} ${json}`;
}

/** @param firstLine the 1-based line of the first text */
export function joinBlocks(texts: readonly string[], firstLine: number): Row[] {
  const rows: Row[] = [];
  for (let at = 0; at < texts.length;) {
    const text = texts[at] ?? '';
    const line = firstLine + at;
    const block = startsBlock(text) ? blockAt(texts, at, text) : undefined;
    // Other JSON documents may contain log lines as their values.
    if (block?.some((one) => MESSAGE_FIELD.test(one)) !== true) {
      rows.push({ text, line, lines: 1 });
      at++;
      continue;
    }
    const message = block.findIndex((one) => /^\s*(?:"msg":|MESSAGE=)/.test(one));
    rows.push({
      text: text === '{' ? block.map((one) => one.trim()).join('') : journalJson(block),
      line: line + Math.max(message, 0),
      lines: block.length,
    });
    at += block.length;
  }
  return rows;
}
