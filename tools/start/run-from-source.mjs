/** The part that `npm start` and `npm run dev` share. */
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
  const { register } = await import('tsx/esm/api');
  // It stays registered, because the command imports some of its parts on demand.
  register();
  const { main } = await import('../../src/node/cli/playground/main.ts');
  process.exitCode = await main(process.argv.slice(2), {
    openFiles,
    loopback: 'localhost',
    port: 5173,
  });
}
