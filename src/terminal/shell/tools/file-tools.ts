/** Tools that modify files: rm, mkdir, rmdir, touch and mktemp. */

import { CommandError } from '#terminal/shell/command-error.ts';
import {
  fileFailure,
  resolvePath,
  type FileResponse,
  type FileErrorCode,
  type FolderEntry,
  type PlainFileRequest,
} from '#terminal/file-request.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, type Options } from '#terminal/shell/commands/options.ts';
import { reportCommandError } from '#terminal/shell/error-handling.ts';
import { environment } from '#terminal/shell/state.ts';
import { readLine } from '#terminal/shell/streams.ts';
import { exists } from '#terminal/shell/tools/whole-file.ts';
import { capitalizeError } from '#terminal/shell/words/capitalize-error.ts';
import { printError, type ExecContext, print } from '#terminal/shell/exec-context.ts';
import type { Task } from '#terminal/shell/task.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { parseDateString } from '#terminal/text/parse-date.ts';

/**
 * Resolves a path. An empty name stays empty, so that `rm -rf "$unset"` does not target the current
 * directory.
 */
export const fullPath = <W>(frame: ExecContext<W>, name: string): string =>
  name === '' ? '' : resolvePath(name, frame.state.cwd);

export function* requestFile<W>(
  frame: ExecContext<W>,
  request: PlainFileRequest,
): Task<FileResponse, W> {
  if (request.path === '' || (request.type === 'rename' && request.to === ''))
    return fileFailure('ENOENT');
  return yield* frame.state.shared.host.file(request);
}

/** Performs a request for each name and prints any errors. */
function* each<W>(
  frame: ExecContext<W>,
  names: readonly string[],
  act: (path: string) => PlainFileRequest,
  words: (name: string) => string,
  forgiven?: FileErrorCode,
): Task<number, W> {
  let code = 0;
  for (const name of names) {
    const answer = yield* requestFile(frame, act(fullPath(frame, name)));
    if (answer.type !== 'error' || answer.code === forgiven) continue;
    code = 1;
    yield* printError(frame, `${words(name)}: ${capitalizeError(answer.message)}\n`);
  }
  return code;
}

function* promptYesNo<W>(frame: ExecContext<W>, question: string): Task<boolean, W> {
  yield* printError(frame, `${question}? `);
  return /^y/i.test((yield* readLine(frame.streams.stdin))?.text ?? '');
}

/** Prompts for confirmation if `-i` is given without `-f`. */
export function* confirmIfInteractive<W>(
  frame: ExecContext<W>,
  flags: Options['flags'],
  question: string,
): Task<boolean, W> {
  return !flags.has('i') || flags.has('f') || (yield* promptYesNo(frame, question));
}

const ASKING = new Map([
  ['--interactive', '-i'],
  ['--interactive=always', '-i'],
  ['--interactive=once', '-I'],
]);

const rm: ShellCommand = function* (frame, args) {
  const words = args.map((arg) => ASKING.get(arg) ?? arg);
  const { flags, rest } = readOptions(
    'rm',
    words,
    'rRfiIvd',
    'recursive=r force=f verbose=v preserve-root one-file-system dir=d no-preserve-root interactive',
  );
  if (rest.length === 0 && !flags.has('f')) throw new CommandError('rm: missing operand');
  const recursive = flags.has('r') || flags.has('R');
  if (
    flags.has('I') &&
    !flags.has('f') &&
    (recursive || rest.length > 3) &&
    !(yield* promptYesNo(frame, `rm: remove ${rest.join(' ')}`))
  )
    return 0;
  let code = 0;
  for (const name of rest) {
    const path = fullPath(frame, name);
    const there = yield* requestFile(frame, { type: 'list', path });
    if (there.type === 'names' && there.folder && !recursive && !flags.has('d')) {
      code = 1;
      yield* printError(frame, `rm: cannot remove '${name}': Is a directory\n`);
    } else if (
      there.type !== 'names' ||
      (yield* confirmIfInteractive(frame, flags, `rm: remove '${name}'`))
    ) {
      const listed = flags.has('v') && there.type === 'names' ? yield* walk(frame, name, true) : [];
      const failed = yield* each(
        frame,
        [name],
        (p) => ({ type: 'remove', path: p, recursive }),
        (n) => `rm: cannot remove '${n}'`,
        flags.has('f') ? 'ENOENT' : undefined,
      );
      code = Math.max(code, failed);
      if (failed === 0)
        for (const gone of listed)
          yield* print(frame, `removed ${gone.entry.folder ? 'directory ' : ''}'${gone.name}'\n`);
    }
  }
  return code;
};

/** Returns all prefixes of a path, such as `a` and `a/b` for `a/b`. */
const stepsTo = (name: string): readonly string[] =>
  Array.from(name.matchAll(/[^/]+/g), (part) => name.slice(0, part.index) + part[0]);

const rmdir: ShellCommand = (frame, args) => {
  const { flags, rest } = readOptions('rmdir', args, 'p', 'parents=p ignore-fail-on-non-empty');
  const names = flags.has('p') ? rest.flatMap((name) => stepsTo(name).toReversed()) : rest;
  return each(
    frame,
    names,
    (path) => ({ type: 'remove', path, recursive: false }),
    (n) => `rmdir: failed to remove '${n}'`,
    flags.has('ignore-fail-on-non-empty') ? 'ENOTEMPTY' : undefined,
  );
};

const mkdir: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions(
    'mkdir',
    args,
    'pvm:Z',
    'parents=p verbose=v mode=m context=Z',
  );
  if (rest.length === 0) throw new CommandError('mkdir: missing operand');
  if (flags.has('v')) return yield* mkdirVerbose(frame, rest, flags.has('p'));
  return yield* each(
    frame,
    rest,
    (path) => ({ type: 'mkdir', path, parents: flags.has('p') }),
    (n) => `mkdir: cannot create directory '${n}'`,
  );
};

/** Implements `mkdir -v`, which prints each directory it creates. */
function* mkdirVerbose<W>(
  frame: ExecContext<W>,
  names: readonly string[],
  parents: boolean,
): Task<number, W> {
  let code = 0;
  for (const name of parents ? names.flatMap(stepsTo) : names) {
    if (parents && (yield* entryOf(frame, name))?.folder === true) continue;
    if ((yield* mkdir(frame, ['--', name], 'mkdir')) === 0)
      yield* print(frame, `mkdir: created directory '${name}'\n`);
    else code = 1;
  }
  return code;
}

/** Looks up a name in its parent's listing, the only place where directories have a timestamp. */
export function* entryOf<W>(frame: ExecContext<W>, name: string): Task<FolderEntry | undefined, W> {
  if (frame.state.shared.isOfFirstRelease === true) return undefined;
  const path = fullPath(frame, name);
  const above = yield* requestFile(frame, { type: 'list', path: resolvePath('..', path) });
  return above.type === 'names'
    ? above.entries.find((entry) => entry.name === baseName(path))
    : undefined;
}

/**
 * Parses a date string into virtual microseconds.
 * @throws CommandError
 */
export function parseFileTime<W>(frame: ExecContext<W>, tool: string, text: string): number {
  const { host } = frame.state.shared;
  const millis = parseDateString(text, host.epochMillis() + Math.floor(host.now() / 1000));
  if (millis === undefined)
    throw new CommandError(
      `${tool}: invalid date '${text}' (write '2024-01-31 12:00' or '7 days ago')`,
    );
  return (millis - host.epochMillis()) * 1000;
}

/** Sets the timestamp of a directory or a newly written file. */
export function* setTime<W>(frame: ExecContext<W>, name: string, at: number): Task<void, W> {
  const entry = yield* entryOf(frame, name);
  if (entry !== undefined)
    frame.state.shared.dates.set(
      fullPath(frame, name),
      at,
      entry.folder ? undefined : entry.changedAt,
    );
}

/** @throws CommandError if the file does not exist. */
export function* changedAt<W>(frame: ExecContext<W>, name: string): Task<number, W> {
  return (yield* walk(frame, name))[0]?.entry.changedAt ?? 0;
}

const touch: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions(
    'touch',
    args,
    'amct:d:r:f',
    'date=d reference=r no-create=c time:',
  );
  const text =
    flags.get('d') ??
    flags
      .get('t')
      ?.replace(/^(\d{8})(\d\d)(\d\d)/, '$1 $2:$3')
      .replace('.', ':');
  const other = flags.get('r');
  // Access times are not stored.
  const isOfAccess = (flags.has('a') || /^[au]/.test(flags.get('time') ?? '')) && !flags.has('m');
  const at =
    text !== undefined
      ? parseFileTime(frame, 'touch', text)
      : other === undefined
        ? undefined
        : yield* changedAt(frame, other);
  let code = 0;
  for (const name of rest) {
    const entry = yield* entryOf(frame, name);
    if (entry === undefined ? flags.has('c') : isOfAccess) continue;
    const isFolder = entry?.folder === true;
    if (!isFolder)
      code |= yield* each(
        frame,
        [name],
        (path) => ({ type: 'write', path, data: EMPTY_BYTES, append: true }),
        (n) => `touch: cannot touch '${n}'`,
      );
    if (!isOfAccess && (isFolder || at !== undefined))
      yield* setTime(frame, name, at ?? frame.state.shared.host.now());
  }
  return code;
};

export const baseName = (name: string): string =>
  name.replace(/(?<!\/)\/+$/, '').replace(/^.*\//s, '');

export interface WalkEntry {
  readonly name: string;
  readonly entry: FolderEntry;
  readonly depth: number;
  readonly isEmpty: boolean;
}

/**
 * Lists a path and everything under it. Directories precede their contents unless `insideFirst` is
 * set.
 */
export function* walk<W>(
  frame: ExecContext<W>,
  name: string,
  insideFirst = false,
  depth = 0,
): Task<readonly WalkEntry[], W> {
  const answer = yield* requestFile(frame, { type: 'list', path: fullPath(frame, name) });
  if (answer.type !== 'names')
    throw new CommandError(
      `'${name}': ${answer.type === 'error' ? capitalizeError(answer.message) : 'cannot be read'}`,
    );
  const own = answer.folder
    ? { ...(yield* entryOf(frame, name)), bytes: 0 }
    : (answer.entries[0] ?? { bytes: 0 });
  const isEmpty = (answer.folder ? answer.entries.length : own.bytes) === 0;
  const itself = {
    name,
    depth,
    isEmpty,
    entry: { ...own, name: baseName(name), folder: answer.folder },
  };
  const inside: WalkEntry[] = [];
  if (answer.folder)
    for (const entry of answer.entries)
      inside.push(
        ...(yield* walk(frame, `${name.replace(/\/$/, '')}/${entry.name}`, insideFirst, depth + 1)),
      );
  return insideFirst ? [...inside, itself] : [itself, ...inside];
}

/** Like `walk`, but prints an error and returns an empty list if the path does not exist. */
export function* tryWalk<W>(
  frame: ExecContext<W>,
  name: string,
  insideFirst = false,
): Task<readonly WalkEntry[], W> {
  try {
    return yield* walk(frame, name, insideFirst);
  } catch (error) {
    yield* reportCommandError(error, frame);
    return [];
  }
}

/** Implements `mktemp` using the next unused sequential name. */
const mktemp: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('mktemp', args, 'dqup:t', 'suffix: directory=d tmpdir');
  const [template = 'tmp.XXXXXXXXXX'] = rest;
  const marks = /(?<!X)X{3,}(?=[^X]*$)/.exec(template)?.[0];
  if (marks === undefined) throw new CommandError(`mktemp: too few X's in template '${template}'`);
  const given =
    flags.get('p') ?? flags.get('tmpdir') ?? (rest.length === 0 || flags.has('t') ? '' : undefined);
  const folder = given === '' ? (environment(frame.state, {})['TMPDIR'] ?? '/tmp') : given;
  for (let number = 1; ; number++) {
    const name =
      template.replace(/(?<!X)X{3,}(?=[^X]*$)/, String(number).padStart(marks.length, '0')) +
      (flags.get('suffix') ?? '');
    const shown = folder === undefined ? name : `${folder}/${name}`;
    const path = fullPath(frame, shown);
    if ((yield* requestFile(frame, { type: 'list', path })).type !== 'error') continue;
    const made = flags.has('u')
      ? undefined
      : yield* requestFile(
          frame,
          flags.has('d')
            ? { type: 'mkdir', path, parents: false }
            : { type: 'write', path, data: EMPTY_BYTES, append: false },
        );
    if (made?.type === 'error')
      throw new CommandError(
        `mktemp: failed to create file via template '${template}': ${capitalizeError(made.message)}`,
      );
    yield* print(frame, `${shown}\n`);
    return 0;
  }
};

/** Implements `readlink -f` and `realpath`. There are no links, so both print the absolute path. */
const realpath: ShellCommand = function* (frame, args, tool) {
  const { flags, rest } = readOptions(
    tool,
    args,
    'femnqsLPv',
    'canonicalize=f canonicalize-missing=m no-symlinks=s canonicalize-existing=e logical=L physical=P quiet=q silent=q ' +
      'strip=s verbose=v',
  );
  if (tool === 'readlink' && !['f', 'e', 'm'].some((letter) => flags.has(letter))) return 1;
  for (const name of rest) {
    if (flags.has('e') && !(yield* exists(frame, name))) return 1;
    yield* print(frame, fullPath(frame, name) + (flags.has('n') ? '' : '\n'));
  }
  return 0;
};

export const FILE_TOOLS: Readonly<Record<string, ShellCommand>> = {
  rm,
  rmdir,
  mkdir,
  touch,
  unlink: rm,
  mktemp,
  realpath,
  readlink: realpath,
};
