/**
 * Implements `shuf`, which prints lines, arguments (`-e`) or numbers (`-i`) in pseudorandom order.
 */

import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, unsupported } from '#terminal/shell/commands/options.ts';
import { print } from '#terminal/shell/exec-context.ts';
import { openInputs, readLines } from '#terminal/shell/tools/inputs.ts';
import { parseSizeArgument } from '#terminal/shell/tools/size-tools.ts';
import { createShellPrng } from '#terminal/shell/words/random.ts';

const LINES_MAX = 1_000_000;

export const shuf: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('shuf', args, 'ei:n:', 'echo=e input-range=i head-count=n');
  const [, low, high] = /^(\d{1,9})-(\d{1,9})$/.exec(flags.get('i') ?? '') ?? [];
  if (flags.has('i') && low === undefined)
    throw unsupported('shuf', 'this -i', 'use LOW-HIGH, with at most 9 digits');
  const { inputs, missing } = yield* openInputs(frame, 'shuf', flags.has('e') ? [] : rest);
  const lines = flags.has('e') || flags.has('i') ? rest : yield* readLines(inputs);
  const size = flags.has('i') ? Number(high) - Number(low) + 1 : lines.length;
  const count = Math.min(size, parseSizeArgument(flags.get('n') ?? String(size)));
  if (count > LINES_MAX) throw new CommandError(`shuf: at most ${LINES_MAX} lines here`);
  // Fisher-Yates shuffle that stores only the swapped positions.
  const swapped = new Map<number, number>();
  const random = createShellPrng(frame.state);
  let text = '';
  for (let i = 0; i < count; i++) {
    const at = i + random.nextBelow(size - i);
    const drawn = swapped.get(at) ?? at;
    swapped.set(at, swapped.get(i) ?? i);
    text += `${lines[drawn] ?? Number(low) + drawn}\n`;
  }
  yield* print(frame, text);
  return missing > 0 ? 1 : 0;
};
