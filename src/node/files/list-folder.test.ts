import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import { cleanUp } from '#node/files/busy-files.mjs';
import { listFolder, listTree } from '#node/files/list-folder.ts';

const METADATA = ['.DS_Store', '._a.play', '__MACOSX/a.play', 'Thumbs.db', 'Desktop.ini'];
const EDITOR_FILES = ['a.play~', '#a.play#', '.#a.play', '.a.play.swp', 'a.play.bak', 'a.orig'];

it('leaves out the files of operating systems and editors, at any depth', () => {
  const folder = mkdtempSync(join(tmpdir(), 'list-'));
  onTestFinished(() => cleanUp(folder));
  for (const name of ['a.play', '.env', ...METADATA, ...EDITOR_FILES]) {
    for (const path of [join(folder, name), join(folder, 'zh', name)]) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, '');
    }
  }
  expect(listFolder(folder).toSorted()).toEqual(['.env', 'a.play', 'zh']);
  expect(listTree(folder).toSorted()).toEqual(['.env', 'a.play', 'zh', 'zh/.env', 'zh/a.play']);
});
