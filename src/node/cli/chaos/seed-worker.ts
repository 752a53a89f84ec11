/**
 * Worker process for `etcd-playground chaos`. Receives the arguments, then one seed at a time, and
 * replies with a report for each.
 */

import type { ChaosArguments } from '#node/cli/chaos/arguments.ts';
import { runSeed } from '#node/cli/chaos/seed-run.ts';

let args: ChaosArguments | undefined;

process.on('message', (message: ChaosArguments | number) => {
  if (typeof message !== 'number') args = message;
  else if (args !== undefined) process.send?.(runSeed(args, message));
});
// Exit when the parent process does.
process.on('disconnect', () => process.exit(0));
