/** Runs a subcommand from source, for the npm script of the same name. */

import { findSubcommand } from '#node/cli/subcommand-table.ts';

/** npm starts scripts in the package's folder. These read paths relative to where the user is. */
const RUN_WHERE_TYPED = ['diagnose', 'check-raft'];

const [name = '', ...args] = process.argv.slice(2);
const subcommand = findSubcommand(name);
if (subcommand === undefined) throw new Error(`There is no subcommand named "${name}".`);
const run = await subcommand.load();

const { npm_lifecycle_event: script, INIT_CWD: typedIn } = process.env;
if (script === name && RUN_WHERE_TYPED.includes(name) && typedIn !== undefined)
  process.chdir(typedIn);

process.exitCode = await run(args);
