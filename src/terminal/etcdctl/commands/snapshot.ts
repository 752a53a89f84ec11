/** The `etcdctl snapshot` commands, which work with a member's backend as a local file. */

import { hasCorrection } from '#base/compatibility-level.ts';
import type { Serializable } from '#base/serializable.ts';
import type { EtcdVersion } from '#base/etcd-version.ts';
import { SnapshotRequest, SnapshotResponse } from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { connect, reauthenticate } from '#terminal/etcdctl/connection/connect.ts';
import { requestFile } from '#terminal/etcdctl/file-request.ts';
import { humanSize } from '#terminal/etcdctl/output/go-text.ts';
import {
  enterPhase,
  formatCallError,
  formatGrpcError,
  exit,
  Exit,
  fail,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import { logsSteps, formatZapTimestamp } from '#terminal/etcdctl/connection/client-log.ts';
import {
  NEWER_RESTORE_FLAGS,
  RESTORE_FLAGS,
  restore,
  status,
} from '#terminal/etcdctl/output/snapshot-files.ts';

const STREAM = 1;
const DEADLINE_TIMER = 1;

function log(ctx: ScriptContext, fields: Readonly<Record<string, string | undefined>>): void {
  if (logsSteps(ctx.start))
    ctx.stderr(
      `${JSON.stringify({ level: 'info', ts: formatZapTimestamp(ctx.start, ctx.start.now), ...fields })}\n`,
    );
}

/** Logs with `ETCD_CLIENT_DEBUG=info`. Deviation: every line has the command's start time. */
function logFetching(ctx: ScriptContext, path: string): void {
  log(ctx, { caller: 'snapshot/v3_snapshot.go:65', msg: 'created temporary db file', path });
  log(ctx, {
    logger: 'client',
    caller: 'v3/maintenance.go:212',
    msg: 'opened snapshot stream; downloading',
  });
  log(ctx, {
    caller: 'snapshot/v3_snapshot.go:73',
    msg: 'fetching snapshot',
    endpoint: ctx.endpoints[0],
  });
}

function logSaved(ctx: ScriptContext, path: string, bytes: number, version: string): void {
  const last = clientRules(ctx.start.profile).printsSnapshotVersion
    ? { took: '0s', 'etcd-version': version }
    : { took: 'now' };
  log(ctx, {
    logger: 'client',
    caller: 'v3/maintenance.go:220',
    msg: 'completed snapshot read; closing',
  });
  log(ctx, {
    caller: 'snapshot/v3_snapshot.go:88',
    msg: 'fetched snapshot',
    endpoint: ctx.endpoints[0],
    size: humanSize(BigInt(bytes)),
    ...last,
  });
  log(ctx, { caller: 'snapshot/v3_snapshot.go:97', msg: 'saved', path });
}

function* save(ctx: ScriptContext): Script {
  const [path] = ctx.args;
  if (path === undefined || ctx.args.length !== 1)
    return fail(
      Exit.BadArgs,
      `snapshot save expects one argument${clientRules(ctx.start.profile).saveNamesArgument ? ' <filename>' : ''}`,
    );
  yield* connect(ctx, Exit.Interrupted);
  if (ctx.endpoints.length !== 1)
    fail(
      Exit.Interrupted,
      `snapshot must be requested to one selected node, not multiple [${ctx.endpoints.join(' ')}]`,
    );
  const part = `${path}.part`;
  const made = yield* requestFile({
    type: 'write',
    path: part,
    data: new Uint8Array(0),
    append: false,
  });
  if (made.type === 'error')
    fail(Exit.Interrupted, `could not open ${part} (open ${part}: ${made.message})`);
  yield* reauthenticate(ctx);
  logFetching(ctx, part);
  ctx.open(
    STREAM,
    MaintenanceService.Snapshot.path,
    SnapshotRequest.encode(SnapshotRequest.create()).finish(),
  );
  // Only an explicit timeout applies, and it limits the whole download.
  if (
    ctx.changed.includes('command-timeout') ||
    (ctx.start.env['ETCDCTL_COMMAND_TIMEOUT'] ?? '') !== ''
  )
    ctx.timer(DEADLINE_TIMER, ctx.timeoutMicros);
  return enterPhase('snapshot save pieces', null);
}

/** Removes the .part file and fails. */
function* abandon(path: string, message: string): Script {
  yield* requestFile({ type: 'remove', path: `${path}.part`, recursive: false });
  return fail(Exit.Interrupted, message);
}

/**
 * Appends one chunk to the file, or finishes at the end of the stream.
 * @param reportedVersion The version reported in the last chunk.
 */
function* savePieces(ctx: ScriptContext, reportedVersion: Serializable): Script {
  const path = ctx.args[0] ?? '';
  const part = `${path}.part`;
  const event = yield { type: 'next', lines: false };
  if (event.type === 'signal') {
    yield* requestFile({ type: 'remove', path: part, recursive: false });
    return exit(event.signal === 'INT' ? 130 : 143);
  }
  if (event.type === 'timer') return yield* abandon(path, 'context deadline exceeded');
  if (event.type === 'stream') {
    const { blob, version } = SnapshotResponse.decode(event.body);
    const written = yield* requestFile({ type: 'write', path: part, data: blob, append: true });
    if (written.type === 'error') return yield* abandon(path, `write ${part}: ${written.message}`);
    return enterPhase('snapshot save pieces', version === '' ? null : version);
  }
  if (event.type !== 'stream-end') return enterPhase('snapshot save pieces', reportedVersion);
  if (event.error !== undefined) {
    // The 3.6 client does not translate a server's error that arrives in place of the first chunk.
    const isRaw =
      clientRules(ctx.start.profile).saveKeepsRawErrors &&
      reportedVersion === null &&
      event.error.message.startsWith('etcdserver: ');
    return yield* abandon(path, (isRaw ? formatGrpcError : formatCallError)(event.error));
  }
  const renamed = yield* requestFile({ type: 'rename', path: part, to: path });
  if (renamed.type === 'error') {
    // Go's os.Rename refuses a directory before it asks the system.
    const exists = renamed.code === 'EISDIR' && hasCorrection(ctx.start, 'saveOntoDirectory');
    const reason = exists ? 'file exists' : renamed.message;
    return yield* abandon(
      path,
      `could not rename ${part} to ${path} (rename ${part} ${path}: ${reason})`,
    );
  }
  if (logsSteps(ctx.start)) {
    const saved = yield* requestFile({ type: 'list', path });
    logSaved(
      ctx,
      path,
      saved.type === 'names' ? (saved.entries[0]?.bytes ?? 0) : 0,
      typeof reportedVersion === 'string' ? reportedVersion : '',
    );
  }
  ctx.stdout(`Snapshot saved at ${path}\n`);
  if (typeof reportedVersion === 'string' && clientRules(ctx.start.profile).printsSnapshotVersion)
    ctx.stdout(`Server version ${reportedVersion}\n`);
  return exit();
}

/** Adds a deprecation notice. In 3.5, offline commands moved to etcdutl. */
const moved = (name: string, run: (ctx: ScriptContext) => Script) =>
  function* tell(ctx: ScriptContext): Script {
    ctx.stderr(`Deprecated: Use \`etcdutl snapshot ${name}\` instead.\n\n`);
    return yield* run(ctx);
  };

/** Returns the offline commands, which only etcdutl has since 3.6. */
const fileCommands = (hasEtcdutl: boolean): readonly Command[] => [
  {
    name: 'restore',
    use: '<filename> [options]',
    short: 'Restores a data directory from a snapshot',
    flags: hasEtcdutl ? [...RESTORE_FLAGS, ...NEWER_RESTORE_FLAGS] : RESTORE_FLAGS,
    run: hasEtcdutl ? moved('restore', restore) : restore,
  },
  {
    name: 'status',
    use: '<filename>',
    short: 'Describes a snapshot file',
    flags: [],
    run: hasEtcdutl ? moved('status', status) : status,
  },
];

export const snapshotCommand = (profile: EtcdVersion): Command => ({
  name: 'snapshot',
  use: '<subcommand>',
  short: 'Manages snapshots of a member',
  flags: [],
  children: [
    ...(clientRules(profile).hasOfflineSnapshotCommands
      ? fileCommands(clientRules(profile).hasEtcdutl)
      : []),
    {
      name: 'save',
      use: '<filename>',
      short: 'Stores a snapshot of the backend in a file',
      flags: [],
      run: save,
      phases: { 'snapshot save pieces': savePieces },
    },
  ],
});
