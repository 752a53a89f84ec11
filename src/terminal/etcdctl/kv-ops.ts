/**
 * Builds get, put and del requests from arguments and flags, for both the commands and transaction
 * lines.
 */

import { encodeLossless, prefixEnd, type Bytes } from '#base/bytes.ts';
import {
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
  RangeRequest_SortOrder,
  RangeRequest_SortTarget,
} from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { parseGoInt, type FlagSpec, type EtcdctlFlagValue } from '#terminal/etcdctl/flags.ts';
import { Exit, fail } from '#terminal/etcdctl/script.ts';

export type Flags = Readonly<Record<string, EtcdctlFlagValue>>;

const bool = (name: string, usage: string): FlagSpec => ({
  name,
  type: 'bool',
  defaultValue: 'false',
  usage,
});

export const PUT_FLAGS: readonly FlagSpec[] = [
  {
    name: 'lease',
    type: 'string',
    defaultValue: '0',
    usage: 'attach the key to this lease (hexadecimal ID)',
  },
  bool('prev-kv', 'print the replaced key-value pair'),
  bool('ignore-value', 'keep the current value'),
  bool('ignore-lease', 'keep the current lease'),
];

const GET_FLAGS: readonly FlagSpec[] = [
  {
    name: 'consistency',
    type: 'string',
    defaultValue: 'l',
    usage: 'linearizable (l) or serializable (s)',
  },
  {
    name: 'order',
    type: 'string',
    defaultValue: '',
    usage: 'order of the results: ASCEND or DESCEND',
  },
  {
    name: 'sort-by',
    type: 'string',
    defaultValue: '',
    usage: 'sort field: CREATE, KEY, MODIFY, VALUE or VERSION',
  },
  { name: 'limit', type: 'int64', defaultValue: '0', usage: 'return at most this many keys' },
  bool('prefix', 'treat the key as a prefix'),
  bool('from-key', 'include this key and all later keys, in byte order'),
  { name: 'rev', type: 'int64', defaultValue: '0', usage: 'read at this revision' },
  bool('keys-only', 'omit the values'),
  bool('print-value-only', 'print only the values (simple format)'),
];
/** Added in 3.5. */
const COUNT_ONLY_FLAG: FlagSpec = bool('count-only', 'print only the count (fields format)');
/** Added in 3.6. */
const REVISION_FLAGS: readonly FlagSpec[] = [
  'min-create-rev',
  'max-create-rev',
  'min-mod-rev',
  'max-mod-rev',
].map((name) => ({
  name,
  type: 'int64',
  defaultValue: '0',
  usage: `only keys ${name.includes('create') ? 'created' : 'last modified'} at or ${name.startsWith('min') ? 'after' : 'before'} this revision`,
}));
/** Added in 3.7. A transaction accepts and ignores it. */
const STREAM_FLAG: FlagSpec = bool('stream', 'receive the result in chunks, through RangeStream');

/** Returns the flags of get for a release. */
export const getFlags = (profile: string): readonly FlagSpec[] => [
  ...GET_FLAGS,
  ...(clientRules(profile).hasCountOnly ? [COUNT_ONLY_FLAG] : []),
  ...(clientRules(profile).hasRevisionFilters ? REVISION_FLAGS : []),
  ...(clientRules(profile).hasStreamFlag ? [STREAM_FLAG] : []),
];

export const DEL_FLAGS: readonly FlagSpec[] = [
  bool('prefix', 'treat the key as a prefix'),
  bool('prev-kv', 'print the deleted key-value pairs'),
  bool('from-key', 'include this key and all later keys, in byte order'),
];
/** Added in 3.5. */
export const DEL_RANGE_FLAG: FlagSpec = bool(
  'range',
  'confirm that you want to delete a range of keys',
);

const NO_LIMIT_KEY: Bytes = Uint8Array.of(0);

/** Applies --prefix and --from-key to a key. An empty key selects all keys. */
export function keyRange(
  key: Bytes,
  end: Bytes,
  flags: Flags,
): { readonly key: Bytes; readonly rangeEnd: Bytes } {
  if (flags['prefix'] === true)
    return key.length === 0
      ? { key: NO_LIMIT_KEY, rangeEnd: NO_LIMIT_KEY }
      : { key, rangeEnd: prefixEnd(key) };
  if (flags['from-key'] === true)
    return { key: key.length === 0 ? NO_LIMIT_KEY : key, rangeEnd: NO_LIMIT_KEY };
  return { key, rangeEnd: end };
}

function checkRangeFlags(args: readonly string[], flags: Flags): void {
  if (args.length > 1 && (flags['prefix'] === true || flags['from-key'] === true))
    fail(
      Exit.BadArgs,
      'too many arguments, only accept one argument when `--prefix` or `--from-key` is set',
    );
}

const BOTH_RANGES = '`--prefix` and `--from-key` cannot be set at the same time, choose one';
export const PUT_ARGS_ERROR = 'put command needs 1 argument and input from stdin or 2 arguments';

/** @param input The value from standard input, used if the second argument is missing. */
export function putRequest(
  args: readonly string[],
  flags: Flags,
  input: Bytes | undefined,
): PutRequest {
  const [key] = args;
  if (key === undefined) return fail(Exit.BadArgs, PUT_ARGS_ERROR);
  const ignoreValue = flags['ignore-value'] === true;
  if (ignoreValue && args.length > 1)
    fail(Exit.BadArgs, "put command needs only 1 argument when 'ignore-value' is set");
  const text = args[1];
  const value = ignoreValue ? new Uint8Array(0) : text === undefined ? input : encodeLossless(text);
  if (value === undefined) return fail(Exit.BadArgs, PUT_ARGS_ERROR);
  const leaseText = typeof flags['lease'] === 'string' ? flags['lease'] : '0';
  const lease = parseGoInt(leaseText, 16, 'int64');
  if (lease.type === 'error')
    return fail(Exit.BadArgs, `bad lease ID (${lease.message}), expecting ID in Hex`);
  return PutRequest.create({
    key: encodeLossless(key),
    value,
    lease: lease.value,
    prevKv: flags['prev-kv'] === true,
    ignoreValue,
    ignoreLease: flags['ignore-lease'] === true,
  });
}

const flagText = (flags: Flags, name: string): string => {
  const v = flags[name];
  return typeof v === 'string' ? v : '';
};

export function getRequest(args: readonly string[], flags: Flags): RangeRequest {
  const [key, end = ''] = args;
  if (key === undefined)
    return fail(
      Exit.BadArgs,
      'get command needs one argument as key and an optional argument as range_end',
    );
  if (flags['prefix'] === true && flags['from-key'] === true) fail(Exit.BadArgs, BOTH_RANGES);
  if (flags['keys-only'] === true && flags['count-only'] === true)
    fail(
      Exit.BadArgs,
      '`--keys-only` and `--count-only` cannot be set at the same time, choose one',
    );
  const consistency = flagText(flags, 'consistency');
  if (consistency !== 'l' && consistency !== 's')
    fail(Exit.BadFeature, `unknown consistency flag "${consistency}"`);
  checkRangeFlags(args, flags);
  const { limit, rev } = flags;
  const revisions = {
    minCreateRevision: flagRevision(flags, 'min-create-rev'),
    maxCreateRevision: flagRevision(flags, 'max-create-rev'),
    minModRevision: flagRevision(flags, 'min-mod-rev'),
    maxModRevision: flagRevision(flags, 'max-mod-rev'),
  };
  checkOrder('CreateRev', revisions.minCreateRevision, revisions.maxCreateRevision);
  checkOrder('ModRev', revisions.minModRevision, revisions.maxModRevision);
  const target = sortTarget(flagText(flags, 'sort-by'), flagText(flags, 'order'));
  return RangeRequest.create({
    ...keyRange(encodeLossless(key), encodeLossless(end), flags),
    limit: typeof limit === 'bigint' ? limit : 0n,
    revision: typeof rev === 'bigint' && rev > 0n ? rev : 0n,
    ...target,
    serializable: consistency === 's',
    keysOnly: flags['keys-only'] === true,
    countOnly: flags['count-only'] === true,
    ...revisions,
  });
}

const flagRevision = (flags: Flags, name: string): bigint => {
  const value = flags[name];
  return typeof value === 'bigint' ? value : 0n;
};

function checkOrder(name: string, min: bigint, max: bigint): void {
  if (max !== 0n && min > max)
    fail(Exit.BadFeature, `getMin${name}(=${min}) > getMax${name}(=${max})`);
}

function sortTarget(by: string, order: string): Pick<RangeRequest, 'sortOrder' | 'sortTarget'> {
  const orders: ReadonlyMap<string, RangeRequest['sortOrder']> = new Map([
    ['', RangeRequest_SortOrder.NONE],
    ['ASCEND', RangeRequest_SortOrder.ASCEND],
    ['DESCEND', RangeRequest_SortOrder.DESCEND],
  ]);
  const targets: ReadonlyMap<string, RangeRequest['sortTarget']> = new Map([
    ['', RangeRequest_SortTarget.KEY],
    ['KEY', RangeRequest_SortTarget.KEY],
    ['CREATE', RangeRequest_SortTarget.CREATE],
    ['MODIFY', RangeRequest_SortTarget.MOD],
    ['VALUE', RangeRequest_SortTarget.VALUE],
    ['VERSION', RangeRequest_SortTarget.VERSION],
  ]);
  const sortOrder =
    orders.get(order.toUpperCase()) ?? fail(Exit.BadFeature, `bad sort order ${order}`);
  const target = targets.get(by.toUpperCase()) ?? fail(Exit.BadFeature, `bad sort target ${by}`);
  // Keys are already returned in ascending order, so the client requests no sort.
  const natural =
    target === RangeRequest_SortTarget.KEY && sortOrder === RangeRequest_SortOrder.ASCEND;
  return { sortOrder: natural ? RangeRequest_SortOrder.NONE : sortOrder, sortTarget: target };
}

export function delRequest(args: readonly string[], flags: Flags): DeleteRangeRequest {
  const [key, end = ''] = args;
  if (key === undefined || args.length > 2)
    return fail(
      Exit.BadArgs,
      'del command needs one argument as key and an optional argument as range_end',
    );
  if (flags['prefix'] === true && flags['from-key'] === true) fail(Exit.BadArgs, BOTH_RANGES);
  checkRangeFlags(args, flags);
  return DeleteRangeRequest.create({
    ...keyRange(encodeLossless(key), encodeLossless(end), flags),
    prevKv: flags['prev-kv'] === true,
  });
}
