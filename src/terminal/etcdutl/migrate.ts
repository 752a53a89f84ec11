/** `etcdutl migrate` (3.6 and later), which changes a data directory's storage version. */

import { releaseOf } from '#base/etcd-version.ts';
import { isOlder, migrationSteps } from '#etcd/api/releases/minor-versions.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { requestFile } from '#terminal/etcdctl/file-request.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';
import { logLine } from '#terminal/etcdctl/output/console-log.ts';
import {
  exit,
  Exit,
  fail,
  flagBool,
  flagString,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

const MINIMAL = '3.5';
const PLACE = 'etcdutl/migrate_command.go';

/** Returns the reason a migration needs `--force`, if any. */
function migrationError(
  from: string,
  to: string,
  logVersion: string,
  newest: string,
): string | undefined {
  const unknown = [from, to].find((version) => isOlder(newest, version));
  if (unknown !== undefined)
    return `cannot create migration plan: version "${unknown}" is not supported`;
  if (!isOlder(to, logVersion)) return undefined;
  return `cannot downgrade storage, WAL contains newer entries, as the target version (${to}) is lower than the version (${logVersion}) detected from WAL logs`;
}

function* migrate(ctx: ScriptContext): Script {
  const [dir, target] = [flagString(ctx, 'data-dir'), flagString(ctx, 'target-version')];
  if (!/^\d+\.\d+$/.test(target))
    return fail(Exit.BadArgs, `wrong target version format, expected "X.Y", got "${target}"`);
  if (isOlder(target, MINIMAL))
    return fail(Exit.BadArgs, `target version "${target}" not supported. Minimal "${MINIMAL}"`);
  const found = yield* requestFile({ type: 'storage-version', path: dir });
  if (found.type === 'error' && found.code === 'EINVAL') return fail(Exit.Error, found.message);
  if (found.type !== 'storage')
    return fail(
      Exit.Error,
      `stat ${dir}/member/snap/db: ${found.type === 'error' ? found.message : 'is a directory'}`,
    );
  const wanted = `${target}.0`;
  if (found.version === wanted) {
    logLine(ctx, `${PLACE}:134`, 'storage version up-to-date', { 'storage-version': target });
    return exit();
  }
  const error = migrationError(
    found.version,
    wanted,
    found.logVersion,
    releaseOf(ctx.start.profile).api,
  );
  if (error !== undefined && !flagBool(ctx, 'force')) return fail(Exit.Error, error);
  const written = yield* requestFile({ type: 'storage-version', path: dir, set: wanted });
  if (written.type === 'error') return fail(Exit.Error, written.message);
  if (error === undefined)
    for (const step of migrationSteps(found.version, wanted))
      logLine(ctx, 'schema/migration.go:66', 'updated storage version', {
        'new-storage-version': step,
      });
  else {
    logLine(ctx, `${PLACE}:148`, 'normal migrate failed, trying with force', { error });
    if (target === MINIMAL)
      logLine(ctx, `${PLACE}:161`, 'forcefully cleared storage version', {}, 'warn');
    else
      logLine(
        ctx,
        `${PLACE}:164`,
        'forcefully set storage version',
        { 'storage-version': target },
        'warn',
      );
  }
  return exit();
}

export const migrateCommand = (dataDir: FlagSpec): Command => ({
  name: 'migrate',
  use: '',
  short: 'Converts a data directory to another storage version',
  flags: [
    dataDir,
    {
      name: 'target-version',
      type: 'string',
      defaultValue: '',
      usage: 'storage version to convert to, as X.Y',
      isRequired: true,
    },
    {
      name: 'force',
      type: 'bool',
      defaultValue: 'false',
      usage: 'convert even if the WAL has incompatible entries',
    },
  ],
  run: migrate,
});
