/** Recognizes the Client panel's watches among the processes of a restored run. */

import type { Process } from '#sim/state/client.ts';
import { memberAt } from '#sim/state/endpoint.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { argvFlag } from '#terminal/load-settings.ts';
import type { RestoredWatch } from '#protocol/controller.ts';

/**
 * Reads a watch back from the command line that the Client panel built. Returns undefined for other
 * requests.
 */
export function restoredWatch(
  { argv, env }: Process,
  { core: { slots } }: Simulator,
  defaultEndpoint: string,
): RestoredWatch | undefined {
  const [, verb, key = ''] = argv.filter((word) => !word.startsWith('-'));
  if (verb !== 'watch') return undefined;
  const endpoints = (argvFlag(argv, 'endpoints') ?? defaultEndpoint).split(',');
  return {
    // A key that looks like a flag is passed in the environment.
    key: env['ETCDCTL_WATCH_KEY'] ?? key,
    prefix: argv.includes('--prefix'),
    members: endpoints.flatMap((endpoint) => slots[memberAt(slots, endpoint) - 1]?.name ?? []),
  };
}
