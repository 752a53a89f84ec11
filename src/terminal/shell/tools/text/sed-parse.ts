/** Parser for sed scripts. */

import { elementAt } from '#base/assert.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import { unsupported } from '#terminal/shell/commands/options.ts';
import { basicToExtended, regexOf, type Regex } from '#terminal/shell/regex/regex.ts';
import { POSIX_SET } from '#terminal/shell/regex/sets.ts';
import { unescape } from '#terminal/shell/tools/format.ts';
import { decodeLossless } from '#base/bytes.ts';

export type Address =
  | { readonly type: 'line'; readonly line: number }
  | { readonly type: 'last' }
  | { readonly type: 'more'; readonly lines: number }
  | { readonly type: 'step'; readonly first: number; readonly step: number }
  | { readonly type: 'match'; readonly expression: Regex };

/**
 * Part of a replacement: literal text, a group number, or the letter of `\U`, `\L`, `\E`, `\u` or
 * `\l`.
 */
export type ReplacementPart = string | number | { readonly letter: string };

interface Place {
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly negated: boolean;
}

export type SedCommand = Place &
  (
    | {
        readonly type: 's';
        readonly expression: Regex;
        readonly replacement: readonly ReplacementPart[];
        readonly global: boolean;
        readonly nth: number;
        readonly print: boolean;
      }
    | { readonly type: 'y'; readonly map: ReadonlyMap<string, string> }
    | { readonly type: 'a' | 'i' | 'c'; readonly text: string }
    /**
     * `{` skips to its `}` if the address does not match. An empty `label` means the end of the
     * script.
     */
    | { readonly type: '{' | '}' }
    | { readonly type: 'b' | 't' | 'T' | ':'; readonly label: string }
    | { readonly type: 'p' | 'd' | 'q' | '=' | 'n' | 'N' | 'P' | 'D' | 'h' | 'H' | 'g' | 'G' | 'x' }
  );

/** @throws CommandError */
export function parseSed(script: string, extended: boolean): readonly SedCommand[] {
  const reader = new Reader(script, extended);
  const commands: SedCommand[] = [];
  for (let next = reader.command(); next !== undefined; next = reader.command())
    commands.push(next);
  return commands;
}

const problem = (message: string): CommandError => new CommandError(`sed: ${message}`);

const characterOf = (escape: string): string =>
  decodeLossless(unescape(escape)).replace(/[\\.*[^$]/g, '\\$&');

class Reader {
  readonly #text: string;
  readonly #extended: boolean;
  #at = 0;
  /** The previous regex, which an empty regex reuses. */
  #source = '';

  constructor(text: string, extended: boolean) {
    this.#text = text;
    this.#extended = extended;
  }

  #skip(blanks: RegExp): void {
    while (blanks.test(this.#text.charAt(this.#at))) this.#at++;
  }

  command(): SedCommand | undefined {
    for (this.#skip(/[\s;]/); this.#text[this.#at] === '#'; this.#skip(/[\s;]/))
      this.#skip(/[^\n]/);
    if (this.#at >= this.#text.length) return undefined;
    const from = this.#address();
    let to: Address | undefined;
    if (from !== undefined && this.#text[this.#at] === ',') {
      this.#at++;
      const more = /^\+\d+/.exec(this.#text.slice(this.#at))?.[0] ?? '';
      this.#at += more.length;
      to = more === '' ? this.#address() : { type: 'more', lines: Number(more) };
      if (to === undefined) throw problem("unexpected `,'");
    }
    this.#skip(/ /);
    const negated = this.#text[this.#at] === '!';
    if (negated) this.#at++;
    this.#skip(/ /);
    const place = { from, to, negated };
    const name = this.#text.charAt(this.#at++);
    if (name === 'q' && /^ *\d/.test(this.#text.slice(this.#at)))
      throw unsupported('sed', 'q with an exit code', 'use grep -q');
    switch (name) {
      case 's':
        return { ...place, ...this.#substitution() };
      case 'y':
        return { ...place, type: 'y', map: this.#transliteration() };
      case 'p':
      case 'd':
      case 'q':
      case '=':
      case 'n':
      case 'N':
      case 'P':
      case 'D':
      case 'h':
      case 'H':
      case 'g':
      case 'G':
      case 'x':
      case '{':
      case '}':
        return { ...place, type: name };
      case 'b':
      case 't':
      case 'T':
      case ':': {
        const label = /^[^;\n}]*/.exec(this.#text.slice(this.#at))?.[0] ?? '';
        this.#at += label.length;
        return { ...place, type: name, label: label.trim() };
      }
      case 'a':
      case 'i':
      case 'c': {
        const line = /^(?:\\.|[^\n])*/s.exec(this.#text.slice(this.#at))?.[0] ?? '';
        this.#at += line.length;
        return {
          ...place,
          type: name,
          text: line
            .replace(/^\s*(?:\\\n?)?/, '')
            .replace(/\\(.)/gs, (_, ch: string) => (ch === 'n' ? '\n' : ch === 't' ? '\t' : ch)),
        };
      }
      case '':
        throw problem('missing command');
      default:
        throw problem(`\`${name}' is not supported here (w, r, e and l are not)`);
    }
  }

  #address(): Address | undefined {
    const rest = this.#text.slice(this.#at);
    const stepped = /^(\d+)~([1-9]\d*)/.exec(rest);
    if (stepped !== null) {
      this.#at += stepped[0].length;
      return { type: 'step', first: Number(stepped[1]), step: Number(stepped[2]) };
    }
    const number = /^\d+/.exec(rest)?.[0];
    if (number !== undefined) {
      this.#at += number.length;
      return { type: 'line', line: Number(number) };
    }
    if (rest.startsWith('$')) {
      this.#at++;
      return { type: 'last' };
    }
    if (!rest.startsWith('/') && !rest.startsWith('\\')) return undefined;
    if (rest.startsWith('\\')) this.#at++;
    const source = this.#delimited(this.#text[this.#at++] ?? '/', true);
    const flags = this.#text[this.#at] === 'I' ? 'i' : '';
    this.#at += flags.length;
    return { type: 'match', expression: this.#expression(source, flags) };
  }

  #expression(source: string, flags: string): Regex {
    // GNU sed expands these escapes before parsing the regex, so they also work inside brackets.
    const plain = source.replace(/(?:\\x[\da-fA-F]{2})+|\\./g, (escape) =>
      /^\\(?:[ntr]|x..)/.test(escape) ? characterOf(escape) : escape,
    );
    if (source !== '') this.#source = this.#extended ? plain : basicToExtended(plain);
    return regexOf(this.#source, 'posix', flags);
  }

  /** Reads up to the next delimiter and consumes it. */
  #delimited(delimiter: string, hasSets = false): string {
    let out = '';
    while (this.#at < this.#text.length) {
      POSIX_SET.lastIndex = this.#at;
      const ch =
        (hasSets ? POSIX_SET.exec(this.#text)?.[0] : undefined) ?? this.#text.charAt(this.#at);
      this.#at += ch.length;
      if (ch === delimiter) return out;
      if (ch === '\\') {
        const next = this.#text.charAt(this.#at++);
        out += next === delimiter ? next : `\\${next}`;
      } else out += ch;
    }
    throw problem("unterminated `s' command or address");
  }

  #substitution(): Extract<SedCommand, { readonly type: 's' }> extends infer S
    ? Omit<S, keyof Place>
    : never {
    const delimiter = this.#text[this.#at++] ?? '/';
    const source = this.#delimited(delimiter, true);
    const by = this.#delimited(delimiter);
    const flags = /^[gIip0-9]*/.exec(this.#text.slice(this.#at))?.[0] ?? '';
    this.#at += flags.length;
    const nth = Number(/\d+/.exec(flags)?.[0] ?? '1');
    const expression = this.#expression(source, /i/i.test(flags) ? 'i' : '');
    const replacement = pieces(by);
    if (replacement.some((piece) => typeof piece === 'number' && piece >= expression.names.length))
      throw problem("invalid reference on `s' command's RHS");
    return {
      type: 's',
      expression,
      replacement,
      global: flags.includes('g'),
      nth,
      print: flags.includes('p'),
    };
  }

  #transliteration(): ReadonlyMap<string, string> {
    const delimiter = this.#text[this.#at++] ?? '/';
    const from = Array.from(decodeLossless(unescape(this.#delimited(delimiter))));
    const to = Array.from(decodeLossless(unescape(this.#delimited(delimiter))));
    if (from.length !== to.length) throw problem("strings for `y' command are different lengths");
    return new Map(from.map((ch, i) => [ch, elementAt(to, i)]));
  }
}

/** Parses a replacement into `&`, `\1` and literal text. */
function pieces(by: string): readonly ReplacementPart[] {
  const out: ReplacementPart[] = [];
  const parts = by.split(/(\\x[\da-fA-F]{2}|\\[\s\S]|&)/);
  for (const part of parts) {
    if (part === '&') out.push(0);
    else if (/^\\\d$/.test(part)) out.push(Number(part.slice(1)));
    else if (/^\\[ULEul]$/.test(part)) out.push({ letter: part.slice(1) });
    else if (/^\\x../.test(part)) out.push(decodeLossless(unescape(part)));
    else if (part === '\\r') out.push('\r');
    else if (part === '\\n') out.push('\n');
    else if (part === '\\t') out.push('\t');
    else if (part.startsWith('\\')) out.push(part.slice(1));
    else if (part !== '') out.push(part);
  }
  return out;
}
