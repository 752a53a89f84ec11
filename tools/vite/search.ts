/** Provides the search index as `virtual:search`. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Plugin } from 'vite';

const ID = '\0virtual:search';
const SOURCES = /\/(?:content|docs|src\/i18n|src\/web\/features\/search)\//;

export function searchIndex(): Plugin {
  return {
    name: 'playground:search',
    resolveId: { filter: { id: /^virtual:search$/ }, handler: () => ID },
    load: {
      filter: { id: /virtual:search$/ },
      async handler() {
        // This needs a new process, because Vite's configuration cannot load the lesson parser.
        const args = ['--import', 'tsx', 'tools/search/print-index.ts'];
        const options = { cwd: this.environment.config.root, maxBuffer: Infinity };
        const { stdout } = await promisify(execFile)(process.execPath, args, options);
        return `export const index = ${stdout};`;
      },
    },
    hotUpdate({ file }) {
      const { moduleGraph } = this.environment;
      const index = moduleGraph.getModuleById(ID);
      if (index !== undefined && SOURCES.test(file)) moduleGraph.invalidateModule(index);
    },
  };
}
