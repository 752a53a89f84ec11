/** The key and directory commands of the v2 etcdctl. */

import { decodeLossless } from '#base/bytes.ts';
import {
  exit,
  flagBool,
  flagInt,
  flagString,
  stop,
  type IoResult,
  type IoRequest,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import type { V2Command } from '#terminal/etcdctl-v2/cli.ts';
import type { V2Flag } from '#terminal/etcdctl-v2/cli-flags.ts';
import { failKeys, newClient, send, type V2Request } from '#terminal/etcdctl-v2/client.ts';
import {
  badArguments,
  printResponse,
  readKeysResponse,
  type KeysResponse,
  type Node,
} from '#terminal/etcdctl-v2/response.ts';
import { encodeValues, escapePath, keyPath } from '#terminal/etcdctl-v2/url.ts';

const SERVER_ERROR = 4;

/** Query parameters. Undefined values are omitted. */
type Query = Readonly<Record<string, string | undefined>>;

function target(key: string, query: Query): string {
  const given = Object.fromEntries(
    Object.entries(query).flatMap(([k, v]) => (v === undefined ? [] : [[k, v] as const])),
  );
  const encoded = encodeValues(given);
  return `${escapePath(keyPath(key))}${encoded === '' ? '' : `?${encoded}`}`;
}

/** Sends a request for the key argument. Exits the command on failure. */
function* requestKey(
  ctx: ScriptContext,
  make: (key: string) => V2Request | Generator<IoRequest, V2Request, IoResult>,
): Generator<IoRequest, KeysResponse, IoResult> {
  const client = yield* newClient(ctx);
  const [key] = ctx.args;
  if (key === undefined) return stop(badArguments(ctx), 'Error:  key required\n');
  const made = make(key);
  const request = 'target' in made ? made : yield* made;
  const result = yield* send(ctx, client, request);
  return result.ok ? readKeysResponse(result.response) : failKeys(SERVER_ERROR, result.failure);
}

const FORM = 'application/x-www-form-urlencoded';

interface Change {
  readonly value?: string;
  readonly query?: Query;
  readonly method?: 'PUT' | 'POST';
  readonly oneShot?: boolean;
}

/** Builds a request that modifies a key. A TTL of 0 or less means no TTL. */
function change(
  ctx: ScriptContext,
  key: string,
  { value, query = {}, method = 'PUT', oneShot = false }: Change,
): V2Request {
  const ttl = flagInt(ctx, 'ttl');
  const body = encodeValues({
    ...(ttl > 0n ? { ttl: String(ttl) } : {}),
    ...(value === undefined ? {} : { value }),
  });
  return { method, target: target(key, query), contentType: FORM, body, oneShot };
}

/**
 * Reads the value from the second argument, or else from standard input, which must not be empty.
 */
function* valueOf(ctx: ScriptContext): Generator<IoRequest, string, IoResult> {
  const [, argument] = ctx.args;
  if (argument !== undefined) return argument;
  const input = yield { type: 'input' };
  const text = input.type === 'input' ? decodeLossless(input.data) : '';
  return text === '' ? stop(badArguments(ctx), 'Error:  value required\n') : text;
}

/** Creates a command that writes a value and prints the response. */
const valueCommand = (detail: (ctx: ScriptContext) => Change) =>
  function* run(ctx: ScriptContext): Script {
    const response = yield* requestKey(ctx, function* make(key) {
      const value = yield* valueOf(ctx);
      return change(ctx, key, { ...detail(ctx), value });
    });
    printResponse(ctx, response);
    return exit();
  };

const mk = valueCommand((ctx) =>
  flagBool(ctx, 'in-order') ? { method: 'POST' } : { query: { prevExist: 'false' }, oneShot: true },
);
const update = valueCommand(() => ({ query: { prevExist: 'true' } }));
const set = valueCommand((ctx) => {
  const index = BigInt.asUintN(64, flagInt(ctx, 'swap-with-index'));
  const value = flagString(ctx, 'swap-with-value');
  return {
    query: {
      prevIndex: index === 0n ? undefined : String(index),
      prevValue: value === '' ? undefined : value,
    },
  };
});

const isSimple = (ctx: ScriptContext): boolean => flagString(ctx, 'output') === 'simple';

/** Creates a command that creates or updates a directory. */
const dirCommand = (prevExist: string | undefined) =>
  function* run(ctx: ScriptContext): Script {
    const response = yield* requestKey(ctx, (key) =>
      change(ctx, key, { query: { dir: 'true', prevExist }, oneShot: prevExist === 'false' }),
    );
    if (!isSimple(ctx)) printResponse(ctx, response);
    return exit();
  };

function* get(ctx: ScriptContext): Script {
  const response = yield* requestKey(ctx, (key) => ({
    method: 'GET',
    target: target(key, readQuery(ctx)),
  }));
  if (response.node.dir) return stop(1, `${response.node.key}: is a directory\n`);
  printResponse(ctx, response);
  return exit();
}

const readQuery = (ctx: ScriptContext): Query => ({
  quorum: String(flagBool(ctx, 'quorum')),
  recursive: String(flagBool(ctx, 'recursive')),
  sorted: String(flagBool(ctx, 'sort')),
});

function* ls(ctx: ScriptContext): Script {
  const client = yield* newClient(ctx);
  const result = yield* send(ctx, client, {
    method: 'GET',
    target: target(ctx.args[0] ?? '/', readQuery(ctx)),
  });
  if (!result.ok) return failKeys(SERVER_ERROR, result.failure);
  const response = readKeysResponse(result.response);
  if (!isSimple(ctx)) {
    printResponse(ctx, response);
    return exit();
  }
  const slash = flagBool(ctx, 'p');
  const lines = (n: Node): string =>
    `${n.key}${n.dir && slash ? '/' : ''}\n${n.nodes.map(lines).join('')}`;
  const { node } = response;
  ctx.stdout(`${node.dir ? '' : `${node.key}\n`}${node.nodes.map(lines).join('')}`);
  return exit();
}

/** Creates a delete command. In simple format, deleting a directory prints nothing. */
const deletion = (query: (ctx: ScriptContext) => Query) =>
  function* run(ctx: ScriptContext): Script {
    const response = yield* requestKey(ctx, (key) => ({
      method: 'DELETE',
      target: target(key, query(ctx)),
      oneShot: true,
    }));
    if (!response.node.dir || !isSimple(ctx)) printResponse(ctx, response);
    return exit();
  };

const rm = deletion((ctx) => {
  const index = BigInt.asUintN(64, flagInt(ctx, 'with-index'));
  const value = flagString(ctx, 'with-value');
  return {
    dir: flagBool(ctx, 'dir') ? 'true' : undefined,
    prevIndex: index === 0n ? undefined : String(index),
    prevValue: value === '' ? undefined : value,
    recursive: flagBool(ctx, 'recursive') ? 'true' : undefined,
  };
});
const rmdir = deletion(() => ({ dir: 'true' }));

const flag = (names: readonly string[], usage: string): V2Flag => ({
  names,
  type: 'bool',
  fallback: 'false',
  usage,
});
const TTL: V2Flag = {
  names: ['ttl'],
  type: 'int',
  fallback: '0',
  usage: 'time to live in seconds; 0 never expires',
};
const SORT = flag(['sort'], 'sort the results by name');
const QUORUM = flag(['quorum', 'q'], 'confirm the read with a quorum');

export const keyCommands: readonly V2Command[] = [
  {
    name: 'mk',
    use: '<key> <value>',
    short: 'creates a key, and fails if it exists',
    flags: [flag(['in-order'], 'create a sequentially numbered key under <key>'), TTL],
    run: mk,
  },
  {
    name: 'mkdir',
    use: '<key>',
    short: 'creates a directory, and fails if it exists',
    flags: [TTL],
    run: dirCommand('false'),
  },
  {
    name: 'rm',
    use: '<key>',
    short: 'removes a key or a directory',
    flags: [
      flag(['dir'], 'also allow removing an empty directory'),
      flag(['recursive', 'r'], 'remove a directory and its contents'),
      {
        names: ['with-value'],
        type: 'string',
        fallback: '',
        usage: 'remove only if the key has this value',
      },
      {
        names: ['with-index'],
        type: 'int',
        fallback: '0',
        usage: 'remove only if the key has this modified index',
      },
    ],
    run: rm,
  },
  {
    name: 'rmdir',
    use: '<key>',
    short: 'removes a key or an empty directory',
    flags: [],
    run: rmdir,
  },
  {
    name: 'get',
    use: '<key>',
    short: 'prints the value of a key',
    flags: [SORT, QUORUM],
    run: get,
  },
  {
    name: 'ls',
    use: '[key]',
    short: 'lists a directory',
    flags: [
      SORT,
      flag(['recursive', 'r'], 'include subdirectories'),
      flag(['p'], 'add a trailing slash to directory names'),
      QUORUM,
    ],
    run: ls,
  },
  {
    name: 'set',
    use: '<key> <value>',
    short: 'writes a value to a key',
    description:
      'A <value> that begins with a dash looks like a flag. Put -- before the key:\n\n$ set -- <key> <value>',
    flags: [
      TTL,
      {
        names: ['swap-with-value'],
        type: 'string',
        fallback: '',
        usage: 'write only if the key has this value',
      },
      {
        names: ['swap-with-index'],
        type: 'int',
        fallback: '0',
        usage: 'write only if the key has this modified index',
      },
    ],
    run: set,
  },
  {
    name: 'setdir',
    use: '<key>',
    short: 'creates a directory, replacing any key of that name',
    flags: [TTL],
    run: dirCommand(undefined),
  },
  {
    name: 'update',
    use: '<key> <value>',
    short: 'changes the value of an existing key',
    flags: [TTL],
    run: update,
  },
  {
    name: 'updatedir',
    use: '<key> <value>',
    short: 'changes the TTL of an existing directory',
    flags: [TTL],
    run: dirCommand('true'),
  },
];
