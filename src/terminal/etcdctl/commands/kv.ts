/** The etcdctl put, get, del and compaction commands. */

import type { Bytes } from '#base/bytes.ts';
import type { EtcdVersion } from '#base/etcd-version.ts';
import { CompactionRequest } from '#etcd/api/gen/rpc.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { KVService } from '#etcd/api/rpc.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { connect } from '#terminal/etcdctl/connection/connect.ts';
import { outputFormat } from '#terminal/etcdctl/output/display.ts';
import { parseGoInt } from '#terminal/etcdctl/flags.ts';
import {
  DEL_FLAGS,
  DEL_RANGE_FLAG,
  delRequest,
  getFlags,
  getRequest,
  PUT_FLAGS,
  putRequest,
} from '#terminal/etcdctl/kv-ops.ts';
import { printDelete, printPut, printRange } from '#terminal/etcdctl/output/kv-print.ts';
import { streamRange } from '#terminal/etcdctl/range-stream.ts';
import { warnAboutRangeDelete } from '#terminal/etcdctl/range-warning.ts';
import {
  exit,
  Exit,
  fail,
  flagBool,
  mustCall,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

function* put(ctx: ScriptContext): Script {
  let input: Bytes | undefined;
  if (ctx.args.length === 1 && !flagBool(ctx, 'ignore-value')) {
    const answer = yield { type: 'input' };
    if (answer.type === 'input' && answer.data.length > 0) input = answer.data;
  }
  const request = putRequest(ctx.args, ctx.flags, input);
  yield* connect(ctx);
  printPut(ctx, yield* mustCall(KVService.Put, request));
  return exit();
}

function* get(ctx: ScriptContext): Script {
  const request = getRequest(ctx.args, ctx.flags);
  yield* connect(ctx);
  const response = flagBool(ctx, 'stream')
    ? yield* streamRange(ctx, request)
    : yield* mustCall(KVService.Range, request);
  const format = outputFormat(ctx);
  if (flagBool(ctx, 'count-only') && format !== 'fields')
    fail(Exit.BadArgs, '--count-only is only for `--write-out=fields`');
  const valueOnly = flagBool(ctx, 'print-value-only');
  if (valueOnly && format !== 'simple')
    fail(Exit.BadArgs, 'print-value-only is only for `--write-out=simple`');
  printRange(ctx, response, valueOnly);
  return exit();
}

function* del(ctx: ScriptContext): Script {
  const request = delRequest(ctx.args, ctx.flags);
  yield* warnAboutRangeDelete(ctx, ctx.args, ctx.flags);
  yield* connect(ctx);
  printDelete(ctx, yield* mustCall(KVService.DeleteRange, request));
  return exit();
}

function* compaction(ctx: ScriptContext): Script {
  const [text] = ctx.args;
  if (text === undefined || ctx.args.length !== 1)
    return fail(Exit.BadArgs, 'compaction command needs 1 argument');
  const revision = parseGoInt(text, 10, 'int64');
  if (revision.type === 'error') return fail(Exit.Error, revision.message);
  yield* connect(ctx);
  yield* mustCall(
    KVService.Compact,
    CompactionRequest.create({ revision: revision.value, physical: flagBool(ctx, 'physical') }),
  );
  ctx.stdout(`compacted revision ${revision.value}\n`);
  return exit();
}

export const kvCommands = (profile: EtcdVersion): readonly Command[] => [
  {
    name: 'get',
    use: '<key> [range_end]',
    short: 'Reads a key or a range of keys',
    flags: getFlags(profile),
    run: get,
  },
  {
    name: 'put',
    use: '<key> [value]',
    short: 'Stores a value under a key',
    flags: PUT_FLAGS,
    run: put,
  },
  {
    name: 'del',
    use: '<key> [range_end]',
    short: 'Deletes a key or a range of keys',
    flags: clientRules(profile).hasDelRangeFlag ? [...DEL_FLAGS, DEL_RANGE_FLAG] : DEL_FLAGS,
    run: del,
  },
  {
    name: 'compaction',
    use: '<revision>',
    short: 'Discards the history before a revision',
    flags: [
      {
        name: 'physical',
        type: 'bool',
        defaultValue: 'false',
        usage: 'wait until the old revisions are removed from the backend',
      },
    ],
    run: compaction,
  },
];
