/** Redirections: `<`, `>`, `>>`, `2>&1`, `&>`, here-documents and here-strings. */

import { CommandError } from '#terminal/shell/command-error.ts';
import type { HereDoc, Redirect, Redirection } from 'unbash';
import { resolvePath } from '#terminal/file-request.ts';
import { exists } from '#terminal/shell/tools/whole-file.ts';
import { expandOne, expandParts, expandWords } from '#terminal/shell/words/expand.ts';
import type { ExecContext } from '#terminal/shell/exec-context.ts';
import { Pipe, PIPE_OVERFLOWED } from '#terminal/shell/pipe.ts';
import { tryOpenTcp, specialFile } from '#terminal/shell/special-files.ts';
import { writeTo, type OpenFile, type Sink, type Streams } from '#terminal/shell/streams.ts';
import type { Task } from '#terminal/shell/task.ts';
import { encodeLossless, EMPTY_BYTES } from '#base/bytes.ts';
import { capitalizeError } from '#terminal/shell/words/capitalize-error.ts';
import { setVariable, variable } from '#terminal/shell/state.ts';

export interface OpenedRedirects<W> {
  readonly streams: Streams;
  /** Closes the redirections, creating any files that were never written to. */
  readonly close: () => Task<void, W>;
}

/** Commands that write all their output before anything else can observe the file. */
const SINGLE_WRITE_COMMANDS: ReadonlySet<string> = new Set(['echo', 'printf']);

/**
 * Applies redirections in order. As in any shell, `>` truncates before the command runs, so `sort f
 * > f` reads an empty file.
 * @param command The command name, if any.
 * @throws CommandError
 */
export function* openRedirects<W>(
  redirects: readonly Redirection[],
  frame: ExecContext<W>,
  command = '',
): Task<OpenedRedirects<W>, W> {
  let { streams } = frame;
  const isAtOnce =
    frame.state.shared.isOfFirstRelease === true ||
    SINGLE_WRITE_COMMANDS.has(command) ||
    (command === 'cat' && redirects.some((r) => r.type !== 'Redirect'));
  const files: OpenFile[] = [];
  for (const redirect of redirects) {
    if (redirect.type === 'HereDoc')
      streams = withInput(frame, redirect, streams, yield* hereDocument(redirect, frame));
    else if (redirect.type === 'HereString')
      streams = withInput(
        frame,
        redirect,
        streams,
        `${redirect.target === undefined ? '' : yield* expandOne(frame, redirect.target)}\n`,
      );
    else streams = yield* openOne(redirect, frame, streams, files, isAtOnce);
  }
  const { host, locks } = frame.state.shared;
  const write = (path: string, data: Uint8Array, append: boolean) =>
    host.file({ type: 'write', path, data, append });
  return {
    streams,
    *close() {
      const ownsStdin =
        streams.stdin !== frame.streams.stdin &&
        ![...(frame.streams.more?.values() ?? [])].includes(streams.stdin);
      if (ownsStdin) streams.stdin.close(); // remaining writers get a broken pipe
      yield* closeOutputSubstitutions(streams, frame);
      for (const file of files) {
        if (file.fresh) yield* writeTo({ type: 'file', file }, EMPTY_BYTES, write);
        if (locks.get(file.path) === file) locks.delete(file.path);
      }
    },
  };
}

/** Ends the input of each `>(…)` substitution and waits for it to finish. */
export function* closeOutputSubstitutions<W>(
  { stdout, stderr }: Streams,
  { state, streams }: Pick<ExecContext<W>, 'state' | 'streams'>,
): Task<void, W> {
  const { fed } = state.shared;
  for (const sink of [stdout, stderr]) {
    const reader =
      sink.type === 'pipe' && sink !== streams.stdout && sink !== streams.stderr
        ? fed.get(sink.pipe)
        : undefined;
    if (sink.type !== 'pipe' || reader === undefined) continue;
    fed.delete(sink.pipe);
    sink.pipe.end();
    yield { type: 'ended', tasks: [reader] };
  }
}

function withInput<W>(
  frame: ExecContext<W>,
  { descriptor }: Redirection,
  streams: Streams,
  text: string,
): Streams {
  const input = Pipe.of(encodeLossless(text));
  if (input.overflowed) frame.state.shared.host.note?.(PIPE_OVERFLOWED);
  return descriptor?.type === 'FileDescriptor' && descriptor.value > 0
    ? withDescriptor(streams, descriptor.value, input)
    : { ...streams, stdin: input, typed: false };
}

function* hereDocument<W>(node: HereDoc, frame: ExecContext<W>): Task<string, W> {
  const { body } = node;
  const untabbed = (text: string, isFirst: boolean): string =>
    node.operator === '<<-' ? text.replace(isFirst ? /^\t+/gm : /(?<=\n)\t+/g, '') : text;
  if (node.delimiter?.quoted === true || body.parts === undefined) return untabbed(body.text, true);
  const parts = body.parts.map((part, i) =>
    part.type === 'Literal' ? { ...part, value: untabbed(part.value, i === 0) } : part,
  );
  return yield* expandParts(frame, parts);
}

function* openOne<W>(
  redirect: Redirect,
  frame: ExecContext<W>,
  streams: Streams,
  files: OpenFile[],
  isAtOnce: boolean,
): Task<Streams, W> {
  const { operator, descriptor } = redirect;
  const [name, ...more] =
    redirect.target === undefined ? [''] : yield* expandWords(frame, [redirect.target]);
  if (name === undefined || more.length > 0)
    throw new CommandError(`${redirect.target?.text ?? ''}: ambiguous redirect`);
  const number =
    descriptor === undefined || descriptor.type === 'FileDescriptor'
      ? descriptor?.value
      : namedNumber(descriptor.name, name === '-', frame, streams);
  if (operator === '<' || operator === '<>') {
    const input = yield* openInput(name, frame);
    return number === undefined || number === 0
      ? { ...streams, stdin: input, typed: false }
      : withDescriptor(streams, number, input);
  }
  if (operator === '<&') {
    if (name === '-')
      return (number ?? 0) === 0
        ? { ...streams, stdin: Pipe.of(EMPTY_BYTES), typed: false }
        : withDescriptor(streams, number ?? 0, undefined);
    const input = name === '0' ? streams.stdin : streams.more?.get(Number(name));
    if (!(input instanceof Pipe)) throw new CommandError(`${name}: Bad file descriptor`);
    if ((number ?? 0) > 0) return withDescriptor(streams, number ?? 0, input);
    return name === '0' ? streams : { ...streams, stdin: input, typed: false };
  }
  if (operator === '>&' && (/^\d+$/.test(name) || name === '-')) {
    if (name === '-' && (number ?? 1) > 2) return withDescriptor(streams, number ?? 1, undefined);
    const source =
      name === '1'
        ? streams.stdout
        : name === '2'
          ? streams.stderr
          : name === '-'
            ? ({ type: 'nothing' } as const)
            : streams.more?.get(Number(name));
    if (source === undefined || source instanceof Pipe)
      throw new CommandError(`${name}: Bad file descriptor`);
    return put(streams, number ?? 1, source);
  }
  const sink = yield* openOutput(name, operator === '>>' || operator === '&>>', frame);
  if (
    frame.state.options.has('C') &&
    sink.type === 'file' &&
    sink.file.exists &&
    (operator === '>' || operator === '&>')
  )
    throw new CommandError(`${name}: cannot overwrite existing file`);
  if (sink.type === 'file') {
    if (!isAtOnce) yield* createOrTruncate(sink.file, frame);
    files.push(sink.file);
  }
  if (operator === '&>' || operator === '&>>' || (operator === '>&' && number === undefined))
    return { ...streams, stdout: sink, stderr: sink };
  return put(streams, number ?? 1, sink);
}

/**
 * Resolves `{name}>`: stores a free descriptor (10 or higher) in the variable, or reads it from the
 * variable when closing.
 */
function namedNumber<W>(
  name: string,
  closes: boolean,
  { state }: ExecContext<W>,
  { more }: Streams,
): number {
  if (!closes) setVariable(state, name, String(Math.max(9, ...(more?.keys() ?? [])) + 1));
  return Number(variable(state, name));
}

function put(streams: Streams, number: number, sink: Sink): Streams {
  if (number === 1) return { ...streams, stdout: sink };
  if (number === 2) return { ...streams, stderr: sink };
  return withDescriptor(streams, number, sink);
}

/** @param to Undefined closes the descriptor. */
function withDescriptor(streams: Streams, number: number, to: Sink | Pipe | undefined): Streams {
  const more = new Map(streams.more);
  if (to === undefined) more.delete(number);
  else more.set(number, to);
  return { ...streams, more };
}

function* openInput<W>(name: string, frame: ExecContext<W>): Task<Pipe, W> {
  const special = specialFile(name, frame);
  if (special !== undefined) return special;
  if (yield* tryOpenTcp(frame, name)) return Pipe.of(EMPTY_BYTES);
  if (name === '') throw new CommandError('a file is missing');
  const answer = yield* frame.state.shared.host.file({
    type: 'read',
    path: resolvePath(name, frame.state.cwd),
  });
  if (answer.type === 'data') return Pipe.of(answer.data);
  throw new CommandError(
    `${name}: ${answer.type === 'error' ? capitalizeError(answer.message) : 'cannot be read'}`,
  );
}

function* openOutput<W>(name: string, append: boolean, frame: ExecContext<W>): Task<Sink, W> {
  if (name === '/dev/null' || (yield* tryOpenTcp(frame, name))) return { type: 'nothing' };
  if (/^\/dev\/(?:stdout|tty|fd\/1)$/.test(name)) return frame.streams.stdout;
  if (name === '/dev/stderr' || name === '/dev/fd/2') return frame.streams.stderr;
  const pipe = frame.state.open.get(name);
  if (pipe !== undefined && frame.state.shared.fed.has(pipe)) return { type: 'pipe', pipe };
  if (name === '') throw new CommandError('a file is missing');
  return { type: 'file', file: yield* openFile(name, append, frame) };
}

/** Opens a path for a tool to write to, as `>` or `>>` would. */
export function* openSink<W>(name: string, append: boolean, frame: ExecContext<W>): Task<Sink, W> {
  if (frame.state.shared.isOfFirstRelease === true && !name.startsWith('/dev/')) {
    const isThere = yield* exists(frame, name);
    return {
      type: 'file',
      file: {
        path: resolvePath(name, frame.state.cwd),
        name,
        exists: isThere,
        fresh: !(append && isThere),
      },
    };
  }
  const sink = yield* openOutput(name, append, frame);
  if (sink.type === 'file') yield* createOrTruncate(sink.file, frame);
  return sink;
}

/**
 * Opens a file for writing without modifying it yet.
 * @throws CommandError
 */
export function* openFile<W>(
  name: string,
  append: boolean,
  frame: ExecContext<W>,
): Task<OpenFile, W> {
  const path = resolvePath(name, frame.state.cwd);
  const answer = yield* frame.state.shared.host.file({ type: 'list', path });
  if (answer.type === 'names' && answer.folder) throw new CommandError(`${name}: Is a directory`);
  const isThere = answer.type === 'names';
  if (answer.type === 'error' && answer.code !== 'ENOENT')
    throw new CommandError(`${name}: ${capitalizeError(answer.message)}`);
  if (!isThere) {
    const above = yield* frame.state.shared.host.file({
      type: 'list',
      path: resolvePath('..', path),
    });
    if (above.type === 'error') {
      frame.state.shared.host.advisor?.cannotCreate(path);
      throw new CommandError(`${name}: ${capitalizeError(above.message)}`);
    }
  }
  const isEmpty = isThere && (answer.entries[0]?.bytes ?? 0) === 0;
  return { path, name, exists: isThere, fresh: !(isThere && (append || isEmpty)) };
}

/**
 * Creates or truncates the file.
 * @throws CommandError
 */
export function* createOrTruncate<W>(file: OpenFile, frame: ExecContext<W>): Task<void, W> {
  if (!file.fresh) return;
  file.fresh = false;
  const answer = yield* frame.state.shared.host.file({
    type: 'write',
    path: file.path,
    data: EMPTY_BYTES,
    append: false,
  });
  if (answer.type === 'error')
    throw new CommandError(`${file.name}: ${capitalizeError(answer.message)}`);
}
