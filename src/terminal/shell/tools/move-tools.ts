/** `cp` and `mv`. */

import type { FileResponse } from '#terminal/file-request.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, type Options } from '#terminal/shell/commands/options.ts';
import { printError, print, type ExecContext } from '#terminal/shell/exec-context.ts';
import type { Task } from '#terminal/shell/task.ts';
import {
  requestFile,
  changedAt,
  entryOf,
  fullPath,
  confirmIfInteractive,
  baseName,
  setTime,
} from '#terminal/shell/tools/file-tools.ts';
import { exists } from '#terminal/shell/tools/whole-file.ts';
import { capitalizeError } from '#terminal/shell/words/capitalize-error.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';

type MoveResult = 'done' | 'kept' | 'failed';

const LONG =
  'recursive=r archive=a force=f verbose=v preserve=p no-clobber=n interactive=i update=u backup=b suffix=S ' +
  'target-directory=t no-target-directory=T dereference=L no-dereference=P one-file-system=x link=l symbolic-link=s ' +
  'context=Z sparse reflink no-preserve: remove-destination strip-trailing-slashes copy-contents';

/**
 * Returns the destination for `cp a b` or `mv a b`: inside `b` if it is a directory, and otherwise
 * `b` itself.
 */
function* target<W>(frame: ExecContext<W>, name: string, to: string): Task<string, W> {
  const there = yield* requestFile(frame, { type: 'list', path: fullPath(frame, to) });
  return there.type === 'names' && there.folder ? `${to.replace(/\/$/, '')}/${baseName(name)}` : to;
}

function* operands<W>(
  frame: ExecContext<W>,
  tool: string,
  args: readonly string[],
  letters: string,
): Task<
  {
    readonly from: readonly string[];
    readonly to: string;
    readonly flags: ReadonlyMap<string, string>;
  },
  W
> {
  const { flags, all, rest: names } = readOptions(tool, args, `${letters}fivnubZTS:t:`, LONG);
  const rest = [...names, ...all('t')];
  const to = rest.at(-1);
  if (to === undefined) throw new CommandError(`${tool}: missing file operand`);
  if (rest.length < 2)
    throw new CommandError(`${tool}: missing destination file operand after '${to}'`);
  if (rest.length > 2) {
    const there = yield* requestFile(frame, { type: 'list', path: fullPath(frame, to) });
    if (there.type !== 'names' || !there.folder)
      throw new CommandError(`${tool}: target '${to}' is not a directory`);
  }
  return { from: rest.slice(0, -1), to, flags };
}

/**
 * Returns whether the destination may be written. `-n`, `-i` and `-u` can keep an existing file,
 * and `-b` backs it up.
 */
function* prepareDestination<W>(
  frame: ExecContext<W>,
  flags: Options['flags'],
  name: string,
  path: string,
): Task<boolean, W> {
  const keepsCopy =
    ['b', 'S'].some((letter) => flags.has(letter)) && !/^(?:none|off)$/.test(flags.get('b') ?? '');
  if (!keepsCopy && !['n', 'i', 'u'].some((letter) => flags.has(letter))) return true;
  const there = yield* entryOf(frame, path);
  if (there === undefined || !(yield* exists(frame, name))) return true;
  if (
    flags.has('n') ||
    (flags.has('u') && (there.changedAt ?? 0) >= (yield* changedAt(frame, name)))
  )
    return false;
  if (!(yield* confirmIfInteractive(frame, flags, `overwrite '${path}'`))) return false;
  if (keepsCopy)
    yield* requestFile(frame, { type: 'rename', path, to: yield* backupPath(frame, flags, path) });
  return true;
}

function* backupPath<W>(
  frame: ExecContext<W>,
  flags: Options['flags'],
  path: string,
): Task<string, W> {
  if (!/^(?:numbered|t)$/.test(flags.get('b') ?? '')) return path + (flags.get('S') ?? '~');
  let number = 1;
  while (yield* exists(frame, `${path}.~${number}~`)) number++;
  return `${path}.~${number}~`;
}

function* failed<W>(frame: ExecContext<W>, text: string): Task<MoveResult, W> {
  yield* printError(frame, `${text}\n`);
  return 'failed';
}

function* copy<W>(
  frame: ExecContext<W>,
  flags: Options['flags'],
  name: string,
  to: string,
): Task<MoveResult, W> {
  const [from, path] = [fullPath(frame, name), fullPath(frame, to)];
  const there = yield* requestFile(frame, { type: 'list', path: from });
  if (there.type === 'names' && there.folder) {
    if (!['r', 'R', 'a'].some((letter) => flags.has(letter)))
      return yield* failed(frame, `cp: -r not specified; omitting directory '${name}'`);
    if (path.startsWith(`${from}/`))
      return yield* failed(frame, `cp: cannot copy a directory, '${name}', into itself`);
    const made = yield* requestFile(frame, { type: 'mkdir', path, parents: false });
    if (made.type === 'error' && (made.code === 'ENOENT' || made.code === 'ENOTDIR'))
      return yield* failed(
        frame,
        `cp: cannot create directory '${to}': ${capitalizeError(made.message)}`,
      );
    const outcomes: MoveResult[] = [];
    for (const entry of there.entries)
      outcomes.push(yield* copy(frame, flags, `${name}/${entry.name}`, `${to}/${entry.name}`));
    if (outcomes.includes('failed')) return 'failed';
  } else {
    if (!(yield* prepareDestination(frame, flags, name, path))) return 'kept';
    const read: FileResponse =
      from === '/dev/null'
        ? { type: 'data', data: EMPTY_BYTES }
        : yield* requestFile(frame, { type: 'read', path: from });
    const done =
      read.type === 'data'
        ? yield* requestFile(frame, { type: 'write', path, data: read.data, append: false })
        : read;
    const what =
      read.type === 'data'
        ? `create regular file '${to}'`
        : there.type === 'names'
          ? `open '${name}' for reading`
          : `stat '${name}'`;
    if (done.type === 'error')
      return yield* failed(frame, `cp: cannot ${what}: ${capitalizeError(done.message)}`);
  }
  if (flags.has('p') || flags.has('a'))
    yield* setTime(frame, to, (yield* entryOf(frame, name))?.changedAt ?? 0);
  return 'done';
}

function* move<W>(
  frame: ExecContext<W>,
  flags: Options['flags'],
  name: string,
  to: string,
): Task<MoveResult, W> {
  if (!(yield* prepareDestination(frame, flags, name, fullPath(frame, to)))) return 'kept';
  const answer = yield* requestFile(frame, {
    type: 'rename',
    path: fullPath(frame, name),
    to: fullPath(frame, to),
  });
  if (answer.type !== 'error') return 'done';
  const isMissing = answer.code === 'ENOENT' && (yield* entryOf(frame, name)) === undefined;
  return yield* failed(
    frame,
    `mv: cannot ${isMissing ? `stat '${name}'` : `move '${name}' to '${to}'`}: ${capitalizeError(answer.message)}`,
  );
}

const transferring = (transfer: typeof move, letters: string): ShellCommand =>
  function* (frame, args, tool) {
    const { from, to, flags } = yield* operands(frame, tool, args, letters);
    if (flags.has('l') || flags.has('s'))
      yield* printError(frame, 'cp: there are no links here: the file is copied\n');
    let code = 0;
    for (const name of from) {
      const place = flags.has('T') ? to : yield* target(frame, name, to);
      const isSame = fullPath(frame, name) === fullPath(frame, place);
      const outcome = yield* isSame
        ? failed(frame, `${tool}: '${name}' and '${place}' are the same file`)
        : transfer(frame, flags, name, place);
      if (outcome === 'failed') code = 1;
      if (outcome === 'done' && flags.has('v'))
        yield* print(frame, `${tool === 'mv' ? 'renamed ' : ''}'${name}' -> '${place}'\n`);
    }
    return code;
  };

export const MOVE_TOOLS: Readonly<Record<string, ShellCommand>> = {
  cp: transferring(copy, 'rRapHLPdxls'),
  mv: transferring(move, ''),
};
