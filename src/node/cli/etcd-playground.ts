/** Entry point of the package's `etcd-playground` command. See `--help` for usage. */

import { main } from '#node/cli/playground/main.ts';

process.exitCode = await main(process.argv.slice(2));
