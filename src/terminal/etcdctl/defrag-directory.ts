/**
 * Offline defragmentation: `etcdutl defrag --data-dir` and, up to 3.5, `etcdctl defrag --data-dir`.
 */

import { clientRules } from '#etcd/api/releases/rules.ts';
import { requestFile } from '#terminal/etcdctl/file-request.ts';
import type { FlagSpec } from '#terminal/etcdctl/flags.ts';
import {
  exit,
  Exit,
  flagString,
  stop,
  type Script,
  type ScriptContext,
  fail,
} from '#terminal/etcdctl/script.ts';

export const DATA_DIR: FlagSpec = {
  name: 'data-dir',
  type: 'string',
  defaultValue: '',
  usage: 'data directory of a stopped member',
};

/**
 * Only checks that the directory exists. A stopped member's file has no free pages here, because it
 * is rewritten at every snapshot.
 */
export function* defragDirectory(ctx: ScriptContext): Script {
  const dir = flagString(ctx, 'data-dir');
  const found = yield* requestFile({ type: 'list', path: `${dir}/member/snap` });
  if (found.type === 'error' && clientRules(ctx.start.profile).defragChecksFile)
    return fail(
      Exit.Error,
      `Failed to defragment etcd data[${dir}] (stat ${dir}/member/snap/db: ${found.message})`,
    );
  if (found.type === 'error')
    return stop(
      Exit.Error,
      `Failed to defragment etcd data[${dir}] (open ${dir}/member/snap/db: ${found.message})\n`,
    );
  ctx.stderr(
    'A data directory has no free pages here. Where etcd frees space is in a running member: etcdctl defrag.\n',
  );
  return exit();
}
