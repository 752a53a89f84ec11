/** Derives from a restored run what the feed had learned about its unfinished commands. */

import { LOAD_CLIENT } from '#base/load-client.ts';
import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import type { FollowedWrite } from '#runtime/requests/follow-write.ts';
import { EXTERNAL_PROGRAM } from '#sim/state/client.ts';
import type { SimState } from '#sim/state/sim-state.ts';

export interface OpenCall {
  readonly client: number;
  readonly call: number;
  /** The method that the client named. */
  readonly method: string;
  /** The gRPC method that serves it, which differs for a request to the gateway. */
  readonly servedBy: string;
  /** Only the user's writes are followed. */
  readonly write: FollowedWrite | undefined;
}

export interface RunningProgram {
  readonly process: string;
  readonly argv: readonly string[];
  readonly calls: readonly OpenCall[];
}

/** An open HTTP call does not keep its target, so this reads it from the command line. */
const gatewayMethodIn = (argv: readonly string[]): string | undefined =>
  argv.flatMap((word) => gatewayMethod(/\/v3[^?]*/.exec(word)?.[0] ?? '')?.path ?? [])[0];

/** Leaves out traffic and external clients, whose calls are not labeled by a command line. */
export function runningPrograms(
  { clients }: SimState,
  writes: readonly FollowedWrite[],
): readonly RunningProgram[] {
  return [...clients.values()]
    .filter(({ name }) => name !== LOAD_CLIENT)
    .flatMap(({ actor: client, processes, calls }) =>
      [...processes.values()]
        .filter(({ argv }) => argv[0] !== EXTERNAL_PROGRAM)
        .map(({ name, argv, calls: numbers }) => ({
          process: name,
          argv,
          calls: [...numbers.values()]
            .flatMap((number) => calls.get(number) ?? [])
            .map(({ call, method }) => ({
              client,
              call,
              method,
              servedBy: method.startsWith('/') ? method : (gatewayMethodIn(argv) ?? method),
              write: writes.find((each) => each.client === client && each.call === call),
            })),
        })),
    );
}
