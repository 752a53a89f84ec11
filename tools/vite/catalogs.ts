/** Generates the page's lists of lessons, lectures, puzzles and examples from `content`. */

import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { promisify } from 'node:util';
import type { Plugin } from 'vite';

import { fingerprint } from './fingerprint.ts';

/** The fingerprints of the last successful run. Reinstalling the dependencies removes it. */
const STAMP = 'node_modules/.cache/catalogs.stamp';
/** The generator's code, and the lists that it writes. */
const SOURCES = ['src', 'tools'];

/** @throws Error if a file in `content` has a mistake */
export async function generateIfChanged(root: string): Promise<void> {
  const stamp = join(root, STAMP);
  // This is read first, so that a lesson saved during the run causes another one.
  const content = fingerprint(root, ['content']);
  const state = (): string => content + fingerprint(root, SOURCES);
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === state()) return;
  console.error('Updating the lists of lessons and examples…');
  // This needs a new process, because this one would keep the modules of an earlier run.
  const args = ['tools/generate-catalogs.ts'];
  await promisify(execFile)(process.execPath, args, { cwd: root });
  mkdirSync(dirname(stamp), { recursive: true });
  writeFileSync(stamp, state());
}

export function contentCatalogs(): Plugin {
  return {
    name: 'playground:catalogs',
    apply: (_config, { mode }) => mode !== 'test' && process.env['KEEP_CATALOGS'] !== '1',
    async buildStart() {
      if (this.environment.mode === 'build') await generateIfChanged(this.environment.config.root);
    },
    async configureServer({ watcher, config: { root, logger } }) {
      let updates = Promise.resolve();
      let isQueued = false;
      const update = (): void => {
        // A run that has not started yet will see this change too.
        if (isQueued) return;
        isQueued = true;
        updates = updates
          .then(() => {
            isQueued = false;
            return generateIfChanged(root);
          })
          // A half-written lesson must not stop the server.
          .catch((error) => logger.error(String(error)));
      };
      watcher.on('all', (_event, file) => {
        if (relative(root, file).startsWith(`content${sep}`)) update();
      });
      update();
      await updates;
    },
  };
}
