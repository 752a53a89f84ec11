/**
 * Parses transaction lines: comparisons such as `version("k") > "3"`, and get, put and del with
 * their flags.
 */

import { elementAt } from '#base/assert.ts';
import { fromUtf8, type Bytes } from '#base/bytes.ts';
import {
  Compare,
  Compare_CompareResult,
  Compare_CompareTarget,
  type RequestOp,
} from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { parseFlags, parseGoInt, type FlagSpec } from '#terminal/etcdctl/flags.ts';
import { lineWords, scanQuoted } from '#terminal/etcdctl/go-scan.ts';
import { goQuoteBytes } from '#base/text/go-quote.ts';
import {
  DEL_FLAGS,
  DEL_RANGE_FLAG,
  delRequest,
  getFlags,
  getRequest,
  PUT_FLAGS,
  putRequest,
} from '#terminal/etcdctl/kv-ops.ts';
import { usageText } from '#terminal/etcdctl/help.ts';
import { warnAboutRangeDelete } from '#terminal/etcdctl/range-warning.ts';
import {
  Exit,
  fail,
  type IoResult,
  type IoRequest,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

type Target = NonNullable<Compare['targetUnion']>['type'];

const TARGETS: ReadonlyMap<string, { readonly type: Target; readonly target: Compare['target'] }> =
  new Map(
    (
      [
        [['ver', 'version'], 'version', Compare_CompareTarget.VERSION],
        [['c', 'create'], 'createRevision', Compare_CompareTarget.CREATE],
        [['m', 'mod'], 'modRevision', Compare_CompareTarget.MOD],
        [['val', 'value'], 'value', Compare_CompareTarget.VALUE],
        [['lease'], 'lease', Compare_CompareTarget.LEASE],
      ] as const
    ).flatMap(([names, type, target]) => names.map((name) => [name, { type, target }] as const)),
  );

const RESULTS: ReadonlyMap<string, Compare['result']> = new Map([
  ['=', Compare_CompareResult.EQUAL],
  ['>', Compare_CompareResult.GREATER],
  ['<', Compare_CompareResult.LESS],
  ['!=', Compare_CompareResult.NOT_EQUAL],
]);

/**
 * Parses a comparison like Go's `Sscanf` with `%q) %s %q` after the parenthesis. The operator must
 * be surrounded by spaces, and text after the value is ignored. A malformed line exits with
 * etcdctl's message, which shows how far the scan got.
 */
export function parseCompare(line: string): Compare {
  const bracket = line.indexOf('(');
  if (bracket < 0) return fail(Exit.InvalidInput, `malformed comparison: ${line}`);
  const name = line.slice(0, bracket);
  const { key, sign, value } = scanCompare(line.slice(bracket + 1));
  const result = RESULTS.get(sign);
  const known = TARGETS.get(name);
  // An unknown operator makes etcdctl panic. Report it like other malformed comparisons instead.
  if (value === undefined || (known !== undefined && result === undefined)) {
    const got = `${name}(${goQuoteBytes(key)}) ${sign} ${goQuoteBytes(value ?? new Uint8Array(0))}`;
    return fail(Exit.InvalidInput, `malformed comparison: ${line}; got ${got}`);
  }
  if (known === undefined)
    return fail(Exit.InvalidInput, `malformed comparison: ${line} (unknown target ${name})`);
  const base = { key, result: result ?? Compare_CompareResult.EQUAL, target: known.target };
  if (known.type === 'value')
    return Compare.create({ ...base, targetUnion: { type: 'value', value } });
  const number = parseGoInt(fromUtf8(value), known.type === 'lease' ? 16 : 10, 'int64');
  if (number.type === 'error')
    return fail(Exit.InvalidInput, `invalid txn compare request: ${line}`);
  return Compare.create({ ...base, targetUnion: { type: known.type, value: number.value } });
}

/** Scans as much as possible of the text after the parenthesis. */
function scanCompare(text: string): {
  readonly key: Bytes;
  readonly sign: string;
  readonly value: Bytes | undefined;
} {
  const key = scanQuoted(text);
  if (key === undefined) return { key: new Uint8Array(0), sign: '', value: undefined };
  const sign = /^\)\s+(\S+)(?=\s|$)/.exec(key.rest);
  if (sign === null) return { key: key.value, sign: '', value: undefined };
  return {
    key: key.value,
    sign: elementAt(sign, 1),
    value: scanQuoted(key.rest.slice(sign[0].length))?.value,
  };
}

const OPERATIONS: ReadonlyMap<
  string,
  { readonly use: string; readonly flags: (profile: string) => readonly FlagSpec[] }
> = new Map([
  ['get', { use: 'get [options] <key> [range_end]', flags: getFlags }],
  ['put', { use: 'put [options] <key> <value>', flags: () => PUT_FLAGS }],
  [
    'del',
    {
      use: 'del [options] <key> [range_end]',
      flags: (profile) =>
        clientRules(profile).txnHasDelRangeFlag ? [...DEL_FLAGS, DEL_RANGE_FLAG] : DEL_FLAGS,
    },
  ],
]);

/**
 * Parses a get, put or del line. An invalid flag prints the operation's usage and exits the
 * command.
 */
export function* parseOperation(
  ctx: ScriptContext,
  line: string,
): Generator<IoRequest, RequestOp, IoResult> {
  const words = lineWords(line, ctx.start.profile);
  const [name = '', ...rest] = words;
  if (words.length < 2) return fail(Exit.InvalidInput, `invalid txn compare request: ${line}`);
  const operation = OPERATIONS.get(name);
  if (operation === undefined) return fail(Exit.InvalidInput, `invalid txn request: ${line}`);
  const flags = operation.flags(ctx.start.profile);
  const parsed = parseFlags(rest, flags);
  if (parsed.type === 'error') {
    const { txnHasDetailedUsage } = clientRules(ctx.start.profile);
    const use =
      txnHasDetailedUsage && name === 'put'
        ? `${operation.use} (<value> can also be given from stdin)`
        : operation.use;
    ctx.help('stderr', usageText(use, flags, txnHasDetailedUsage));
    return fail(Exit.InvalidInput, `invalid txn request: ${line}`);
  }
  const { args, values } = parsed;
  switch (name) {
    case 'put':
      return { request: { type: 'requestPut', value: putRequest(args, values, undefined) } };
    case 'del': {
      const value = delRequest(args, values);
      yield* warnAboutRangeDelete(ctx, args, values);
      return { request: { type: 'requestDeleteRange', value } };
    }
    default:
      return { request: { type: 'requestRange', value: getRequest(args, values) } };
  }
}
