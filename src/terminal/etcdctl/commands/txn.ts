/**
 * `etcdctl txn`: reads comparisons and two request lists from standard input, each terminated by an
 * empty line.
 */

import { decodeLossless } from '#base/bytes.ts';
import type { TxnRequest, Compare, RequestOp } from '#etcd/api/gen/rpc.ts';
import { KVService } from '#etcd/api/rpc.ts';
import type { Command } from '#terminal/etcdctl/command.ts';
import { connect } from '#terminal/etcdctl/connection/connect.ts';
import { printTxn } from '#terminal/etcdctl/output/kv-print.ts';
import {
  exit,
  Exit,
  fail,
  flagBool,
  mustCall,
  type IoResult,
  type IoRequest,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import { parseCompare, parseOperation } from '#terminal/etcdctl/txn-parse.ts';

/** Parses lines up to an empty one. An unterminated last line is not accepted. */
function* section<T>(
  ctx: ScriptContext,
  prompt: string,
  parse: (ctx: ScriptContext, line: string) => Generator<IoRequest, T, IoResult>,
): Generator<IoRequest, readonly T[], IoResult> {
  if (flagBool(ctx, 'interactive')) ctx.stdout(`${prompt}:\n`);
  const items: T[] = [];
  for (;;) {
    const line = yield { type: 'line' };
    if (line.type !== 'line' || line.end) return fail(Exit.InvalidInput, 'EOF');
    const text = decodeLossless(line.data).trim();
    if (text === '') return items;
    items.push(yield* parse(ctx, text));
  }
}

// eslint-disable-next-line require-yield -- a comparison needs nobody
function* compareOf(_: ScriptContext, line: string): Generator<IoRequest, Compare, IoResult> {
  return parseCompare(line);
}

function* txn(ctx: ScriptContext): Script {
  if (ctx.args.length > 0) fail(Exit.BadArgs, 'txn command does not accept argument');
  const compare: readonly Compare[] = yield* section(ctx, 'compares', compareOf);
  const success: readonly RequestOp[] = yield* section(
    ctx,
    'success requests (get, put, del)',
    parseOperation,
  );
  const failure: readonly RequestOp[] = yield* section(
    ctx,
    'failure requests (get, put, del)',
    parseOperation,
  );
  yield* connect(ctx);
  printTxn(ctx, yield* mustCall(KVService.Txn, { compare, success, failure } satisfies TxnRequest));
  return exit();
}

export const txnCommand: Command = {
  name: 'txn',
  use: '[options]',
  short: 'Runs a conditional transaction',
  flags: [
    {
      name: 'interactive',
      shorthand: 'i',
      type: 'bool',
      defaultValue: 'false',
      usage: 'prompt for each part of the transaction',
    },
  ],
  run: txn,
};
