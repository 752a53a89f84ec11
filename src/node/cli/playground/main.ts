/** Shared entry point of `etcd-playground` and `npm start`. */

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { runHeadless } from '#node/cli/playground/headless.ts';
import { findPackageFolder } from '#node/cli/playground/package-folder.ts';
import type { PageSource } from '#node/cli/playground/site.ts';
import { readArguments, USAGE } from '#node/cli/playground/arguments.ts';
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

/** Runs the CLI and returns the exit code. */
export async function main(args: readonly string[], page: PageSource = BUILT): Promise<number> {
  if (args[0] === 'diagnose') {
    const { runDiagnose } = await import('#node/cli/diagnose/run-diagnose.ts');
    return runDiagnose(args.slice(1));
  }
  if (args[0] === 'check-raft') {
    const { runCheckRaft } = await import('#node/cli/check-raft/run-check-raft.ts');
    return runCheckRaft(args.slice(1));
  }
  const read = readArguments(args, process.env);
  switch (read.type) {
    case 'error':
      console.error(`etcd-playground: ${read.message}\nTry: etcd-playground --help`);
      return 2;
    case 'help':
      process.stdout.write(USAGE);
      return 0;
    case 'version':
      console.log(version());
      return 0;
    case 'headless': {
      if (read.chaos === undefined) return runHeadless(read);
      // The other modes load on demand, because tests wait for a headless cluster to start.
      const { runChaos } = await import('#node/cli/playground/chaos/run-chaos.ts');
      return runChaos(read, read.chaos, args);
    }
    case 'site': {
      const { runSite } = await import('#node/cli/playground/site.ts');
      return runSite(read, page, version());
    }
  }
}
