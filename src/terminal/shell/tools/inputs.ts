/** Input for text tools: the named files, or stdin for `-` or no operands. */

import { resolvePath } from '#terminal/file-request.ts';
import { capitalizeError } from '#terminal/shell/words/capitalize-error.ts';
import { printError, type ExecContext } from '#terminal/shell/exec-context.ts';
import { Pipe } from '#terminal/shell/pipe.ts';
import { specialFile } from '#terminal/shell/special-files.ts';
import { readAll } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';
import { decodeLossless } from '#base/bytes.ts';

export interface Input {
  /** The name as typed, or `-` for stdin. */
  readonly name: string;
  readonly pipe: Pipe;
}

/** Opens the inputs, printing an error for each failure and counting them. */
export function* openInputs<W>(
  frame: ExecContext<W>,
  tool: string,
  files: readonly string[],
): Task<{ readonly inputs: readonly Input[]; readonly missing: number }, W> {
  if (files.length === 0) return { inputs: [{ name: '-', pipe: frame.streams.stdin }], missing: 0 };
  const inputs: Input[] = [];
  let missing = 0;
  for (const name of files) {
    const special = name === '-' ? frame.streams.stdin : specialFile(name, frame);
    if (special !== undefined) {
      inputs.push({ name: name === '/dev/stdin' ? '-' : name, pipe: special });
      continue;
    }
    const answer = yield* frame.state.shared.host.file({
      type: 'read',
      path: resolvePath(name, frame.state.cwd),
    });
    if (answer.type === 'data') inputs.push({ name, pipe: Pipe.of(answer.data) });
    else {
      missing++;
      yield* printError(
        frame,
        `${tool}: ${name}: ${answer.type === 'error' ? capitalizeError(answer.message) : 'cannot be read'}\n`,
      );
    }
  }
  return { inputs, missing };
}

/** Splits text into lines, including an unterminated last line. */
export function linesOf(text: string, end = '\n'): readonly string[] {
  if (text === '') return [];
  const lines = text.split(end);
  if (lines.at(-1) === '') lines.pop();
  return lines;
}

/** Reads all lines from all inputs. */
export function* readLines<W>(inputs: readonly Input[]): Task<readonly string[], W> {
  const out: string[] = [];
  for (const { pipe } of inputs)
    for (const line of linesOf(decodeLossless(yield* readAll(pipe)))) out.push(line);
  return out;
}
