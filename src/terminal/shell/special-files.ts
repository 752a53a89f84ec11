/** Special files: devices, named stdin and process substitutions. */

import { isDevice, openDevice } from '#terminal/shell/words/random.ts';
import type { ExecContext } from '#terminal/shell/exec-context.ts';
import { Pipe } from '#terminal/shell/pipe.ts';
import { CommandError } from '#terminal/shell/command-error.ts';
import type { Task } from '#terminal/shell/task.ts';
import { EMPTY_BYTES } from '#base/bytes.ts';

/**
 * Opens a special file for reading, or returns undefined for a regular path. A process substitution
 * can be read only once.
 */
export function specialFile<W>(
  name: string,
  { state, streams }: Pick<ExecContext<W>, 'state' | 'streams'>,
): Pipe | undefined {
  if (name === '/dev/null') return Pipe.of(EMPTY_BYTES);
  if (name === '/dev/stdin' || name === '/dev/tty' || name === '/dev/fd/0') return streams.stdin;
  if (isDevice(name)) return openDevice(name, state);
  const pipe = state.open.get(name);
  state.open.delete(name);
  return pipe;
}

/** Returns whether a port is open. Any response to a request counts. */
export function* isListening<W>(
  frame: ExecContext<W>,
  host: string,
  port: string,
): Task<boolean, W> {
  const silent = {
    stdin: Pipe.of(EMPTY_BYTES),
    typed: false,
    stdout: { type: 'nothing' },
    stderr: { type: 'nothing' },
  } as const;
  const code = yield* frame.command(['curl', '-s', '-m', '2', `http://${host}:${port}/`], {
    ...frame,
    streams: silent,
  });
  return ![REFUSED, UNKNOWN_HOST, SILENT].includes(code);
}

/** curl exit codes. */
const [REFUSED, UNKNOWN_HOST, SILENT] = [7, 6, 28];

/**
 * Handles `/dev/tcp/HOST/PORT`, which scripts open to test whether a port is listening.
 * @returns Whether the name has that form.
 */
export function* tryOpenTcp<W>(frame: ExecContext<W>, name: string): Task<boolean, W> {
  const [, host, port] = /^\/dev\/tcp\/([^/]+)\/(\d+)$/.exec(name) ?? [];
  if (host === undefined || port === undefined) return false;
  if (!(yield* isListening(frame, host, port)))
    throw new CommandError(`connect: Connection refused\nsh: ${name}: Connection refused`);
  return true;
}
