/**
 * Shared entry point of `etcd-playground` and `npm start`.
 *
 * It sets no V8 flags. The only one that helps, `--v8-pool-size=1` during the first seconds on two
 * cores, cannot be set by a running process.
 */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { DASHES_HINT } from '#node/cli/dashes-hint.ts';
import { findPackageFolder } from '#node/cli/playground/package-folder.ts';
import type { PageSource } from '#node/cli/playground/site.ts';
import { readArguments, USAGE } from '#node/cli/playground/arguments.ts';
import { findSubcommand } from '#node/cli/subcommand-table.ts';
import { builtFiles } from '#node/server/page/site.ts';

const packageFolder = (): string => findPackageFolder(dirname(fileURLToPath(import.meta.url)));

function version(): string {
  const text = readFileSync(join(packageFolder(), 'package.json'), 'utf8');
  // This is our own package.json.
  return (JSON.parse(text) as { readonly version: string }).version;
}

const BUILT: PageSource = {
  openFiles: () => builtFiles(join(packageFolder(), 'dist')),
  loopback: '127.0.0.1',
  port: 5170,
};

/** The scenario of `--headless` may come first, and may have the name of a subcommand. */
function startsWithScenarioFile([file, ...rest]: readonly string[]): boolean {
  const isHeadless = rest.find((arg) => arg === '--headless' || arg === '--') === '--headless';
  return isHeadless && file !== undefined && existsSync(file);
}

/** Runs the CLI and returns the exit code. */
export async function main(args: readonly string[], page: PageSource = BUILT): Promise<number> {
  const subcommand = findSubcommand(args[0]);
  if (subcommand !== undefined && !startsWithScenarioFile(args)) {
    const run = await subcommand.load();
    return run(args.slice(1));
  }
  const read = readArguments(args, process.env);
  switch (read.type) {
    case 'error':
      console.error(`etcd-playground: ${read.message}`);
      if (args.includes('--headless') && !args.includes('--')) console.error(DASHES_HINT);
      console.error('Try: etcd-playground --help');
      return 2;
    case 'help':
      process.stdout.write(USAGE);
      return 0;
    case 'version':
      console.log(version());
      return 0;
    case 'headless': {
      // Each mode loads on demand, so that none waits for the code of the others.
      if (read.chaos === undefined) {
        const { runHeadless } = await import('#node/cli/playground/headless.ts');
        return runHeadless(read);
      }
      const { runChaos } = await import('#node/cli/playground/chaos/run-chaos.ts');
      return runChaos(read, read.chaos, args);
    }
    case 'site': {
      const { runSite } = await import('#node/cli/playground/site.ts');
      return runSite(read, page, version());
    }
  }
}
