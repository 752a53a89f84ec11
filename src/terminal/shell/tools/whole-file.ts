/** Helpers to check that a file exists and to write it in one operation. */

import { resolvePath } from '#terminal/file-request.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { ExecContext } from '#terminal/shell/exec-context.ts';
import type { Task } from '#terminal/shell/task.ts';
import { capitalizeError } from '#terminal/shell/words/capitalize-error.ts';
import type { Bytes } from '#base/bytes.ts';

/** @throws CommandError */
export function* overwriteFile<W>(
  { state }: ExecContext<W>,
  tool: string,
  name: string,
  data: Bytes,
): Task<void, W> {
  const answer = yield* state.shared.host.file({
    type: 'write',
    path: resolvePath(name, state.cwd),
    data,
    append: false,
  });
  if (answer.type === 'error')
    throw new CommandError(`${tool}: ${name}: ${capitalizeError(answer.message)}`);
}

export function* exists<W>({ state }: ExecContext<W>, name: string): Task<boolean, W> {
  return (
    (yield* state.shared.host.file({ type: 'list', path: resolvePath(name, state.cwd) })).type ===
    'names'
  );
}
