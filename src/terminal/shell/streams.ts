/** Standard input, output and error for shell commands. */

import {
  encodeLossless,
  concatBytes,
  EMPTY_BYTES,
  decodeLossless,
  type Bytes,
} from '#base/bytes.ts';
import { Interrupted, type Task } from '#terminal/shell/task.ts';
import type { Pipe } from '#terminal/shell/pipe.ts';
import type { FileResponse } from '#terminal/file-request.ts';

/** An output destination. */
export type Sink =
  /** A terminal, scenario transcript or `$(…)`. Never blocks. */
  | { readonly type: 'direct'; readonly write: (data: Bytes) => void; readonly terminal: boolean }
  | { readonly type: 'pipe'; readonly pipe: Pipe }
  | { readonly type: 'file'; readonly file: OpenFile }
  /** `/dev/null`. */
  | { readonly type: 'nothing' };

/** A file opened for output. */
export interface OpenFile {
  readonly path: string;
  /** The name as typed, for error messages. */
  readonly name: string;
  /** Whether the file existed when it was opened. */
  readonly exists: boolean;
  /**
   * Whether the file still needs to be created or truncated. The next write does so, which makes
   * `echo a > f` a single simulator change.
   */
  fresh: boolean;
}

export interface Streams {
  readonly stdin: Pipe;
  /** Whether stdin is interactive. */
  readonly typed: boolean;
  readonly stdout: Sink;
  readonly stderr: Sink;
  /** Descriptors 3 and above, as in `exec 3> log` or `done 3< file`. */
  readonly more?: ReadonlyMap<number, Sink | Pipe>;
}

/** Writes to a file. Provided by the host. */
export type FileWriter<W> = (path: string, data: Bytes, append: boolean) => Task<FileResponse, W>;

export const BROKEN_PIPE = 141;

/**
 * Writes to a sink, blocking while a pipe is full.
 * @throws Interrupted if the reader has closed the pipe, like SIGPIPE.
 */
export function* writeTo<W>(sink: Sink, data: Bytes | string, write: FileWriter<W>): Task<void, W> {
  const bytes = typeof data === 'string' ? encodeLossless(data) : data;
  switch (sink.type) {
    case 'direct':
      sink.write(bytes);
      return;
    case 'nothing':
      return;
    case 'pipe':
      if (sink.pipe.isBroken) throw new Interrupted(BROKEN_PIPE);
      sink.pipe.write(bytes);
      if (!sink.pipe.isWritable) yield { type: 'writable', pipe: sink.pipe };
      if (sink.pipe.isBroken) throw new Interrupted(BROKEN_PIPE);
      return;
    case 'file': {
      const { file } = sink;
      if (bytes.length === 0 && !file.fresh) return;
      const append = !file.fresh;
      file.fresh = false;
      const answer = yield* write(file.path, bytes, append);
      if (answer.type === 'error') throw new WriteFailed(file.name, answer.message);
    }
  }
}

/** A redirection's file could not be written. */
export class WriteFailed extends Error {
  override readonly name = 'WriteFailed';
  constructor(file: string, message: string) {
    super(`${file}: ${message}`);
  }
}

/** Reads until the end of input. */
export function* readAll<W>(pipe: Pipe): Task<Bytes, W> {
  const parts: Bytes[] = [];
  while (!pipe.isAtEnd) {
    if (!pipe.isReadable) yield { type: 'readable', pipe };
    parts.push(pipe.take());
  }
  return concatBytes(parts);
}

/** Reads at least one byte, or returns an empty array at the end of input. */
export function* readSome<W>(pipe: Pipe): Task<Bytes, W> {
  if (!pipe.isReadable) yield { type: 'readable', pipe };
  return pipe.take();
}

const NEWLINE = 10;

/**
 * Reads the next line without its terminator, leaving the rest in the pipe. Returns undefined at
 * the end of input.
 */
export function* readLine<W>(
  pipe: Pipe,
  end = NEWLINE,
): Task<{ readonly text: string; readonly complete: boolean } | undefined, W> {
  let held: Bytes = EMPTY_BYTES;
  for (;;) {
    if (!pipe.isReadable) yield { type: 'readable', pipe };
    const data = pipe.take();
    const cut = data.indexOf(end);
    if (cut >= 0) {
      pipe.unread(data.subarray(cut + 1));
      return { text: decodeLossless(concatBytes([held, data.subarray(0, cut)])), complete: true };
    }
    held = concatBytes([held, data]);
    if (pipe.isAtEnd)
      return held.length === 0 ? undefined : { text: decodeLossless(held), complete: false };
  }
}
