/** The variables of an awk program, including the current record and its fields. */

import { awkError, unescape } from '#terminal/shell/awk/tokens.ts';
import {
  awkSprintf,
  fromExternal,
  split,
  textOf,
  type AwkValue,
} from '#terminal/shell/awk/values.ts';

export type AwkArray = Map<string, AwkValue>;

const FIELDS_MAX = 10_000;

/** Variable storage for one run of a program. */
export class AwkMemory {
  readonly globals = new Map<string, AwkValue | AwkArray>([
    ['OFS', ' '],
    ['RS', '\n'],
    ['ORS', '\n'],
    ['NR', 0],
    ['FNR', 0],
    ['SUBSEP', '\u001c'],
  ]);
  /** Local variables of the current function. */
  locals: Map<string, AwkValue | AwkArray> | undefined;
  line = '';
  fields: AwkValue[] = [];

  setLine(text: string): void {
    this.line = text;
    this.fields = split(text, textOf(this.plain('FS'))).map(fromExternal);
    this.globals.set('NF', this.fields.length);
  }

  resize(count: number): void {
    if (count < 0 || count > FIELDS_MAX) throw awkError(`a line has at most ${FIELDS_MAX} fields`);
    while (this.fields.length < count) this.fields.push('');
    this.fields.length = count;
    this.globals.set('NF', count);
    this.line = this.fields.map((field) => this.text(field)).join(textOf(this.plain('OFS')));
  }

  scope(name: string): Map<string, AwkValue | AwkArray> {
    return this.locals?.has(name) === true ? this.locals : this.globals;
  }

  plain(name: string): AwkValue {
    const value = this.scope(name).get(name);
    if (value instanceof Map) throw awkError(`${name} is an array, and not a value`);
    return value;
  }

  array(name: string): AwkArray {
    const scope = this.scope(name);
    const known = scope.get(name);
    if (known instanceof Map) return known;
    if (known !== undefined) throw awkError(`${name} is a value, and not an array`);
    const made: AwkArray = new Map();
    scope.set(name, made);
    return made;
  }

  /**
   * Applies a `name=value` command-line assignment. Returns false if the word is not an assignment.
   */
  define(word: string): boolean {
    const [, name, value = ''] = /^([A-Za-z_]\w*)=(.*)$/s.exec(word) ?? [];
    if (name !== undefined) this.globals.set(name, fromExternal(unescape(value)));
    return name !== undefined;
  }

  /** @param variable The variable that holds the format for non-integers. */
  text(value: AwkValue, variable = 'CONVFMT'): string {
    const form =
      typeof value === 'number' && !Number.isInteger(value) ? this.plain(variable) : undefined;
    return form === undefined ? textOf(value) : awkSprintf([form, value]);
  }
}
