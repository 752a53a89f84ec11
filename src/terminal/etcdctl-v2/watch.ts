/**
 * The watch and exec-watch commands of the v2 etcdctl. They send one long poll at a time, each
 * starting at the index after the last event.
 */

import { elementAt } from '#base/assert.ts';
import { childError } from '#terminal/etcdctl/connection/child-error.ts';
import type { Serializable } from '#base/serializable.ts';
import {
  enterPhase,
  exit,
  flagBool,
  flagInt,
  stop,
  type IoResult,
  type IoRequest,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import type { V2Command } from '#terminal/etcdctl-v2/cli.ts';
import type { V2Flag } from '#terminal/etcdctl-v2/cli-flags.ts';
import {
  failKeys,
  newClient,
  send,
  type Client,
  type OtherEventHandler,
} from '#terminal/etcdctl-v2/client.ts';
import {
  badArguments,
  printResponse,
  readKeysResponse,
  type KeysResponse,
} from '#terminal/etcdctl-v2/response.ts';
import { encodeValues, escapePath, keyPath } from '#terminal/etcdctl-v2/url.ts';

/** State of a running watch, as plain data. `command` is empty for a plain watch. */
type WatchState = {
  readonly client: Client;
  readonly key: string;
  readonly index: string;
  readonly command: readonly string[];
  readonly children: number;
};

const SERVER_ERROR = 4;

/**
 * Handles events during a poll. Ctrl-C exits successfully, and a command that fails to start exits
 * with an error.
 */
const onOther =
  (command: readonly string[]): OtherEventHandler =>
  (answer) => {
    if (answer.type === 'signal') stop(answer.signal === 'INT' ? 0 : 143, '');
    // The command's exit status is ignored. Only a failure to start matters.
    if (answer.type === 'child' && answer.event.type === 'failed')
      stop(1, childError(command[0] ?? '', answer.event) ?? '');
  };

/**
 * Polls until the next event arrives. A member that shuts down gracefully sends an empty response.
 */
function* nextEvent(
  ctx: ScriptContext,
  w: WatchState,
): Generator<IoRequest, { readonly client: Client; readonly response: KeysResponse }, IoResult> {
  let { client } = w;
  const query = encodeValues({
    recursive: String(flagBool(ctx, 'recursive')),
    wait: 'true',
    waitIndex: w.index,
  });
  for (;;) {
    const target = `${escapePath(keyPath(w.key))}?${query}`;
    const result = yield* send(
      ctx,
      client,
      { method: 'GET', target, endless: true },
      onOther(w.command),
    );
    if (!result.ok) return failKeys(SERVER_ERROR, result.failure);
    client = result.client;
    if (result.response.body.length > 0 || result.response.status !== 200)
      return { client, response: readKeysResponse(result.response) };
  }
}

/**
 * Returns the first index to wait for. `--after-index N` starts at N + 1, and 0 starts at the
 * current index.
 */
function firstIndex(ctx: ScriptContext): string {
  const after = flagInt(ctx, 'after-index');
  return String(after === 0n ? 0n : BigInt.asUintN(64, after + 1n));
}

function* watch(ctx: ScriptContext): Script {
  const client = yield* newClient(ctx);
  const [key] = ctx.args;
  if (key === undefined) return stop(badArguments(ctx), 'Error:  key required\n');
  return enterPhase('v2 watch next', {
    client,
    key,
    index: firstIndex(ctx),
    command: [],
    children: 0,
  } satisfies WatchState);
}

function* watchNext(ctx: ScriptContext, data: Serializable): Script {
  const w = data as WatchState; // Only `watch` and this phase enter it.
  const { client, response } = yield* nextEvent(ctx, w);
  const again = enterPhase('v2 watch next', {
    ...w,
    client,
    index: String(response.node.modifiedIndex + 1),
  });
  if (response.node.dir) return again;
  if (flagBool(ctx, 'recursive')) ctx.stdout(`[${response.action}] ${response.node.key}\n`);
  printResponse(ctx, response);
  return flagBool(ctx, 'forever') ? again : exit();
}

/**
 * Splits the arguments into key and command. The key precedes `--`. Without `--` (which is dropped
 * if no flag precedes it), the last word is the key, as in the real etcdctl.
 */
function keyAndCommand(args: readonly string[]): readonly [string, readonly string[]] {
  if (args.indexOf('--') > 0) return [elementAt(args, 0), args.slice(2)];
  return [args.at(-1) ?? '', args.slice(0, -1)];
}

function* execWatch(ctx: ScriptContext): Script {
  const client = yield* newClient(ctx);
  if (ctx.args.length < 2)
    return stop(badArguments(ctx), 'Error:  key and command to exec required\n');
  const [key, command] = keyAndCommand(ctx.args);
  return enterPhase('v2 exec-watch next', {
    client,
    key,
    index: firstIndex(ctx),
    command,
    children: 0,
  } satisfies WatchState);
}

function* execWatchNext(ctx: ScriptContext, data: Serializable): Script {
  const w = data as WatchState; // Only `execWatch` and this phase enter it.
  const { client, response } = yield* nextEvent(ctx, w);
  const { node, action } = response;
  const next = { ...w, client, index: String(node.modifiedIndex + 1) };
  if (node.dir) {
    ctx.stderr(`Ignored dir ${node.key} change\n`);
    return enterPhase('v2 exec-watch next', next);
  }
  const children = w.children + 1;
  ctx.spawn(children, w.command, {
    ...ctx.start.env,
    ETCD_WATCH_ACTION: action,
    ETCD_WATCH_MODIFIED_INDEX: String(node.modifiedIndex),
    ETCD_WATCH_KEY: node.key,
    ETCD_WATCH_VALUE: node.value,
  });
  return enterPhase('v2 exec-watch next', { ...next, children });
}

const AFTER: V2Flag = {
  names: ['after-index'],
  type: 'int',
  fallback: '0',
  usage: 'start watching after this index',
};

export const watchCommands: readonly V2Command[] = [
  {
    name: 'watch',
    use: '<key>',
    short: 'waits for a key to change and prints the change',
    flags: [
      {
        names: ['forever', 'f'],
        type: 'bool',
        fallback: 'false',
        usage: 'keep watching until Ctrl-C',
      },
      AFTER,
      {
        names: ['recursive', 'r'],
        type: 'bool',
        fallback: 'false',
        usage: 'also watch the keys under this directory',
      },
    ],
    run: watch,
  },
  {
    name: 'exec-watch',
    use: '<key> <command> [args...]',
    short: 'runs a command whenever a key changes',
    flags: [
      AFTER,
      {
        names: ['recursive', 'r'],
        type: 'bool',
        fallback: 'false',
        usage: 'also watch the keys under this directory',
      },
    ],
    run: execWatch,
  },
];

export const watchPhases = {
  'v2 watch next': watchNext,
  'v2 exec-watch next': execWatchNext,
} as const;
