/** Leaves the solutions of Build Raft out of the site, for courses that grade it. */

import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

/**
 * Returns the template with an ellipsis in place of each solution. The TODOs of later steps inside
 * a solution stay, because the stubs are made from them.
 */
export function withoutSolutions(template: string): string {
  const openBlocks: string[] = [];
  const lines: string[] = [];
  for (const line of template.split(/\r?\n/)) {
    const [, name] = /^\/\/#(\w+)(?: \w+)?$/.exec(line) ?? [];
    if (name === 'end') openBlocks.pop();
    else if (name !== undefined) openBlocks.push(name);
    const isSolution = openBlocks.includes('solution') && openBlocks.at(-1) !== 'todo';
    if (name !== undefined || !isSolution) lines.push(line);
    else if (lines.at(-1) !== '…') lines.push('…');
  }
  return lines.join('\n');
}

/** Replaces files as they are loaded. A transform would leave the originals in source maps. */
export function courseBuild(): Plugin {
  return {
    name: 'playground:course',
    enforce: 'pre',
    apply: (_config, { mode }) => mode === 'course',
    load: {
      filter: { id: /\/(?:final-hints\.ts|raft-template\.txt\?raw)$/ },
      handler(id) {
        if (id.endsWith('.ts')) return 'export const FINAL_HINTS = {};';
        const template = readFileSync(id.replace(/\?raw$/, ''), 'utf8');
        return {
          code: `export default ${JSON.stringify(withoutSolutions(template))};`,
          moduleType: 'js',
        };
      },
    },
  };
}
