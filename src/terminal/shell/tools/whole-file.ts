/** A file as a whole: whether it is there, and writing it at once. */

import { resolvePath } from '#terminal/file-request.ts';
import { CommandProblem } from '#terminal/shell/command-problem.ts';
import type { Frame } from '#terminal/shell/frame.ts';
import type { Task } from '#terminal/shell/task.ts';
import { sentence } from '#terminal/shell/words/file-words.ts';
import type { Bytes } from '#base/bytes.ts';

/** @throws CommandProblem */
export function* writeWhole<W>({ state }: Frame<W>, tool: string, name: string, data: Bytes): Task<void, W> {
  const answer = yield* state.shared.host.file({ type: 'write', path: resolvePath(name, state.cwd), data, append: false });
  if (answer.type === 'error') throw new CommandProblem(`${tool}: ${name}: ${sentence(answer.message)}`);
}

export function* exists<W>({ state }: Frame<W>, name: string): Task<boolean, W> {
  return (yield* state.shared.host.file({ type: 'list', path: resolvePath(name, state.cwd) })).type === 'names';
}
