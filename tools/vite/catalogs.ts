/** Generates the page's lists of lessons, lectures, puzzles and examples from `content`. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { normalizePath, type Plugin } from 'vite';

/** Uses a new process, because Vite's configuration cannot load the engine's TypeScript. */
async function generate(root: string): Promise<void> {
  const args = ['--import', 'tsx', 'tools/generate-catalogs.ts'];
  await promisify(execFile)(process.execPath, args, { cwd: root });
}

export function contentCatalogs(): Plugin {
  let updates = Promise.resolve();
  return {
    name: 'playground:catalogs',
    apply: (_config, { mode }) => mode !== 'test' && process.env['KEEP_CATALOGS'] !== '1',
    async buildStart() {
      if (this.environment.mode === 'build') await generate(this.environment.config.root);
    },
    async configureServer({ watcher, config: { root, logger } }) {
      // A half-written lesson must not stop the server.
      const update = (): Promise<void> =>
        (updates = updates
          .then(() => generate(root))
          .catch((error) => logger.error(String(error))));
      watcher.on('all', (_event, file) => {
        if (normalizePath(file).startsWith(`${root}/content/`)) void update();
      });
      await update();
    },
  };
}
