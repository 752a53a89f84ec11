/** Tools over files: ls, rm, mkdir, rmdir, touch, cp, mv, stat, mktemp. */

import { CommandProblem } from '#ctl/shell/command-problem.ts';
import { fileFailure, resolvePath, type FileAnswer, type PlainFileRequest, type FolderEntry } from '#ctl/file-request.ts';
import { knownOptions, readOptions, type ShellCommand } from '#ctl/shell/commands/command.ts';
import { sentence } from '#ctl/shell/words/file-words.ts';
import { complain, type Frame, print } from '#ctl/shell/frame.ts';
import type { Task } from '#ctl/shell/task.ts';
import { EMPTY_BYTES } from '#kernel/bytes.ts';
import { calendar, formatDate } from '#ctl/text/dates.ts';
import { scaled } from '#ctl/shell/tools/size-tools.ts';
import { dateOf } from '#ctl/text/date-words.ts';

/** An empty name is no file: `rm -rf "$unset"` must not mean the present folder. */
const full = <W>(frame: Frame<W>, name: string): string => (name === '' ? '' : resolvePath(name, frame.state.cwd));

function* ask<W>(frame: Frame<W>, request: PlainFileRequest): Task<FileAnswer, W> {
  if (request.path === '' || (request.type === 'rename' && request.to === '')) return fileFailure('ENOENT');
  return yield* frame.state.shared.host.file(request);
}

const ls: ShellCommand = function* (frame, args) {
  const { flags, rest, unknown } = readOptions(args, 'la1htrRAdFSG', { all: 'a', color: 'G' });
  if (unknown !== undefined) throw new CommandProblem(`ls: option -${unknown} is not supported here`, 2);
  const inOrder = (entries: readonly FolderEntry[]): readonly FolderEntry[] => {
    const sorted = flags.has('t')
      ? entries.toSorted((a, b) => (b.changedAt ?? 0) - (a.changedAt ?? 0))
      : flags.has('S')
        ? entries.toSorted((a, b) => b.bytes - a.bytes)
        : entries;
    return flags.has('r') ? sorted.toReversed() : sorted;
  };
  const textOf = (entries: readonly FolderEntry[], total: boolean): string =>
    flags.has('l') ? longList(frame, entries, total, flags.has('h')) : entries.map((e) => `${e.name}\n`).join('');
  const isHidden = ({ name }: FolderEntry): boolean => !flags.has('a') && !flags.has('A') && name.startsWith('.');
  const files: FolderEntry[] = [];
  const folders: { readonly name: string; readonly entries: readonly FolderEntry[] }[] = [];
  let code = 0;
  for (const name of rest.length === 0 ? ['.'] : rest) {
    const answer = yield* ask(frame, { type: 'list', path: full(frame, name) });
    if (answer.type !== 'names') {
      const why = answer.type === 'error' ? sentence(answer.message) : 'cannot be read';
      yield* complain(frame, `ls: cannot access '${name}': ${why}\n`);
      code = 2;
    } else if (answer.folder && !flags.has('d')) folders.push({ name, entries: inOrder(answer.entries.filter((e) => !isHidden(e))) });
    else
      files.push({
        ...(answer.folder
          ? { ...(yield* entryOf(frame, name)), folder: true, bytes: 0 }
          : (answer.entries[0] ?? { folder: false, bytes: 0 })),
        name,
      });
  }
  yield* print(frame, textOf(inOrder(files), false));
  for (const [i, { name, entries }] of folders.entries()) {
    if (rest.length > 1) yield* print(frame, `${i > 0 || files.length > 0 ? '\n' : ''}${name}:\n`);
    yield* print(frame, textOf(entries, true));
    if (flags.has('R'))
      for (const entry of entries) if (entry.folder) code = Math.max(code, yield* again(frame, args, `${name}/${entry.name}`));
  }
  return code;
};

function* again<W>(frame: Frame<W>, args: readonly string[], name: string): Task<number, W> {
  yield* print(frame, `\n${name}:\n`);
  return yield* ls(frame, [...args.filter((a) => a.startsWith('-')), name], 'ls');
}

function longList<W>(frame: Frame<W>, entries: readonly FolderEntry[], total: boolean, isScaled: boolean): string {
  const size = ({ bytes }: FolderEntry): string => (isScaled ? scaled(bytes, 'iec') : String(bytes));
  const { host } = frame.state.shared;
  const date = (entry: FolderEntry): string => {
    const when = calendar(host.epochMillis() + Math.floor((entry.changedAt ?? 0) / 1000));
    return `${when.monthName} ${String(when.day).padStart(2)} ${when.hour}:${when.minute}`;
  };
  const width = Math.max(1, ...entries.map((e) => size(e).length));
  const lines = entries.map(
    (e) => `${e.folder ? 'drwx------ 2' : '-rw------- 1'} you you ${size(e).padStart(width)} ${date(e)} ${e.name}\n`,
  );
  return (total ? `total ${Math.ceil(entries.reduce((sum, e) => sum + e.bytes, 0) / 1024)}\n` : '') + lines.join('');
}

/** Does a request for each name; what fails is said. */
function* each<W>(
  frame: Frame<W>,
  names: readonly string[],
  act: (path: string) => PlainFileRequest,
  words: (name: string) => string,
  forgive = false,
): Task<number, W> {
  let code = 0;
  for (const name of names) {
    const answer = yield* ask(frame, act(full(frame, name)));
    if (answer.type !== 'error' || (forgive && answer.code === 'ENOENT')) continue;
    code = 1;
    yield* complain(frame, `${words(name)}: ${sentence(answer.message)}\n`);
  }
  return code;
}

const rm: ShellCommand = function* (frame, args) {
  const { flags, rest } = knownOptions('rm', args, 'rRfivd', { recursive: 'r', force: 'f', verbose: 'v', 'preserve-root': 'i' });
  if (rest.length === 0 && !flags.has('f')) throw new CommandProblem('rm: missing operand');
  const recursive = flags.has('r') || flags.has('R');
  let code = 0;
  for (const name of rest) {
    const path = full(frame, name);
    const there = yield* ask(frame, { type: 'list', path });
    if (there.type === 'names' && there.folder && !recursive) {
      code = 1;
      yield* complain(frame, `rm: cannot remove '${name}': Is a directory\n`);
    } else {
      const failed = yield* each(
        frame,
        [name],
        (p) => ({ type: 'remove', path: p, recursive }),
        (n) => `rm: cannot remove '${n}'`,
        flags.has('f'),
      );
      code = Math.max(code, failed);
      if (flags.has('v') && failed === 0 && there.type === 'names')
        yield* print(frame, `removed ${there.folder ? 'directory ' : ''}'${name}'\n`);
    }
  }
  return code;
};

const rmdir: ShellCommand = (frame, args) =>
  each(
    frame,
    readOptions(args, 'p').rest,
    (path) => ({ type: 'remove', path, recursive: false }),
    (n) => `rmdir: failed to remove '${n}'`,
  );

const mkdir: ShellCommand = function* (frame, args) {
  const { flags, rest } = knownOptions('mkdir', args, 'pvm:', { parents: 'p', verbose: 'v', mode: 'm' });
  if (rest.length === 0) throw new CommandProblem('mkdir: missing operand');
  if (flags.has('v')) return yield* makeAloud(frame, rest, flags.has('p'));
  return yield* each(
    frame,
    rest,
    (path) => ({ type: 'mkdir', path, parents: flags.has('p') }),
    (n) => `mkdir: cannot create directory '${n}'`,
  );
};

/** `mkdir -v` names each folder that it makes. */
function* makeAloud<W>(frame: Frame<W>, names: readonly string[], parents: boolean): Task<number, W> {
  const stepsTo = (name: string): readonly string[] => Array.from(name.matchAll(/[^/]+/g), (part) => name.slice(0, part.index) + part[0]);
  let code = 0;
  for (const name of parents ? names.flatMap(stepsTo) : names) {
    if (parents && (yield* entryOf(frame, name))?.folder === true) continue;
    if ((yield* mkdir(frame, ['--', name], 'mkdir')) === 0) yield* print(frame, `mkdir: created directory '${name}'\n`);
    else code = 1;
  }
  return code;
}

/** What the folder above says of a name: only there a folder has a time. */
function* entryOf<W>(frame: Frame<W>, name: string): Task<FolderEntry | undefined, W> {
  const path = full(frame, name);
  const above = yield* ask(frame, { type: 'list', path: resolvePath('..', path) });
  return above.type === 'names' ? above.entries.find((entry) => entry.name === lastName(path)) : undefined;
}

/** Virtual µs of a date in words. @throws CommandProblem */
export function timeOf<W>(frame: Frame<W>, tool: string, text: string): number {
  const { host } = frame.state.shared;
  const millis = dateOf(text, host.epochMillis() + Math.floor(host.now() / 1000));
  if (millis === undefined) throw new CommandProblem(`${tool}: invalid date '${text}' (write '2024-01-31 12:00' or '7 days ago')`);
  return (millis - host.epochMillis()) * 1000;
}

/** Gives a time to a folder, or to a file that was just written. */
export function* setTime<W>(frame: Frame<W>, name: string, at: number): Task<void, W> {
  const entry = yield* entryOf(frame, name);
  if (entry !== undefined) frame.state.shared.dates.set(full(frame, name), at, entry.folder ? undefined : entry.changedAt);
}

/** @throws CommandProblem if there is no such file */
export function* changedAt<W>(frame: Frame<W>, name: string): Task<number, W> {
  return (yield* walk(frame, name))[0]?.entry.changedAt ?? 0;
}

const touch: ShellCommand = function* (frame, args) {
  const { flags, rest } = knownOptions('touch', args, 'amct:d:r:', { date: 'd', reference: 'r', 'no-create': 'c' });
  const text =
    flags.get('d') ??
    flags
      .get('t')
      ?.replace(/^(\d{8})(\d\d)(\d\d)/, '$1 $2:$3')
      .replace('.', ':');
  const other = flags.get('r');
  const at = text !== undefined ? timeOf(frame, 'touch', text) : other === undefined ? undefined : yield* changedAt(frame, other);
  let code = 0;
  for (const name of rest) {
    const entry = yield* entryOf(frame, name);
    if (entry === undefined && flags.has('c')) continue;
    const isFolder = entry?.folder === true;
    if (!isFolder)
      code |= yield* each(
        frame,
        [name],
        (path) => ({ type: 'write', path, data: EMPTY_BYTES, append: true }),
        (n) => `touch: cannot touch '${n}'`,
      );
    if (isFolder || at !== undefined) yield* setTime(frame, name, at ?? frame.state.shared.host.now());
  }
  return code;
};

const lastName = (name: string): string => name.replace(/\/+$/, '').replace(/.*\//, '');

/** What `-v` says. @param path where it went */
const arrow = <W>(frame: Frame<W>, name: string, to: string, path: string): string =>
  `'${name}' -> '${path === full(frame, to) ? to : `${to.replace(/\/$/, '')}/${lastName(name)}`}'\n`;

/** Where `cp a b` and `mv a b` put it: into a folder of that name, or under the name. */
function* target<W>(frame: Frame<W>, name: string, to: string): Task<string, W> {
  const path = full(frame, to);
  const there = yield* ask(frame, { type: 'list', path });
  return there.type === 'names' && there.folder ? resolvePath(lastName(name), path) : path;
}

function* operands<W>(
  frame: Frame<W>,
  tool: string,
  args: readonly string[],
  letters: string,
): Task<{ readonly from: readonly string[]; readonly to: string; readonly flags: ReadonlyMap<string, string> }, W> {
  const {
    flags,
    all,
    rest: names,
  } = knownOptions(tool, args, `${letters}t:`, {
    recursive: 'r',
    archive: 'a',
    force: 'f',
    verbose: 'v',
    preserve: 'p',
    'no-clobber': 'n',
    'target-directory': 't',
  });
  const rest = [...names, ...all('t')];
  const to = rest.at(-1);
  if (to === undefined) throw new CommandProblem(`${tool}: missing file operand`);
  if (rest.length < 2) throw new CommandProblem(`${tool}: missing destination file operand after '${to}'`);
  if (rest.length > 2) {
    const there = yield* ask(frame, { type: 'list', path: full(frame, to) });
    if (there.type !== 'names' || !there.folder) throw new CommandProblem(`${tool}: target '${to}' is not a directory`);
  }
  return { from: rest.slice(0, -1), to, flags };
}

function* copy<W>(frame: Frame<W>, from: string, to: string, recursive: boolean, name: string): Task<number, W> {
  const there = yield* ask(frame, { type: 'list', path: from });
  if (there.type === 'names' && there.folder) {
    if (!recursive) {
      yield* complain(frame, `cp: -r not specified; omitting directory '${name}'\n`);
      return 1;
    }
    yield* ask(frame, { type: 'mkdir', path: to, parents: true });
    let code = 0;
    for (const entry of there.entries)
      code = Math.max(code, yield* copy(frame, `${from}/${entry.name}`, `${to}/${entry.name}`, true, `${name}/${entry.name}`));
    return code;
  }
  const read = yield* ask(frame, { type: 'read', path: from });
  const done = read.type === 'data' ? yield* ask(frame, { type: 'write', path: to, data: read.data, append: false }) : read;
  if (done.type !== 'error') return 0;
  yield* complain(frame, `cp: cannot ${read.type === 'data' ? 'create' : 'stat'} '${name}': ${sentence(done.message)}\n`);
  return 1;
}

const cp: ShellCommand = function* (frame, args) {
  const { from, to, flags } = yield* operands(frame, 'cp', args, 'rRapfvinL');
  const recursive = flags.has('r') || flags.has('R') || flags.has('a');
  let code = 0;
  for (const name of from) {
    const path = yield* target(frame, name, to);
    if (flags.has('n') && (yield* ask(frame, { type: 'list', path })).type === 'names') continue;
    code = Math.max(code, yield* copy(frame, full(frame, name), path, recursive, name));
    if (code === 0 && (flags.has('p') || flags.has('a')))
      for (const old of yield* walk(frame, name)) yield* setTime(frame, `${path}/${old.name.slice(name.length)}`, old.entry.changedAt ?? 0);
    if (flags.has('v') && code === 0) yield* print(frame, arrow(frame, name, to, path));
  }
  return code;
};

const mv: ShellCommand = function* (frame, args) {
  const { from, to, flags } = yield* operands(frame, 'mv', args, 'fivn');
  let code = 0;
  for (const name of from) {
    const path = yield* target(frame, name, to);
    if (flags.has('n') && (yield* ask(frame, { type: 'list', path })).type === 'names') continue;
    code = Math.max(
      code,
      yield* each(
        frame,
        [name],
        (p) => ({ type: 'rename', path: p, to: path }),
        (n) => `mv: cannot stat '${n}'`,
      ),
    );
    if (flags.has('v') && code === 0) yield* print(frame, `renamed ${arrow(frame, name, to, path)}`);
  }
  return code;
};

/** Every path below a folder with what it is, folders before what is in them. */
export function* walk<W>(frame: Frame<W>, name: string): Task<readonly { readonly name: string; readonly entry: FolderEntry }[], W> {
  const answer = yield* ask(frame, { type: 'list', path: full(frame, name) });
  if (answer.type !== 'names')
    throw new CommandProblem(`'${name}': ${answer.type === 'error' ? sentence(answer.message) : 'cannot be read'}`);
  const own = answer.folder ? { ...(yield* entryOf(frame, name)), bytes: 0 } : (answer.entries[0] ?? { bytes: 0 });
  const out = [{ name, entry: { ...own, name: name.slice(name.lastIndexOf('/') + 1), folder: answer.folder } }];
  if (answer.folder) for (const entry of answer.entries) out.push(...(yield* walk(frame, `${name.replace(/\/$/, '')}/${entry.name}`)));
  return out;
}

const stat: ShellCommand = function* (frame, args) {
  const { flags, rest } = knownOptions('stat', args, 'Lc:f:p:', { format: 'c', printf: 'p' });
  const form = flags.get('c') ?? flags.get('f') ?? flags.get('p')?.replaceAll('\\n', '\n');
  const { host } = frame.state.shared;
  for (const name of rest)
    for (const { entry } of (yield* walk(frame, name)).slice(0, 1)) {
      const kind = entry.folder ? 'directory' : 'regular file';
      const millis = host.epochMillis() + Math.floor((entry.changedAt ?? 0) / 1000);
      const values: Readonly<Record<string, string>> = {
        s: String(entry.bytes),
        z: String(entry.bytes),
        n: name,
        N: name,
        F: kind,
        Y: String(Math.floor(millis / 1000)),
        y: formatDate(millis, 0, '%F %T.%N +0000'),
        m: String(Math.floor(millis / 1000)),
        a: entry.folder ? '700' : '600',
        U: 'you',
        G: 'you',
      };
      yield* print(
        frame,
        form === undefined
          ? `  File: ${name}\n  Size: ${entry.bytes}\t${kind}\nModify: ${values['y'] ?? ''}\n`
          : `${form.replace(/%([a-zA-Z])/g, (all, letter: string) => values[letter] ?? all)}${flags.has('p') ? '' : '\n'}`,
      );
    }
  return 0;
};

/** `mktemp`: the next name that is free. */
const mktemp: ShellCommand = function* (frame, args) {
  const { flags, rest } = knownOptions('mktemp', args, 'dqup:tS:', { suffix: 'S', directory: 'd', tmpdir: 'p' });
  const [template = 'tmp.XXXXXXXXXX'] = rest;
  const marks = /X{3,}(?=[^X]*$)/.exec(template)?.[0];
  if (marks === undefined) throw new CommandProblem(`mktemp: too few X's in template '${template}'`);
  const folder = flags.get('p') ?? (rest.length === 0 || flags.has('t') ? '/tmp' : undefined);
  for (let number = 1; ; number++) {
    const name = template.replace(/X{3,}(?=[^X]*$)/, String(number).padStart(marks.length, '0')) + (flags.get('S') ?? '');
    const shown = folder === undefined ? name : `${folder}/${name}`;
    const path = full(frame, shown);
    if ((yield* ask(frame, { type: 'list', path })).type !== 'error') continue;
    const made = flags.has('u')
      ? undefined
      : yield* ask(
          frame,
          flags.has('d') ? { type: 'mkdir', path, parents: false } : { type: 'write', path, data: EMPTY_BYTES, append: false },
        );
    if (made?.type === 'error')
      throw new CommandProblem(`mktemp: failed to create file via template '${template}': ${sentence(made.message)}`);
    yield* print(frame, `${shown}\n`);
    return 0;
  }
};

/** `readlink -f` and `realpath`: there are no links, so it is the whole path. */
const realpath: ShellCommand = function* (frame, args) {
  for (const name of args.filter((a) => !a.startsWith('-'))) yield* print(frame, `${full(frame, name)}\n`);
  return 0;
};

export const FILE_TOOLS: Readonly<Record<string, ShellCommand>> = {
  ls,
  ll: (frame, args) => ls(frame, ['-l', ...args], 'ls'),
  rm,
  rmdir,
  mkdir,
  touch,
  cp,
  mv,
  unlink: rm,
  stat,
  mktemp,
  realpath,
  readlink: realpath,
};
