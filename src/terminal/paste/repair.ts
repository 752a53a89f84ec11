/**
 * Undoes the damage that blogs and word processors do to commands. Quoted text, comments and
 * here-documents are left alone. The shell's parser cannot find those, because damaged text often
 * does not parse.
 */

import type { TerminalNote } from '#base/notes/terminal-note.ts';
import type { PasteNoteId } from '#base/notes/paste-notes.ts';

interface Repair {
  /** Must be sticky. */
  readonly pattern: RegExp;
  readonly replace: (match: RegExpExecArray) => string;
  /** Missing for markup and invisible characters. */
  readonly note?: PasteNoteId;
}

const straighten = (text: string): string =>
  text.replace(/[“”„‟＂]/g, '"').replace(/[‘’‚‛＇]/g, "'");

/** An en dash replaces both `-` and `--`, so the option's name has to decide. */
function hyphensFor({ 0: dashes, 1: name = '', input }: RegExpExecArray): string {
  if (dashes.length > 1) return '--';
  if (name.length === 1) return '-';
  const isLong = /^(?:rm|net|env|rev|hex|ttl|key)$|^(?=.*[aeiou])[a-z][a-z\d-]{3,}$/.test(name);
  return isLong && !/^\s*(?:find|openssl) /.test(input) ? '--' : '-';
}

/** The non-breaking and fixed-width spaces of web pages and word processors. */
export const SPECIAL_SPACE = /[\u00a0\u2002-\u200a\u202f]/;

const SPACE_REPAIR: Repair = { pattern: new RegExp(SPECIAL_SPACE, 'y'), replace: () => ' ' };

const REPAIRS: readonly Repair[] = [
  { pattern: /(?<![^ -~])[\u200b\u2060\ufeff]+/y, replace: () => '' },
  SPACE_REPAIR,
  // Between two Chinese words, a wide space is part of the text.
  { pattern: /(?<![^\s!-~])\u3000/y, replace: () => ' ' },
  {
    pattern: /(?<!\S)(?:[‐-―−－][-‐-―−－]?|-[‐-―−－])(?=([a-z][\w-]*))/iy,
    replace: hyphensFor,
    note: 'fixed-dashes',
  },
  { pattern: /[–—](?=\s)(?<=\sexec\s.{1,200}\s.)/y, replace: () => '--', note: 'fixed-dashes' },
  { pattern: /[‐‑](?<=\s[-‐‑][\w‐‑-]{2,60})/y, replace: () => '-', note: 'fixed-dashes' },
  // Quotes inside a word, as in Chinese text or `it’s`, are part of the word.
  {
    pattern: /(?<=^|[\s=(]|\s-\w|”,)[“”„‟＂]([^"]{0,4000}?)[“”＂″"](?![^\s);|&>/,])/y,
    replace: ([, text]) => `"${text}"`,
    note: 'fixed-quotes',
  },
  {
    pattern: /(?<=^|[\s=(]|\s-\w)[‘’‚‛＇]([^']{0,4000}?)[‘’＇′'](?![^\s);|&>/])/y,
    replace: ([, text = '']) => `'${text.replace(/[“”″]/g, '"')}'`,
    note: 'fixed-quotes',
  },
  {
    pattern: /(?<=\s)\\\s+(?:#.*)?$/y,
    replace: () => '\\',
    note: 'fixed-continuation',
  },
  {
    pattern: /(?<=\s)\\\s+(?=-|\s|snapshot |endpoint |member )/y,
    replace: () => '',
    note: 'fixed-continuation',
  },
  { pattern: /(?<=\s)\/\/(?=\s?\p{Script=Han})/uy, replace: () => '#', note: 'fixed-comment' },
  { pattern: /\.\\(?=etcd)/y, replace: () => './' },
  { pattern: /<(https?:\/\/[^<>\s]+)>/y, replace: ([, url = '']) => url },
  { pattern: /\[[^[\]\s]+\]\((https?:\/\/[^)\s]+)\)/y, replace: ([, url = '']) => url },
  {
    pattern: /^\s*(?:\$[Ee]nv:(\w+)\s*=\s*|set\s+(ETCD\w*|ENDPOINTS)=)/y,
    replace: ([, powerShell, cmd]) => `export ${powerShell ?? cmd}=`,
    note: 'fixed-variable',
  },
];

const HERE_DOCUMENT = /<<(-?)\s*((?:'[^']*'|"[^"]*"|[^\s;&|<>()'"])+)/y;
const PLACEHOLDER = /<\p{L}[\p{L}\d _-]{0,40}(?<! )>|(?<=:\/\/)x[x.]{2,}(?=:)/uy;
const COMMENT = /(?<![^\s;&|(])#.*/sy;
/** The next piece of text that cannot change the quoting halfway. */
const TOKEN = /\w+|\\.|<<<|\$?\(\(|\$[('{]|./sy;
const CLOSERS: Readonly<Record<string, string>> = {
  "'": "'",
  "$'": "'",
  '"': '"',
  '(': ')',
  '$(': ')',
  '((': ')',
  '$((': ')',
  '${': '}',
};

function matchAt(pattern: RegExp, line: string, at: number): RegExpExecArray | undefined {
  pattern.lastIndex = at;
  return pattern.exec(line) ?? undefined;
}

/** Repairs the lines of one command, in order. */
export class CommandRepair {
  readonly notes: TerminalNote[] = [];
  /** The quotes and brackets that are open, innermost last. */
  readonly #open: string[] = [];
  readonly #hereDocuments: { readonly delimiter: string; readonly stripsTabs: boolean }[] = [];
  #isInHereDocument = false;
  readonly #repairs: readonly Repair[];

  constructor(repairs = REPAIRS) {
    this.#repairs = repairs;
  }

  /** Whether the next text is outside quotes, expansions and here-documents. */
  get isInCode(): boolean {
    return !this.#isInHereDocument && [undefined, '(', '$('].includes(this.#open.at(-1));
  }

  line(line: string): string {
    const [document] = this.#hereDocuments;
    if (this.#isInHereDocument && document !== undefined) {
      if ((document.stripsTabs ? line.replace(/^\t+/, '') : line) === document.delimiter)
        this.#hereDocuments.shift();
      this.#isInHereDocument = this.#hereDocuments.length > 0;
      return line;
    }
    let repaired = '';
    for (let at = 0; at < line.length;) {
      const [before, after] =
        (this.isInCode ? this.#code(line, at) : undefined) ?? this.#token(line, at);
      repaired += after;
      at += before.length;
    }
    this.#isInHereDocument =
      this.#hereDocuments.length > 0 && this.isInCode && !repaired.endsWith('\\');
    return repaired;
  }

  /** Returns the unquoted text at `at` and its replacement, unless it is an ordinary token. */
  #code(line: string, at: number): readonly [string, string] | undefined {
    const [comment] = matchAt(COMMENT, line, at) ?? [];
    if (comment !== undefined) return [comment, comment];
    const [redirect, dash, word = ''] = matchAt(HERE_DOCUMENT, line, at) ?? [];
    if (redirect !== undefined) {
      const delimiter = straighten(word).replace(/['"\\]/g, '');
      this.#hereDocuments.push({ delimiter, stripsTabs: dash === '-' });
      if (straighten(word) !== word) this.notes.push({ id: 'fixed-quotes' });
      return [redirect, straighten(redirect)];
    }
    for (const { pattern, replace, note } of this.#repairs) {
      const match = matchAt(pattern, line, at);
      if (match === undefined) continue;
      if (note !== undefined) this.notes.push({ id: note });
      return [match[0], replace(match)];
    }
    const [text] = matchAt(PLACEHOLDER, line, at) ?? [];
    if (text !== undefined) this.notes.push({ id: 'placeholder', values: { text } });
    return undefined;
  }

  #token(line: string, at: number): readonly [string, string] {
    const inside = this.#open.at(-1) ?? '';
    const [next = ''] = matchAt(inside === "'" ? /[^']+|'/y : TOKEN, line, at) ?? [];
    const token = inside === "$'" && next === "$'" ? '$' : next;
    const canOpen = inside === '"' ? /^\$[({]/.test(token) : !inside.endsWith("'");
    if (token === CLOSERS[inside]) this.#open.pop();
    else if (canOpen && token.endsWith('((')) this.#open.push(token, token);
    else if (canOpen && token === '(' && inside.endsWith('((')) this.#open.push(inside);
    else if (canOpen && Object.hasOwn(CLOSERS, token)) this.#open.push(token);
    return [token, token];
  }
}

/** Replaces the special spaces outside a line's quotes. */
export const repairSpaces = (line: string): string => new CommandRepair([SPACE_REPAIR]).line(line);
