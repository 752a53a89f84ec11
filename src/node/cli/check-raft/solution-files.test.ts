import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import {
  commandInEach,
  readOnlySolution,
  readSolutions,
} from '#node/cli/check-raft/solution-files.ts';

/** A name that ends in a slash is a folder, and one that ends in @ is a broken link. */
function folderWith(...names: string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'submissions-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of names) {
    const path = join(folder, name);
    mkdirSync(name.endsWith('/') ? path : dirname(path), { recursive: true });
    if (name.endsWith('@')) symlinkSync(join(folder, 'gone'), path.slice(0, -1), 'junction');
    else if (!name.endsWith('/')) writeFileSync(path, name);
  }
  return folder;
}

it.each([
  ['bob/raft.py', '-- python3'],
  ['bob/raft.go', '-- ./raft'],
  ['bob/raft.ts.txt', 'rename raft.ts.txt'],
  ['bob/lab/raft.zip', 'unpack'],
  ['bob/report.pdf', 'only report.pdf'],
  ['bob/.raft.ts', 'only .raft.ts'],
  ['bob/', 'empty'],
  ['bob/raft.ts@', 'broken link'],
  ['bob@', 'broken link'],
  ['bob.zip', 'unpack'],
  ['bob.py', '-- python3'],
])('reports %s as an error, also within a section', (name, message) => {
  const error: unknown = expect.stringContaining(message);
  for (const section of ['', 'section/']) {
    const names = ['ann/raft.ts', 'ann/report.pdf', '.DS_Store', name].map((one) => section + one);
    expect(readSolutions([folderWith(...names)])).toMatchObject([{ source: names[0] }, { error }]);
  }
});

it('runs a command in each subfolder, and reports every other entry', () => {
  expect(commandInEach(folderWith('a/raft.py', 'b/', 'c.py', 'd@'), ['run'])).toMatchObject([
    { submission: 'a', command: ['run'] },
    { submission: 'b', error: 'the folder is empty' },
    { submission: 'c.py', error: 'not a folder; move it into its own folder' },
    { submission: 'd', error: 'broken link' },
  ]);
});

it("finds the solution among one student's files, but does not guess", () => {
  expect(readOnlySolution(folderWith('raft (1).ts', 'a.zip'))).toHaveProperty('source');
  expect(readOnlySolution(folderWith('a.ts', 'raft.ts'))).toHaveProperty('source', 'raft.ts');
  expect(readOnlySolution(folderWith('raft.js', 'raft.ts'))).toHaveProperty('error');
});
