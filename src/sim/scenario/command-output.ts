/** Collects a scenario command's output, and matches it against expectations. */

import { concatBytes, fromUtf8, type Bytes } from '#base/bytes.ts';
import { SPECIAL_SPACE } from '#terminal/paste/repair.ts';

export interface Finished {
  readonly output: string;
  readonly code: number;
}

export const hasOutput = ({ output }: Finished, text: string): boolean =>
  [text, text.split(SPECIAL_SPACE).join(' ')].some((one) => output.includes(one));

/** Maximum command output visible to expectations, in bytes. */
const OUTPUT_BYTES_MAX = 4 * 1024 * 1024;

/** Collects a command's output. */
export class OutputBuffer {
  readonly #parts: Bytes[] = [];
  #bytes = 0;

  add(data: Bytes): void {
    this.#bytes += data.length;
    if (this.#bytes <= OUTPUT_BYTES_MAX) this.#parts.push(data);
  }

  get text(): string {
    return fromUtf8(concatBytes(this.#parts));
  }
}
