import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { listTree } from '#node/files/list-folder.ts';
import { SIDE_PANEL_TABS } from '#web/store/side-panels.ts';

it('has exactly one component for each side panel', () => {
  const files = listTree('src/web/features');
  for (const id of SIDE_PANEL_TABS) {
    const name = `${id.charAt(0).toUpperCase()}${id.slice(1)}Tab`;
    const sources = files
      .filter((file) => basename(file) === `${name}.tsx`)
      .map((file) => readFileSync(`src/web/features/${file}`, 'utf8'));
    expect(sources, name).toEqual([expect.stringMatching(`export \\w+ ${name}\\b`)]);
  }
});
