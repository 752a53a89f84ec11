/** Where a piece of a script runs: the shell's memory, its streams, and the text that nodes refer to. */

import type { ParsedScript } from 'unbash';
import type { ShellState } from '#terminal/shell/state.ts';
import { writeTo, type Streams } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';
import type { Bytes } from '#base/bytes.ts';

export interface ExecContext<W> {
  readonly state: ShellState<W>;
  readonly streams: Streams;
  readonly source: string;
  /** Runs the script of a `$(…)` in a subshell and gives what it printed. */
  readonly substitute: (script: ParsedScript, frame: ExecContext<W>) => Task<string, W>;
  /** Begins the script of a `<(…)` or, where it reads, of a `>(…)`; the name of the file in which the other end is. */
  readonly stream: (script: ParsedScript, frame: ExecContext<W>, reads: boolean) => string;
  /** Runs words as a command: for `xargs`, `env`, `sudo`, `time`, `watch`. */
  readonly command: (
    argv: readonly string[],
    frame: ExecContext<W>,
    env?: Readonly<Record<string, string>>,
  ) => Task<number, W>;
  /** Runs a text as a script in this shell. */
  readonly script: (text: string, frame: ExecContext<W>, name: string) => Task<number, W>;
}

export function* print<W>(frame: ExecContext<W>, data: Bytes | string): Task<void, W> {
  yield* writeTo(frame.streams.stdout, data, (path, bytes, append) =>
    writeFile(frame, path, bytes, append),
  );
}

export function* printError<W>(frame: ExecContext<W>, text: string): Task<void, W> {
  yield* writeTo(frame.streams.stderr, text, (path, bytes, append) =>
    writeFile(frame, path, bytes, append),
  );
}

const writeFile = <W>(frame: ExecContext<W>, path: string, data: Bytes, append: boolean) =>
  frame.state.shared.host.file({ type: 'write', path, data, append });
