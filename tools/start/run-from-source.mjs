/** The part that `npm start` and `npm run dev` share. */
import module from 'node:module';
import { ensureDependencies } from '../setup.mjs';

/**
 * Installs missing dependencies, then runs `etcd-playground` from source with this process's flags.
 * @param {import('#node/server/page/site.ts').OpenPageFiles} openFiles called only if the command
 *   serves a page. It may import TypeScript and npm packages.
 */
export async function runFromSource(openFiles) {
  try {
    ensureDependencies();
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exit(1);
  }
  console.error('Compiling etcd playground…');
  // The cache also holds the sources with their types stripped.
  module.enableCompileCache();
  // An older Node cannot load this, so it is imported after the check of the version.
  const { main } = await import('../../src/node/cli/playground/main.ts');
  process.exitCode = await main(process.argv.slice(2), {
    openFiles,
    loopback: 'localhost',
    port: 5173,
  });
}
