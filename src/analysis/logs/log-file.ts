/** An input file, which is read in chunks so that the page can show progress and cancel. */

import type { Bytes } from '#base/bytes.ts';
import type { UnsupportedFileType } from '#base/files/file-type.ts';
import { LOG_BYTES_MAX, type FileReadError } from '#base/files/read-error.ts';
import { readTextChunks } from '#base/files/text-chunks.ts';

export interface LogFile {
  readonly name: string;
  readonly bytes: Bytes;
}

/** A line's location. `file` is its index among the input files, and `line` is 1-based. */
export interface LineRef {
  readonly file: number;
  readonly line: number;
}

/** Why a file is not a usable etcd log. `kind` says what it looks like instead. */
export type LogReadError =
  | FileReadError
  | { readonly type: 'no-log'; readonly kind: UnsupportedFileType | undefined };

/** The current file and how many of its characters have been read. */
export interface ReadingProgress {
  readonly file: number;
  readonly characters: number;
}

/** A blank line, or one that journalctl prints even if a unit logged nothing. */
const NO_ENTRY = /^(?:-- (?:No entries|(?:Logs begin|Journal begins) at .*|Boot \w+|Reboot) --)?$/;

/** Says that none of the files has an entry. */
export const formatEmptyLogs = (names: readonly string[]): string =>
  `${names.join(', ')}: ${names.length === 1 ? 'the file' : 'every file'} is empty or has no log entries`;

/**
 * Passes a file's text to `take` in chunks of whole lines. Returns the error, if any, which is
 * `empty` for the log of a member that wrote nothing.
 */
export function* readChunks(
  { bytes }: LogFile,
  file: number,
  take: (chunk: string) => void,
): Generator<ReadingProgress, FileReadError | undefined> {
  const chunks = readTextChunks(bytes, LOG_BYTES_MAX);
  let [characters, isBlank] = [0, true];
  for (let next = chunks.next(); ; next = chunks.next()) {
    if (next.done === true) return next.value ?? (isBlank ? { type: 'empty' } : undefined);
    isBlank &&= next.value.split('\n').every((line) => NO_ENTRY.test(line.trim()));
    take(next.value);
    characters += next.value.length;
    yield { file, characters };
  }
}
