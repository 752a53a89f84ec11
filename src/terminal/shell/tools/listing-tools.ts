/** Tools that describe files: ls and stat. */

import type { FolderEntry } from '#terminal/file-request.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, unsupported } from '#terminal/shell/commands/options.ts';
import { printError, print, type ExecContext } from '#terminal/shell/exec-context.ts';
import type { Task } from '#terminal/shell/task.ts';
import { requestFile, entryOf, fullPath, walk } from '#terminal/shell/tools/file-tools.ts';
import { unescape } from '#terminal/shell/tools/format.ts';
import { formatHumanSize } from '#terminal/shell/tools/size-tools.ts';
import { capitalizeError } from '#terminal/shell/words/capitalize-error.ts';
import { calendar, formatDate } from '#terminal/text/dates.ts';
import { decodeLossless } from '#base/bytes.ts';

/** A directory occupies one block. */
const diskUsage = ({ folder, bytes }: FolderEntry): number => (folder ? 4096 : bytes);

const ls: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions(
    'ls',
    args,
    'la1htrRAdFpSGL',
    'all=a reverse=r human-readable=h color',
  );
  const inOrder = (entries: readonly FolderEntry[]): readonly FolderEntry[] => {
    const sorted = flags.has('t')
      ? entries.toSorted((a, b) => (b.changedAt ?? 0) - (a.changedAt ?? 0))
      : flags.has('S')
        ? entries.toSorted((a, b) => diskUsage(b) - diskUsage(a))
        : entries;
    return flags.has('r') ? sorted.toReversed() : sorted;
  };
  const marked = (entry: FolderEntry): FolderEntry =>
    entry.folder && (flags.has('F') || flags.has('p'))
      ? { ...entry, name: `${entry.name}/` }
      : entry;
  const textOf = (entries: readonly FolderEntry[], total: boolean): string =>
    flags.has('l')
      ? longList(frame, entries.map(marked), total, flags.has('h'))
      : entries.map((e) => `${marked(e).name}\n`).join('');
  const dots = flags.has('a') ? ['.', '..'].map((name) => ({ name, folder: true, bytes: 0 })) : [];
  const isHidden = ({ name }: FolderEntry): boolean =>
    !flags.has('a') && !flags.has('A') && name.startsWith('.');
  const files: FolderEntry[] = [];
  const folders: { readonly name: string; readonly entries: readonly FolderEntry[] }[] = [];
  let code = 0;
  for (const name of rest.length === 0 ? ['.'] : rest.toSorted()) {
    const answer = yield* requestFile(frame, { type: 'list', path: fullPath(frame, name) });
    if (answer.type !== 'names') {
      const why = answer.type === 'error' ? capitalizeError(answer.message) : 'cannot be read';
      yield* printError(frame, `ls: cannot access '${name}': ${why}\n`);
      code = 2;
    } else if (answer.folder && !flags.has('d'))
      folders.push({
        name,
        entries: inOrder([...dots, ...answer.entries.filter((e) => !isHidden(e))]),
      });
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
    if (rest.length > 1 || flags.has('R'))
      yield* print(frame, `${i > 0 || files.length > 0 ? '\n' : ''}${name}:\n`);
    yield* print(frame, textOf(entries, true));
    if (flags.has('R'))
      for (const entry of entries)
        if (entry.folder && !dots.includes(entry))
          code = Math.max(code, yield* again(frame, args, `${name}/${entry.name}`));
  }
  return code;
};

function* again<W>(frame: ExecContext<W>, args: readonly string[], name: string): Task<number, W> {
  yield* print(frame, '\n');
  return yield* ls(frame, [...args.filter((a) => a.startsWith('-')), name], 'ls');
}

function longList<W>(
  frame: ExecContext<W>,
  entries: readonly FolderEntry[],
  total: boolean,
  isScaled: boolean,
): string {
  const size = ({ bytes }: FolderEntry): string =>
    isScaled ? formatHumanSize(bytes, 'iec') : String(bytes);
  const { host } = frame.state.shared;
  const date = (entry: FolderEntry): string => {
    const when = calendar(host.epochMillis() + Math.floor((entry.changedAt ?? 0) / 1000));
    return `${when.monthName} ${String(when.day).padStart(2)} ${when.hour}:${when.minute}`;
  };
  const width = Math.max(1, ...entries.map((e) => size(e).length));
  const lines = entries.map(
    (e) =>
      `${e.folder ? 'drwx------ 2' : '-rw------- 1'} you you ${size(e).padStart(width)} ${date(e)} ${e.name}\n`,
  );
  return (
    (total ? `total ${Math.ceil(entries.reduce((sum, e) => sum + e.bytes, 0) / 1024)}\n` : '') +
    lines.join('')
  );
}

const stat: ShellCommand = function* (frame, args) {
  const { flags, rest } = readOptions('stat', args, 'Lc:', 'format=c printf:');
  const printf = flags.get('printf');
  const form = printf === undefined ? flags.get('c') : decodeLossless(unescape(printf));
  const { host } = frame.state.shared;
  for (const name of rest)
    for (const { entry } of (yield* walk(frame, name)).slice(0, 1)) {
      const kind = entry.folder ? 'directory' : 'regular file';
      const millis = host.epochMillis() + Math.floor((entry.changedAt ?? 0) / 1000);
      const values: Readonly<Record<string, string>> = {
        s: String(entry.bytes),
        '%': '%',
        u: '0',
        g: '0',
        n: name,
        N: `'${name}'`,
        F: kind,
        Y: String(Math.floor(millis / 1000)),
        y: formatDate(millis, 0, '%F %T.%N +0000'),
        a: entry.folder ? '700' : '600',
        U: 'you',
        G: 'you',
      };
      const valueOf = (code: string): string => {
        const value = values[code.slice(1).replace('z', 'y').replace('Z', 'Y')];
        if (value === undefined)
          throw unsupported('stat', code, `there are %${Object.keys(values).join(' %')}`);
        return value;
      };
      yield* print(
        frame,
        form === undefined
          ? `  File: ${name}\n  Size: ${entry.bytes}\t${kind}\nModify: ${values['y'] ?? ''}\n`
          : `${form.replace(/%./g, valueOf)}${flags.has('printf') ? '' : '\n'}`,
      );
    }
  return 0;
};

export const LISTING_TOOLS: Readonly<Record<string, ShellCommand>> = {
  ls,
  ll: (frame, args) => ls(frame, ['-l', ...args], 'ls'),
  stat,
};
