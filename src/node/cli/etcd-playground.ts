/** The command `etcd-playground`, which the package brings: `--help` says what it does. */

import { main } from '#node/cli/playground/main.ts';

process.exitCode = await main(process.argv.slice(2));
