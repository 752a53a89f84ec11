/**
 * String table for one worker message, used for repeated method names, message kinds and empty
 * tokens. The first occurrence carries the string, and later ones its number. The table is never
 * larger than its message.
 */

import { DecodeError, type Reader, type Writer } from '#base/codec.ts';

/** Writes each distinct string only once. */
export class TextWriter {
  readonly #out: Writer;
  readonly #numberByText = new Map<string, number>();

  constructor(out: Writer) {
    this.#out = out;
  }

  write(text: string): void {
    const known = this.#numberByText.get(text);
    if (known !== undefined) {
      this.#out.varint(known);
      return;
    }
    this.#numberByText.set(text, this.#numberByText.size + 1);
    this.#out.varint(0).text(text);
  }
}

/** Reads strings written by {@link TextWriter}. */
export class TextReader {
  readonly #in: Reader;
  readonly #texts: string[] = [];

  constructor(source: Reader) {
    this.#in = source;
  }

  /** @throws DecodeError for a number that has not been defined yet */
  read(): string {
    const number = this.#in.varint();
    if (number === 0) {
      const text = this.#in.text();
      this.#texts.push(text);
      return text;
    }
    const text = this.#texts[number - 1];
    if (text === undefined) throw new DecodeError(`text ${number} of ${this.#texts.length}`);
    return text;
  }
}
