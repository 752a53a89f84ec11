/** Provides the search index as `virtual:search`. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import MiniSearch from 'minisearch';
import type { Plugin } from 'vite';

import { START_MODE } from '../start/reload.ts';

const ID = '\0virtual:search';
const SOURCES = /\/(?:content|docs|src\/i18n|src\/web\/features\/search)\//;
/** The modes in which people edit lessons. A half-written one must not take down the page. */
const PREVIEW_MODES = new Set([START_MODE, 'development']);

const emptyIndex = (): string =>
  JSON.stringify({
    topics: [],
    synonyms: [],
    stepCount: 0,
    words: JSON.stringify(new MiniSearch({ fields: [] })),
  });

export function searchIndex(): Plugin {
  return {
    name: 'playground:search',
    resolveId: { filter: { id: /^virtual:search$/ }, handler: () => ID },
    load: {
      filter: { id: /virtual:search$/ },
      async handler() {
        // This needs a new process, because this one would keep the modules of an earlier build.
        const args = ['tools/search/print-index.ts'];
        const { root, mode } = this.environment.config;
        const options = { cwd: root, maxBuffer: Infinity };
        try {
          const { stdout } = await promisify(execFile)(process.execPath, args, options);
          return `export const index = ${stdout};`;
        } catch (error) {
          if (!PREVIEW_MODES.has(mode)) throw error;
          this.warn(`Search finds only commands until this is fixed: ${String(error)}`);
          return `export const index = ${emptyIndex()};`;
        }
      },
    },
    hotUpdate({ file }) {
      const { moduleGraph } = this.environment;
      const index = moduleGraph.getModuleById(ID);
      if (index !== undefined && SOURCES.test(file)) moduleGraph.invalidateModule(index);
    },
  };
}
