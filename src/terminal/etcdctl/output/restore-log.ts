/** Log output of `snapshot restore`. */

import { clientRules } from '#etcd/api/releases/rules.ts';
import { logLine } from '#terminal/etcdctl/output/console-log.ts';
import { flagInt, type ScriptContext } from '#terminal/etcdctl/script.ts';
import type { RestoreResponse } from '#terminal/restore-request.ts';

/** The address space that etcdutl reserves for a database by default. */
const MAP_BYTES = 10 * 1024 ** 3;
const MAP_FLAG = 'initial-memory-map-size';
/** How much further down the log calls are in 3.6's v3_snapshot.go than in 3.5's. */
const LINES_ADDED = 40;

/** Logs the restore steps that were reached. */
export function logRestore(
  ctx: ScriptContext,
  answer: RestoreResponse,
  {
    snapshot,
    dataDir,
    bump,
  }: { readonly snapshot: string; readonly dataDir: string; readonly bump: number },
): void {
  if (answer.type === 'refused' && !answer.isBegun) return;
  const { restoreLogsBackend } = clientRules(ctx.start.profile);
  const at = (line: number): string =>
    `snapshot/v3_snapshot.go:${line + (restoreLogsBackend ? LINES_ADDED : 0)}`;
  const usual = ctx.start.argv[0] === 'etcdutl' ? MAP_BYTES : 0;
  const mapBytes =
    restoreLogsBackend && ctx.changed.includes(MAP_FLAG) ? Number(flagInt(ctx, MAP_FLAG)) : usual;
  const places = {
    path: snapshot,
    'wal-dir': `${dataDir}/member/wal`,
    'data-dir': dataDir,
    'snap-dir': `${dataDir}/member/snap`,
    [MAP_FLAG]: mapBytes,
  };
  const open = (bytes = mapBytes): void => {
    if (restoreLogsBackend) logOpening(ctx, `${dataDir}/member/snap/db`, bytes || MAP_BYTES);
  };
  logLine(ctx, at(265), 'restoring snapshot', places);
  if (answer.type === 'refused') return;
  open();
  logLine(
    ctx,
    restoreLogsBackend ? 'schema/membership.go:138' : 'membership/store.go:141',
    'Trimming membership information from the backend...',
  );
  if (bump > 0) {
    const [from, to] = [answer.revision, answer.revision + bump];
    open(MAP_BYTES);
    logLine(ctx, at(356), 'bumping latest revision', {
      'latest-revision': from,
      'bump-amount': bump,
      'new-latest-revision': to,
    });
    logLine(ctx, at(373), 'marking revision compacted', { revision: to });
  }
  open();
  for (const { id, peerUrls } of answer.members)
    logLine(ctx, `membership/cluster.go:${restoreLogsBackend ? 424 : 421}`, 'added member', {
      'cluster-id': answer.clusterId,
      'local-member-id': '0',
      'added-peer-id': id,
      'added-peer-peer-urls': peerUrls,
      ...(restoreLogsBackend ? { 'added-peer-is-learner': false } : {}),
    });
  open();
  logLine(ctx, at(293), 'restored snapshot', places);
}

/** Logs the lines that bbolt adds in 3.6. The logger's memory address is made up. */
function logOpening(ctx: ScriptContext, path: string, mapBytes: number): void {
  logLine(
    ctx,
    'bbolt\tbackend/backend.go:203',
    `Opening db file (${path}) with mode -rw------- and with options: {Timeout: 0s, NoGrowSync: false, NoFreelistSync: true, PreLoadFreelist: false, FreelistType: , ReadOnly: false, MmapFlags: 8000, InitialMmapSize: ${mapBytes}, PageSize: 0, NoSync: false, OpenFile: 0x0, Mlock: false, Logger: 0xc000064000}`,
  );
  logLine(ctx, 'bbolt\tbbolt@v1.4.3/db.go:321', `Opening bbolt db (${path}) successfully`);
}
