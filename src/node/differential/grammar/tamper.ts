/** Falsifies responses on their way to the checkers, to test that they notice. */

import { KVService, type Method } from '#etcd/api/rpc.ts';
import type { Tamper } from '#node/differential/grammar/cluster.ts';

/** Returns a tamper that rewrites every response of a method. */
export function rewriting<Response>(
  method: Method<unknown, Response>,
  change: (response: Response) => Response,
): Tamper {
  const calls = new Set<string>();
  return (call, event) => {
    if (event.type === 'open' && event.method === method.path) calls.add(call);
    if (event.type !== 'message' || !calls.has(call)) return event;
    const body = method.response.encode(change(method.response.decode(event.body))).finish();
    return { type: 'message', body };
  };
}

/** Returns a tamper that turns every transaction's success into an error. */
export function rejecting({
  code,
  message,
}: {
  readonly code: number;
  readonly message: string;
}): Tamper {
  const calls = new Set<string>();
  return (call, event) => {
    if (event.type === 'open' && event.method === KVService.Txn.path) calls.add(call);
    return event.type === 'end' && calls.has(call) ? { type: 'end', code, message } : event;
  };
}
