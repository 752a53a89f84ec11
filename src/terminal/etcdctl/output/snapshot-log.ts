/**
 * Log output of `snapshot save` with `ETCD_CLIENT_DEBUG=info`. Deviation: every line uses the
 * command's start time.
 */

import { clientRules } from '#etcd/api/releases/rules.ts';
import { logsSteps, formatZapTimestamp } from '#terminal/etcdctl/connection/client-log.ts';
import { humanSize } from '#terminal/etcdctl/output/go-text.ts';
import type { ScriptContext } from '#terminal/etcdctl/script.ts';

function log(ctx: ScriptContext, fields: Readonly<Record<string, string | undefined>>): void {
  if (logsSteps(ctx.start))
    ctx.stderr(
      `${JSON.stringify({ level: 'info', ts: formatZapTimestamp(ctx.start, ctx.start.now), ...fields })}\n`,
    );
}

export function logFetching(ctx: ScriptContext, path: string): void {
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

export function logSaved(ctx: ScriptContext, path: string, bytes: number, version: string): void {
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
