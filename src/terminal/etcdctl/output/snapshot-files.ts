/**
 * The offline snapshot status and restore commands of etcdutl and older etcdctl releases. They work
 * on files and need no member.
 */

import { clientRules } from '#etcd/api/releases/rules.ts';
import type { LaunchMember } from '#terminal/launch.ts';
import { elementAt } from '#base/assert.ts';
import { field, notSupported, outputFormat, printJson } from '#terminal/etcdctl/output/display.ts';
import { requestFile } from '#terminal/etcdctl/file-request.ts';
import { logRestore } from '#terminal/etcdctl/output/restore-log.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';
import { hexId, humanSize, jsonObject } from '#terminal/etcdctl/output/go-text.ts';
import { findUrlError } from '#base/text/member-urls.ts';
import {
  exit,
  Exit,
  fail,
  flagBool,
  flagInt,
  flagString,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import { table } from '#terminal/etcdctl/output/table.ts';

/** Prints a snapshot file's status in the requested format. */
export function* status(ctx: ScriptContext): Script {
  const [path] = ctx.args;
  if (path === undefined || ctx.args.length !== 1)
    return fail(Exit.BadArgs, 'snapshot status requires exactly one argument');
  const format = outputFormat(ctx);
  if (format === 'protobuf') notSupported(format);
  const s = yield* requestFile({ type: 'snapshot-status', path });
  if (s.type === 'error')
    return fail(
      Exit.Error,
      s.code === 'ENOENT'
        ? `stat ${path}: ${s.message}`
        : s.code === 'EINVAL'
          ? s.message
          : `open ${path}: ${s.message}`,
    );
  if (s.type !== 'snapshot') return fail(Exit.Error, `open ${path}: is a directory`);
  const { printsSnapshotVersion } = clientRules(ctx.start.profile);
  const version = s.version ?? '';
  const row = [
    hexId(BigInt(s.hash)),
    String(s.revision),
    String(s.keys),
    humanSize(BigInt(s.bytes)),
    ...(printsSnapshotVersion ? [version] : []),
  ];
  if (format === 'simple') ctx.stdout(`${row.join(', ')}\n`);
  else if (format === 'table')
    ctx.stdout(
      table(
        ctx.start.profile,
        [
          'HASH',
          'REVISION',
          'TOTAL KEYS',
          'TOTAL SIZE',
          ...(printsSnapshotVersion ? ['VERSION'] : []),
        ],
        [row],
      ),
    );
  else if (format === 'json')
    printJson(
      ctx,
      jsonObject(
        ['hash', s.hash],
        ['revision', s.revision],
        ['totalKey', s.keys],
        ['totalSize', s.bytes],
        ['version', printsSnapshotVersion ? version : undefined],
      ),
    );
  else {
    field(ctx, 'Hash', s.hash);
    field(ctx, 'Revision', s.revision);
    field(ctx, 'Keys', s.keys);
    field(ctx, 'Size', s.bytes);
    if (printsSnapshotVersion) field(ctx, 'Version', version);
  }
  return exit();
}

/** Implements `etcdutl hashkv`, the offline equivalent of HashKV. */
export function* hashFile(ctx: ScriptContext): Script {
  const path = elementAt(ctx.args, 0);
  const format = outputFormat(ctx);
  if (format === 'protobuf') notSupported(format);
  const s = yield* requestFile({ type: 'snapshot-status', path, at: Number(flagInt(ctx, 'rev')) });
  if (s.type !== 'snapshot')
    return fail(
      Exit.Error,
      s.type === 'error'
        ? s.code === 'EINVAL'
          ? s.message
          : `stat ${path}: ${s.message}`
        : `open ${path}: is a directory`,
    );
  const { keysHash } = s;
  if (typeof keysHash !== 'object') return fail(Exit.Error, keysHash ?? `${path} has no keys`);
  const { hash, revision, compactRevision } = keysHash;
  const row = [hash, revision, compactRevision].map(String);
  if (format === 'simple') ctx.stdout(`${row.join(', ')}\n`);
  else if (format === 'table')
    ctx.stdout(table(ctx.start.profile, ['HASH', 'HASH REVISION', 'COMPACT REVISION'], [row]));
  else if (format === 'json')
    printJson(
      ctx,
      jsonObject(['hash', hash], ['hashRevision', revision], ['compactRevision', compactRevision]),
    );
  else {
    field(ctx, 'Hash', hash);
    field(ctx, 'Hash revision', revision);
    field(ctx, 'Compact revision', compactRevision);
  }
  return exit();
}

export const RESTORE_FLAGS: readonly FlagSpec[] = [
  {
    name: 'data-dir',
    type: 'string',
    defaultValue: '',
    usage: 'data directory to create; defaults to NAME.etcd',
  },
  {
    name: 'initial-advertise-peer-urls',
    type: 'string',
    defaultValue: 'http://localhost:2380',
    usage: 'peer URLs that this member advertises',
  },
  {
    name: 'initial-cluster',
    type: 'string',
    defaultValue: 'default=http://localhost:2380',
    usage: 'the members of the new cluster',
  },
  {
    name: 'initial-cluster-token',
    type: 'string',
    defaultValue: 'etcd-cluster',
    usage: "token that makes the new cluster's IDs unique",
  },
  { name: 'name', type: 'string', defaultValue: 'default', usage: 'the name of this member' },
  {
    name: 'skip-hash-check',
    type: 'bool',
    defaultValue: 'false',
    usage: 'accept a file without a hash, such as one copied from a data directory',
  },
  {
    name: 'wal-dir',
    type: 'string',
    defaultValue: '',
    usage: 'not supported here: the WAL is stored in the data directory',
  },
];

/** Added in 3.5. */
export const NEWER_RESTORE_FLAGS: readonly FlagSpec[] = [
  {
    name: 'bump-revision',
    type: 'int64',
    defaultValue: '0',
    usage: 'increase the revision by this amount',
  },
  {
    name: 'initial-memory-map-size',
    type: 'int64',
    defaultValue: '0',
    usage: 'has no effect in the playground',
  },
  {
    name: 'mark-compacted',
    type: 'bool',
    defaultValue: 'false',
    usage: 'mark the history up to the new revision as compacted',
  },
];

/**
 * Parses `name=url,name=url` into members, in order of first mention. Exits the command if a URL is
 * invalid.
 */
function parseCluster(text: string): readonly LaunchMember[] {
  const urls = new Map<string, string[]>();
  for (const pair of text.split(',').map((p) => p.trim())) {
    if (pair === '') continue;
    const cut = pair.indexOf('=');
    const name = cut < 0 ? pair : pair.slice(0, cut);
    urls.set(name, [...(urls.get(name) ?? []), cut < 0 ? '' : pair.slice(cut + 1)]);
  }
  return [...urls].map(([name, peerUrls]) => ({ name, peerUrls: checked(peerUrls) }));
}

function checked(urls: readonly string[]): readonly string[] {
  const problem = findUrlError(urls);
  return problem === undefined ? urls.toSorted() : fail(Exit.Error, problem);
}

/** Restores a snapshot to a data directory. A member started on it belongs to a new cluster. */
export function* restore(ctx: ScriptContext): Script {
  const [snapshot] = ctx.args;
  if (snapshot === undefined || ctx.args.length !== 1)
    return fail(Exit.BadArgs, 'snapshot restore requires exactly one argument');
  const name = flagString(ctx, 'name');
  const bump = flagInt(ctx, 'bump-revision');
  const markCompacted = flagBool(ctx, 'mark-compacted');
  if (bump > 0n !== markCompacted)
    fail(Exit.BadArgs, '--mark-compacted required if --revision-bump > 0');
  if (bump < 0n || bump > BUMP_MAX)
    fail(Exit.BadArgs, `--bump-revision must be from 0 to ${BUMP_MAX}`);
  const initialCluster = parseCluster(flagString(ctx, 'initial-cluster'));
  if (flagString(ctx, 'wal-dir') !== '')
    fail(Exit.Error, 'the log lies in the data directory here: leave --wal-dir out');
  const dataDir = flagString(ctx, 'data-dir') === '' ? `${name}.etcd` : flagString(ctx, 'data-dir');
  const answer = yield* requestFile({
    type: 'restore',
    snapshot,
    dataDir,
    name,
    peerUrls: checked(flagString(ctx, 'initial-advertise-peer-urls').split(',')),
    initialCluster,
    initialClusterToken: flagString(ctx, 'initial-cluster-token'),
    skipHashCheck: flagBool(ctx, 'skip-hash-check'),
    bumpRevision: Number(bump),
    markCompacted,
  });
  if (answer.type !== 'restored' && answer.type !== 'refused')
    return fail(Exit.Error, answer.type === 'error' ? answer.message : answer.type);
  if (ctx.start.argv[0] === 'etcdutl' || clientRules(ctx.start.profile).hasEtcdutl)
    logRestore(ctx, answer, { snapshot, dataDir, bump: Number(bump) });
  return answer.type === 'refused' ? fail(Exit.Error, answer.message) : exit();
}

/** Revisions are JS numbers here, so this leaves room for a billion more. */
const BUMP_MAX = 2n ** 52n;
