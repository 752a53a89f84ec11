/**
 * `etcdctl watch`: one watch, or several read from standard input, on a single stream. A broken
 * stream resumes at the revision after the last event, so no event is lost or printed twice.
 */

import { encodeLossless, decodeLossless, type Bytes } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import { WatchCreateRequest, WatchRequest, WatchResponse } from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { WatchService } from '#etcd/api/rpc.ts';
import { Code, ERRORS, type ApiError } from '#etcd/api/errors.ts';
import { goQuote } from '#base/text/go-quote.ts';
import { childError } from '#terminal/etcdctl/connection/child-error.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { connect, reauthenticate } from '#terminal/etcdctl/connection/connect.ts';
import { needsLogin } from '#terminal/etcdctl/connection/login.ts';
import { eventName } from '#terminal/etcdctl/output/display.ts';
import { parseFlags, type FlagSpec } from '#terminal/etcdctl/flags.ts';
import { lineWords } from '#terminal/etcdctl/go-scan.ts';
import { hasCorrection } from '#base/compatibility-level.ts';
import { goQuoteBytes } from '#base/text/go-quote.ts';
import { keyRange, type Flags } from '#terminal/etcdctl/kv-ops.ts';
import {
  enterPhase,
  formatCallError,
  exit,
  Exit,
  fail,
  flagBool,
  stop,
  type PhaseResult,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import { printWatch } from '#terminal/etcdctl/output/watch-print.ts';

/** One of this client's watches, as plain data. */
type Watcher = {
  readonly key: Bytes;
  readonly rangeEnd: Bytes;
  readonly prevKv: boolean;
  readonly progress: boolean;
  /** The revision to resume from, or 0 if not known yet. Earlier events are ignored. */
  readonly nextRevision: bigint;
  /** The ID assigned by the member. Undefined until the watch is created. */
  readonly id: bigint | undefined;
  /** The command to run for each event. Empty for none. */
  readonly exec: readonly string[];
};

/** State of a running watch command. */
type WatchData = {
  readonly watchers: readonly Watcher[];
  readonly inputEnded: boolean;
  /** Number of commands started so far. */
  readonly children: number;
};
/** Pending runs of the command, executed in sequence, each with its own environment. */
type ExecData = {
  readonly next: WatchData;
  readonly command: readonly string[];
  readonly runs: readonly Readonly<Record<string, string>>[];
};

const STREAM = 1;
const REOPEN_TIMER = 1;
/** Delay before reopening a broken stream, in µs. */
const REOPEN_MICROS = 100_000;

const FLAGS: readonly FlagSpec[] = [
  {
    name: 'prefix',
    type: 'bool',
    defaultValue: 'false',
    usage: 'treat the key as a prefix',
  },
  { name: 'rev', type: 'int64', defaultValue: '0', usage: 'start watching at this revision' },
  {
    name: 'prev-kv',
    type: 'bool',
    defaultValue: 'false',
    usage: 'also print the previous key-value pair',
  },
];
const PROGRESS_FLAG: FlagSpec = {
  name: 'progress-notify',
  type: 'bool',
  defaultValue: 'false',
  usage: 'print progress notifications while the watch is idle',
};
const INTERACTIVE_FLAG: FlagSpec = {
  name: 'interactive',
  shorthand: 'i',
  type: 'bool',
  defaultValue: 'false',
  usage: 'read watches from standard input',
};

/** Splits and validates a watch's arguments. `problem` is '' if they are valid. */
function watchArgs(
  all: readonly string[],
  dash: number,
  env: Readonly<Record<string, string>>,
): {
  readonly args: readonly string[];
  readonly exec: readonly string[];
  readonly problem: string;
} {
  const args = dash < 0 ? all : all.slice(0, dash);
  const exec = dash < 0 ? [] : all.slice(dash);
  const { ETCDCTL_WATCH_KEY: key = '', ETCDCTL_WATCH_RANGE_END: end = '' } = env;
  const refuse = (problem: string) => ({ args, exec, problem });
  if (dash >= 0 && exec.length === 0) return refuse(NO_COMMAND);
  if (key !== '' && args.length > 0)
    return refuse('bad number of arguments (found conflicting environment key)');
  if (key !== '') return { args: end === '' ? [key] : [key, end], exec, problem: '' };
  return args.length === 0 ? refuse('bad number of arguments') : { args, exec, problem: '' };
}
const NO_COMMAND = 'bad number of arguments (found separator --, but no commands)';

const TWO_ENDS = '`range_end` and `--prefix` are mutually exclusive';
const hasTwoEnds = (args: readonly string[], flags: Flags): boolean =>
  args.length === 2 && flags['prefix'] === true;

function makeWatcher(args: readonly string[], flags: Flags, exec: readonly string[]): Watcher {
  const [key = '', end] = args;
  // A range needs exactly two arguments. With more, the extra ones are ignored.
  const rangeEnd = args.length === 2 && end !== undefined ? encodeLossless(end) : new Uint8Array(0);
  const { rev } = flags;
  return {
    ...keyRange(encodeLossless(key), rangeEnd, { prefix: flags['prefix'] === true }),
    prevKv: flags['prev-kv'] === true,
    progress: flags['progress-notify'] === true,
    nextRevision: typeof rev === 'bigint' ? rev : 0n,
    id: undefined,
    exec,
  };
}

function createRequest(w: Watcher): Bytes {
  const value = WatchCreateRequest.create({
    key: w.key,
    rangeEnd: w.rangeEnd,
    startRevision: w.nextRevision,
    prevKv: w.prevKv,
    progressNotify: w.progress,
  });
  return WatchRequest.encode({ requestUnion: { type: 'createRequest', value } }).finish();
}

function* watch(ctx: ScriptContext): Script {
  const { ETCDCTL_WATCH_KEY: key = '', ETCDCTL_WATCH_RANGE_END: end = '' } = ctx.start.env;
  if (key === '' && end !== '' && hasCorrection(ctx.start, 'watchVariables'))
    fail(
      Exit.BadArgs,
      `ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END=${goQuote(end)}`,
    );
  if (flagBool(ctx, 'interactive')) {
    yield* connect(ctx);
    return enterPhase('watch events', {
      watchers: [],
      inputEnded: false,
      children: 0,
    } satisfies WatchData);
  }
  const { args, exec, problem } = watchArgs(ctx.args, ctx.dash, ctx.start.env);
  if (problem !== '') fail(Exit.BadArgs, problem);
  if (hasTwoEnds(args, ctx.flags)) fail(Exit.BadArgs, TWO_ENDS);
  const watcher = makeWatcher(args, ctx.flags, exec);
  yield* connect(ctx);
  yield* reauthenticate(ctx);
  ctx.open(STREAM, WatchService.Watch.path, createRequest(watcher));
  return enterPhase('watch events', {
    watchers: [watcher],
    inputEnded: true,
    children: 0,
  } satisfies WatchData);
}

const again = (data: WatchData): PhaseResult => enterPhase('watch events', data);

/** Handles one event of the running watches and re-enters the phase. */
function* watchEvents(ctx: ScriptContext, plain: Serializable): Script {
  const data = plain as WatchData; // Only this file enters the phase.
  const interactive = flagBool(ctx, 'interactive');
  const event = yield { type: 'next', lines: interactive && !data.inputEnded };
  switch (event.type) {
    case 'signal':
      return exit(event.signal === 'INT' ? 130 : 143);
    case 'timer':
      reopen(ctx, data);
      return again({ ...data, watchers: data.watchers.map((w) => ({ ...w, id: undefined })) });
    case 'line':
      return onLine(ctx, data, decodeLossless(event.data), event.end);
    case 'stream-end':
      return onStreamEnd(ctx, data, event.error);
    case 'stream':
      return onResponse(ctx, data, WatchResponse.decode(event.body));
    default:
      return again(data);
  }
}

function reopen(ctx: ScriptContext, data: WatchData): void {
  for (const [i, w] of data.watchers.entries()) {
    if (i === 0) ctx.logInAndOpen(STREAM, WatchService.Watch.path, createRequest(w));
    else ctx.send(STREAM, createRequest(w));
  }
}

function onStreamEnd(
  ctx: ScriptContext,
  data: WatchData,
  error: ApiError | undefined,
): PhaseResult {
  const lost =
    error === undefined ||
    (error.code === Code.Unavailable && error.message !== ERRORS.NoLeader.message);
  if (!lost) return canceled(ctx, formatCallError(error));
  ctx.timer(REOPEN_TIMER, REOPEN_MICROS);
  return again(data);
}

function canceled(ctx: ScriptContext, reason: string): never {
  ctx.stderr(`watch was canceled (${reason})\n`);
  return fail(Exit.Interrupted, 'watch is canceled by the server');
}

/** Handles a line of `watch -i`: `watch [flags] key [end] [-- command]` or `progress`. */
function onLine(ctx: ScriptContext, data: WatchData, line: string, end: boolean): PhaseResult {
  // An unterminated last line is ignored.
  if (end) return fail(Exit.InvalidInput, clientRules(ctx.start.profile).watchEofText);
  const words = lineWords(line, ctx.start.profile);
  const [name = '', ...rest] = words;
  const refuse = (problem: string): PhaseResult => {
    ctx.stderr(`${problem}\n`);
    return again(data);
  };
  if (words.length === 0) return refuse(`Invalid command: ${line} (watch and progress supported)`);
  if (name === 'progress') {
    if (data.watchers.length > 0)
      ctx.send(
        STREAM,
        WatchRequest.encode({ requestUnion: { type: 'progressRequest', value: {} } }).finish(),
      );
    return again(data);
  }
  if (name !== 'watch') return refuse(`Invalid command ${line} (only support watch)`);
  if (rest.length === 0 && (ctx.start.env['ETCDCTL_WATCH_KEY'] ?? '') === '')
    return refuse(`Invalid command ${line} (command type or key is not provided)`);
  const parsed = parseFlags(
    rest,
    clientRules(ctx.start.profile).hasProgressNotify ? [...FLAGS, PROGRESS_FLAG] : FLAGS,
  );
  if (parsed.type === 'error') return fail(Exit.BadArgs, parsed.message);
  const { args, exec, problem } = watchArgs(parsed.args, parsed.dash, ctx.start.env);
  if (problem === NO_COMMAND) return fail(Exit.BadArgs, problem);
  if (problem !== '') return refuse(`Invalid command ${line} (${problem})`);
  if (hasTwoEnds(args, parsed.values)) return refuse(`Invalid command ${line} (${TWO_ENDS})`);
  const watcher = makeWatcher(args, parsed.values, exec);
  if (data.watchers.length === 0) ctx.open(STREAM, WatchService.Watch.path, createRequest(watcher));
  else ctx.send(STREAM, createRequest(watcher));
  return again({ ...data, watchers: [...data.watchers, watcher] });
}

function onResponse(ctx: ScriptContext, data: WatchData, r: WatchResponse): PhaseResult {
  if (r.created) {
    // Watches are created in request order.
    const at = data.watchers.findIndex((w) => w.id === undefined);
    const created = data.watchers[at];
    if (created === undefined) return again(data);
    if (r.canceled) return onCanceled(ctx, data, r, at);
    // Resume at the creation revision, not after it. If the stream breaks before the first event,
    // that revision's event is delivered (clientv3/watch.go).
    const nextRevision =
      created.nextRevision === 0n ? (r.header?.revision ?? 0n) : created.nextRevision;
    return again({
      ...data,
      watchers: data.watchers.with(at, { ...created, id: r.watchId, nextRevision }),
    });
  }
  const at = data.watchers.findIndex((w) => w.id === r.watchId);
  const watcher = data.watchers[at];
  if (r.canceled && watcher !== undefined) return onCanceled(ctx, data, r, at);
  if (r.events.length === 0) return onProgress(ctx, data, r);
  if (watcher === undefined) return again(data);
  const events = r.events.filter((e) => (e.kv?.modRevision ?? 0n) >= watcher.nextRevision);
  const last = events.at(-1);
  if (last === undefined) return again(data);
  printWatch(ctx, { ...r, events });
  const next = {
    ...data,
    watchers: data.watchers.with(at, {
      ...watcher,
      nextRevision: (last.kv?.modRevision ?? 0n) + 1n,
    }),
  };
  if (watcher.exec.length === 0) return again(next);
  const runs = events.map((e) => ({
    ETCD_WATCH_REVISION: String(r.header?.revision ?? 0n),
    ETCD_WATCH_EVENT_TYPE: goQuote(eventName(e)),
    ETCD_WATCH_KEY: goQuoteBytes(e.kv?.key ?? new Uint8Array(0)),
    ETCD_WATCH_VALUE: goQuoteBytes(e.kv?.value ?? new Uint8Array(0)),
  }));
  return enterPhase('watch exec', { next, command: watcher.exec, runs } satisfies ExecData);
}

function onProgress(ctx: ScriptContext, data: WatchData, r: WatchResponse): PhaseResult {
  const revision = r.header?.revision ?? 0n;
  if (r.watchId !== -1n && !data.watchers.some((w) => w.id === r.watchId)) return again(data);
  // A stream-wide notification is printed once per watch.
  const notified = r.watchId === -1n ? data.watchers.filter((w) => w.id !== undefined).length : 1;
  const line = `progress notify: ${revision}\n`;
  if (!hasCorrection(ctx.start, 'progressResponse')) ctx.stdout(line.repeat(notified));
  else
    for (let i = 0; i < notified; i++) {
      ctx.stdout(line);
      printWatch(ctx, r);
    }
  const reached = data.watchers.map((w) =>
    (r.watchId === -1n || w.id === r.watchId) && w.nextRevision <= revision
      ? { ...w, nextRevision: revision + 1n }
      : w,
  );
  return again({ ...data, watchers: reached });
}

function onCanceled(
  ctx: ScriptContext,
  data: WatchData,
  r: WatchResponse,
  at: number,
): PhaseResult {
  const reopens = at === 0 || clientRules(ctx.start.profile).reopensRejectedWatch;
  if (reopens && needsLogin(ctx, r.cancelReason)) {
    ctx.close(STREAM);
    return onStreamEnd(ctx, data, undefined);
  }
  printWatch(ctx, r);
  const reason =
    r.compactRevision !== 0n
      ? ERRORS.Compacted.message
      : r.cancelReason === ''
        ? ERRORS.FutureRev.message
        : /^(etcdserver: |rpc error: )/.test(r.cancelReason)
          ? r.cancelReason
          : `rpc error: code = FailedPrecondition desc = ${r.cancelReason}`;
  if (!flagBool(ctx, 'interactive')) return canceled(ctx, reason);
  ctx.stderr(`watch was canceled (${reason})\n`);
  return again({ ...data, watchers: data.watchers.filter((_, i) => i !== at) });
}

/**
 * Runs the command after `--` for one event while later events wait. A failing command ends the
 * watch.
 */
function* watchExec(ctx: ScriptContext, plain: Serializable): Script {
  const { next, command, runs } = plain as ExecData; // Only this file enters the phase.
  const [env, ...rest] = runs;
  if (env === undefined) return again(next);
  const children = next.children + 1;
  ctx.spawn(children, command, { ...ctx.start.env, ...env });
  const ended = yield { type: 'child', child: children };
  const error = ended.type === 'child' ? childError(command[0] ?? '', ended.event) : undefined;
  if (error !== undefined)
    return stop(Exit.Error, `command [${command.map(goQuote).join(' ')}] error (${error})\n`);
  return enterPhase('watch exec', {
    next: { ...next, children },
    command,
    runs: rest,
  } satisfies ExecData);
}

/** @param newer Whether the simulated release is 3.5 or later. */
export const watchCommand = (profile: string): Command => ({
  name: 'watch',
  use: '[options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]',
  short: 'Prints changes to keys as they happen',
  flags: clientRules(profile).hasProgressNotify
    ? [...FLAGS, INTERACTIVE_FLAG, PROGRESS_FLAG]
    : [...FLAGS, INTERACTIVE_FLAG],
  run: watch,
  phases: { 'watch events': watchEvents, 'watch exec': watchExec },
});
