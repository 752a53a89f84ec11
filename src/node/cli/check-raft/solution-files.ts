/** Finds the solutions that the command line names. Anything unusable becomes an error entry. */

import { existsSync, readdirSync, readFileSync, statSync, type Dirent } from 'node:fs';
import { basename, join } from 'node:path';
import { getSystemErrorMap } from 'node:util';

import { formatFileReadError } from '#base/files/read-error.ts';
import { readText } from '#base/files/text.ts';
import { shellWords } from '#node/cli/check-raft/shell-words.ts';
import { invocationOf } from '#node/cli/subcommand.ts';
import { isMetadata, originalOf } from '#base/files/clutter.ts';

const BYTES_MAX = 2 ** 20;
const LISTED_NAMES_MAX = 5;
const SOLUTION_NAME = /\.m?[jt]s$/i;
const DECLARATIONS_NAME = /\.d\.m?ts$/;
const MISNAMED = /\.m?[jt]s[. ].{0,20}$|\.(?:c[jt]s|[jt]sx)$/i;
const ARCHIVE = /\.(?:zip|tar|t?gz|bz2|xz|rar|7z)$/i;
const COMPILED = /\.(?:go|rs|java|kt|c|cc|cpp|cs)$/i;
const HANDLER = /\bexport (?:function |const )?(?:\{[\w\s,]{0,200})?on(?:Start|Timer|Message)\b/;
const COMMENT_LINE = /^\s*(?:\*|\/[*/])/;
const FUNCTION_BODY = /\)(?:: ?\w+)?(?: ?=>)?\s*\{/;
/** Reports and the files of tools, which may quote a solution without being one. */
const QUOTES_CODE = /\.(?:md|tex|html?|pdf|map|diff|patch)$|~$/i;
/** Hidden files, and the files that development tools add. */
const IGNORED_NAME =
  /^\.|^(?:node_modules|__pycache__|README\.md|LICENSE|(?:package|package-lock|tsconfig)\.json)$/;

export type Solution = {
  readonly file?: string;
  /** The entry of the graded folder that it belongs to, which usually names the student. */
  readonly submission?: string;
} & (
  | { readonly source: string }
  /** The command runs in the folder `file`, if there is one. */
  | { readonly command: readonly string[] }
  | { readonly error: string; readonly isUnrelated?: boolean }
);

/** Receives each file or folder that gets no result. The reason completes "skipped, because". */
export type OnSkip = (file: string, reason: string) => void;

export const NOT_A_SCRIPT = 'it is not a .ts or .js file';

/** Whether it is a file whose name shows no sign of a solution, such as a report. */
export const isUnrelated = (solution: Solution): boolean =>
  'error' in solution && solution.isUnrelated === true;

export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const number = 'errno' in error ? Number(error.errno) : 0;
  return getSystemErrorMap().get(number)?.[1] ?? error.message;
}

export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false; // Reading it as a file reports the reason.
  }
}

/** Returns advice for a file whose name shows that the sandbox cannot run it. */
function foreignAdvice(file: string): string | undefined {
  const check = invocationOf('check-raft');
  if (ARCHIVE.test(file)) return 'unpack the archive first';
  if (/\.py$/i.test(file))
    return `Python runs as a command, outside the sandbox: ${check} -- python3 ${shellWords(file)}`;
  return COMPILED.test(file)
    ? `build the program, and run it as a command, outside the sandbox: ${check} -- ./raft`
    : undefined;
}

const renameAdvice = (file: string): string => `rename ${basename(file)} to end in .ts or .js`;

const adviceFor = (file: string): string | undefined =>
  foreignAdvice(file) ?? (MISNAMED.test(basename(file)) ? renameAdvice(file) : undefined);

function readFile(file: string): Solution {
  try {
    const { size } = statSync(file);
    const advice = foreignAdvice(file);
    if (advice !== undefined) return { file, error: advice };
    if (size > BYTES_MAX) return { file, error: 'a solution may be at most 1 MiB' };
    const read = readText(new Uint8Array(readFileSync(file)));
    return read.type === 'ok'
      ? { file, source: read.text }
      : { file, error: formatFileReadError(read.problem) };
  } catch (error) {
    return { file, error: reasonOf(error) };
  }
}

function containsSolution(file: string): boolean {
  if (QUOTES_CODE.test(file)) return false;
  const read = readFile(file);
  if (!('source' in read)) return false;
  if (!DECLARATIONS_NAME.test(file)) return HANDLER.test(read.source);
  // Real declarations may name the handlers too, or show one in a comment, as api.d.ts does.
  const code = read.source
    .split('\n')
    .filter((line) => !COMMENT_LINE.test(line))
    .join('\n');
  return HANDLER.test(code) && FUNCTION_BODY.test(code);
}

/** The `.d` of a declaration file may also be a student's initial, so the content decides. */
function whyIgnored(file: string, entry: Dirent, all: readonly Dirent[]): string | undefined {
  if (IGNORED_NAME.test(entry.name) || isMetadata(entry.name))
    return 'it is hidden, or belongs to a tool';
  const original = entry.isFile() ? originalOf(entry.name) : undefined;
  // Without its original, a backup may be a student's only file.
  if (all.some(({ name }) => name === original)) return 'it is a backup of another file';
  return entry.isFile() && DECLARATIONS_NAME.test(entry.name) && !containsSolution(file)
    ? 'it is a declaration file that implements no handlers'
    : undefined;
}

/** Passes a folder's entries to `read`, unless there are none or they cannot be listed. */
function inFolder(
  folder: string,
  onSkip: OnSkip | undefined,
  read: (entries: Dirent[]) => Solution[],
): Solution[] {
  let all: Dirent[];
  try {
    all = readdirSync(folder, { withFileTypes: true }).toSorted((a, b) =>
      a.name < b.name ? -1 : 1,
    );
  } catch (error) {
    const reason = folder.includes('\ufffd') ? 'rename it: the name is not UTF-8' : reasonOf(error);
    return [{ file: folder, error: reason }];
  }
  const entries: Dirent[] = [];
  for (const entry of all) {
    const file = join(folder, entry.name);
    const reason = whyIgnored(file, entry, all);
    if (reason === undefined) entries.push(entry);
    else onSkip?.(file, reason);
  }
  if (entries.length > 0) return read(entries);
  return [all.length > 0 ? unusable(folder, all) : { file: folder, error: 'the folder is empty' }];
}

function unusable(folder: string, entries: readonly Dirent[]): Solution {
  const names = entries.map(({ name }) => name);
  const listed =
    names.length > LISTED_NAMES_MAX ? [...names.slice(0, LISTED_NAMES_MAX), '…'] : names;
  const [advice] = [...names.filter((name) => /^raft\./i.test(name)), ...names].flatMap(
    (name) => adviceFor(join(folder, name)) ?? [],
  );
  const error = `no .ts or .js solution in this folder, only ${listed.join(', ')}`;
  return { file: folder, error: advice === undefined ? error : `${error}; ${advice}` };
}

/** Links are not followed, so a submission cannot name a file outside the folder. */
function irregular(file: string, entry: Dirent): Solution {
  if (!entry.isSymbolicLink()) return { file, error: 'not a regular file' };
  const error = existsSync(file) ? 'links are not followed; replace it with a copy' : 'broken link';
  return { file, error };
}

function readEntry(file: string, entry: Dirent, onSkip?: OnSkip): Solution[] {
  if (entry.isDirectory()) return readSubfolder(file, onSkip);
  if (!entry.isFile()) return [irregular(file, entry)];
  if (SOLUTION_NAME.test(entry.name)) return [readFile(file)];
  const advice = adviceFor(file);
  if (advice !== undefined) return [{ file, error: advice }];
  return [{ file, error: 'not a .ts or .js file', isUnrelated: true }];
}

/**
 * A subfolder may belong to one student or to a whole section. Only ordinary files, such as a
 * report, are therefore skipped: an extra row does less harm than a missing student.
 */
const readSubfolder = (folder: string, onSkip?: OnSkip): Solution[] =>
  inFolder(folder, onSkip, (entries) => {
    const isCandidate = (entry: Dirent): boolean =>
      !entry.isFile() || SOLUTION_NAME.test(entry.name);
    const files = entries.map(({ name }) => join(folder, name));
    const hasCandidate = entries.some(isCandidate);
    if (!hasCandidate && !files.some(containsSolution)) {
      for (const file of files) onSkip?.(file, NOT_A_SCRIPT);
      return [unusable(folder, entries)];
    }
    return entries.flatMap((entry): Solution[] => {
      const file = join(folder, entry.name);
      if (isCandidate(entry) || adviceFor(file) !== undefined)
        return readEntry(file, entry, onSkip);
      if (containsSolution(file))
        return [{ file, error: renameAdvice(file), isUnrelated: hasCandidate }];
      onSkip?.(file, NOT_A_SCRIPT);
      return [];
    });
  });

/** Returns at least one result for every entry of the folder that it does not skip. */
const readClass = (
  folder: string,
  onSkip: OnSkip | undefined,
  read: typeof readEntry,
): Solution[] =>
  inFolder(folder, onSkip, (entries) =>
    entries.flatMap((entry) =>
      read(join(folder, entry.name), entry, onSkip).map((one) => ({
        ...one,
        submission: entry.name,
      })),
    ),
  );

export const readSolutions = (paths: readonly string[], onSkip?: OnSkip): Solution[] =>
  [...new Set(paths)].flatMap((path) =>
    isFolder(path) ? readClass(path, onSkip, readEntry) : readFile(path),
  );

export const commandInEach = (
  folder: string,
  command: readonly string[],
  onSkip?: OnSkip,
): Solution[] =>
  readClass(folder, onSkip, (file, entry) => {
    // The command may use any file in its folder, so none of them counts as skipped.
    if (entry.isDirectory()) return inFolder(file, undefined, () => [{ file, command }]);
    if (!entry.isFile()) return [irregular(file, entry)];
    const verb = ARCHIVE.test(file) ? 'unpack' : 'move';
    return [{ file, error: `not a folder; ${verb} it into its own folder` }];
  });

/** Finds the solution among one student's files: the only one, or the only one named `raft`. */
export function readOnlySolution(path: string): Solution {
  if (!isFolder(path)) return readFile(path);
  const found = readSubfolder(path);
  const scripts = found.filter(({ file = '' }) => SOLUTION_NAME.test(file));
  const named = scripts.filter(({ file = '' }) => /^raft\.\w+$/i.test(basename(file)));
  const only = [named, scripts, found].find(({ length }) => length === 1)?.[0];
  const error = `found ${scripts.length} .ts or .js files; submit exactly one named raft.ts or raft.js`;
  return only ?? { file: path, error };
}
