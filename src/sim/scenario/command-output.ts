/** Collects a scenario command's output, and matches it against expectations. */

import { concatBytes, fromUtf8, type Bytes } from '#base/bytes.ts';
import type { Refusal } from '#sim/shell/client-processes.ts';
import { withLegacyHelp } from '#terminal/help/legacy-help.ts';
import { SPECIAL_SPACE } from '#terminal/paste/repair.ts';
import { withLegacyWording } from '#terminal/play/legacy-wording.ts';

export interface Finished {
  readonly output: string;
  readonly code: number;
  readonly refusals: readonly Omit<Refusal, 'of'>[];
}

/** Returns a command's output as earlier releases worded it. */
const legacyOutput = ({ output, refusals }: Finished): string =>
  withLegacyWording(
    refusals.reduce(
      (text, { message, legacy }) => text.replace(message, () => legacy ?? message),
      output,
    ),
  );

export function hasOutput(finished: Finished, text: string): boolean {
  const wanted = [text, text.split(SPECIAL_SPACE).join(' ')];
  const isIn = (output: string): boolean => wanted.some((one) => output.includes(one));
  return (
    isIn(finished.output) || isIn(legacyOutput(finished)) || isIn(withLegacyHelp(finished.output))
  );
}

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
