/** Helpers shared by the user, role and auth commands. */

import type { ResponseHeader } from '#etcd/api/gen/rpc.ts';
import { goQuote } from '#base/text/go-quote.ts';
import type { Command, Phase } from '#terminal/etcdctl/command.ts';
import {
  outputFormat,
  printHeader,
  printMessage,
  printProtobufOrFail,
} from '#terminal/etcdctl/output/display.ts';
import { Exit, fail, type ScriptContext } from '#terminal/etcdctl/script.ts';

/**
 * Prints the response to a change that returns no data: a sentence, JSON or the header, depending
 * on the format.
 */
export function printDone(
  ctx: ScriptContext,
  type: string,
  r: { readonly header: ResponseHeader | undefined },
  sentence: string,
): void {
  const format = outputFormat(ctx);
  if (format === 'simple') ctx.stdout(`${sentence}\n`);
  else if (format === 'json') printMessage(ctx, `etcdserverpb.${type}`, r);
  else if (format === 'fields') printHeader(ctx, r.header);
  else printProtobufOrFail(ctx, format, `etcdserverpb.${type}`, r);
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
