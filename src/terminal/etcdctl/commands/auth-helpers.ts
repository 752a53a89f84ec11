/** Helpers shared by the user, role and auth commands. */

import type { ResponseHeader } from '#etcd/api/gen/rpc.ts';
import type { Method } from '#etcd/api/rpc.ts';
import { elementAt } from '#base/assert.ts';
import { goQuote } from '#base/text/go-quote.ts';
import type { Command, Phase } from '#terminal/etcdctl/command.ts';
import { connect } from '#terminal/etcdctl/connection/connect.ts';
import {
  outputFormat,
  printHeader,
  printMessage,
  printProtobufOrFail,
} from '#terminal/etcdctl/output/display.ts';
import {
  exit,
  Exit,
  fail,
  mustCall,
  type Script,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

/** Sends a change that returns no data. The simple output format reports it with `sentence`. */
export function* applyChange<
  Request,
  Response extends { readonly header: ResponseHeader | undefined },
>(
  ctx: ScriptContext,
  method: Method<Request, Response>,
  request: Request,
  sentence: string,
): Script {
  yield* connect(ctx);
  const response = yield* mustCall(method, request);
  const format = outputFormat(ctx);
  if (format === 'simple') ctx.stdout(`${sentence}\n`);
  else if (format === 'json') printMessage(ctx, method.responseType, response);
  else if (format === 'fields') printHeader(ctx, response.header);
  else printProtobufOrFail(ctx, format, method.responseType, response);
  return exit();
}

export function printNames(
  ctx: ScriptContext,
  type: string,
  r: { readonly header: ResponseHeader | undefined },
  names: readonly string[],
): void {
  const format = outputFormat(ctx);
  if (format === 'simple') for (const name of names) ctx.stdout(`${name}\n`);
  else if (format === 'json') printMessage(ctx, `etcdserverpb.${type}`, r);
  else if (format === 'fields' && type === 'AuthRoleListResponse') {
    printHeader(ctx, r.header);
    ctx.stdout(`"Roles" :${names.map((n) => ` ${goQuote(n)}`).join('')}\n`);
  } else printProtobufOrFail(ctx, format, `etcdserverpb.${type}`, r);
}

/** Returns the arguments, or fails with `text` unless there are exactly `count`. */
export function requireArgCount(
  ctx: ScriptContext,
  count: number,
  text: string,
): readonly string[] {
  if (ctx.args.length !== count) fail(Exit.BadArgs, text);
  return ctx.args;
}

/** Returns the only argument of a command such as `user add`. */
export function requireName(ctx: ScriptContext, kind: 'user' | 'role', verb: string): string {
  const text = `${kind} ${verb} command requires ${kind} name as its argument`;
  return elementAt(requireArgCount(ctx, 1, text), 0);
}

/** Defines a subcommand. */
export const leaf = (
  name: string,
  use: string,
  short: string,
  run: Phase,
  flags: Command['flags'] = [],
): Command => ({
  name,
  use,
  short,
  flags,
  run,
});
/** Defines a command group. */
export const group = (name: string, short: string, children: readonly Command[]): Command => ({
  name,
  use: '<subcommand>',
  short,
  flags: [],
  children,
});
