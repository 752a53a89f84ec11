import { mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';

import { sampleSize } from '#base/testing/sampling.ts';
import {
  commandInEach,
  readOnlySolution,
  readSolutions,
} from '#node/cli/check-raft/solution-files.ts';
import { cleanUp } from '#node/files/busy-files.mjs';

/** A name that ends in a slash is a folder, and one that ends in @ is a broken link. */
function folderWith(...names: string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'submissions-'));
  onTestFinished(() => cleanUp(folder));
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

const SOLUTION = 'export function onStart() {}';
const DECLARATIONS = 'export function onStart(): void;';

function folderOf(files: Readonly<Record<string, string>>): string {
  const folder = folderWith(...Object.keys(files));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

it.each(['', 'section/'])('grades a student whose name ends in .d, in "%s"', (section) => {
  const folder = folderOf({
    [`${section}api.d.ts`]: readFileSync('content/build-raft/api.d.ts', 'utf8'),
    [`${section}erin.d.ts`]: SOLUTION,
    [`${section}raft-api.d.ts`]: DECLARATIONS,
    [`${section}smith.j.d.mts`]: SOLUTION,
  });
  const skipped: string[] = [];
  expect(readSolutions([folder], (file) => skipped.push(file))).toMatchObject([
    { file: join(folder, section, 'erin.d.ts'), source: SOLUTION },
    { file: join(folder, section, 'smith.j.d.mts'), source: SOLUTION },
  ]);
  expect(skipped).toEqual(['api.d.ts', 'raft-api.d.ts'].map((name) => join(folder, section, name)));
});

it('skips a backup only if its original is beside it', () => {
  const names = ['ann.ts', 'ann.ts~', '#ann.ts#', 'ann.ts.bak', 'bob.ts.bak'];
  const folder = folderOf(Object.fromEntries(names.map((name) => [name, SOLUTION])));
  expect(readSolutions([folder]).map(({ submission }) => submission)).toEqual([
    'ann.ts',
    'bob.ts.bak',
  ]);
});

it('gives each misnamed solution a row in a section that has no other', () => {
  const folder = folderOf({ 'monday/bob.txt': SOLUTION, 'monday/cy.txt': SOLUTION });
  expect(readSolutions([folder])).toMatchObject([
    { error: 'rename bob.txt to end in .ts or .js' },
    { error: 'rename cy.txt to end in .ts or .js', isUnrelated: false },
  ]);
});

const FOLDERS = ['monday', 'bob', '.git', 'node_modules', 'cy.d.ts'];
const NAMES = ['ann.ts', 'dee.JS', 'erin.d.ts', 'fay.txt', 'gus', 'hal.py', 'ida.zip', 'jo.ts.txt'];
const CLUTTER = ['.kim.ts', 'README.md', 'package.json', 'report.pdf'];
const classes = fc.dictionary(
  fc
    .tuple(
      fc.array(fc.constantFrom(...FOLDERS), { maxLength: 3 }),
      fc.constantFrom(...NAMES, ...CLUTTER),
    )
    .map((path) => path.flat().join('/')),
  fc.constantFrom(SOLUTION, DECLARATIONS, ''),
  { maxKeys: 10 },
);
const isWithin = (file: string, path: string): boolean => (file + sep).startsWith(path + sep);

it('accounts for every file in a class folder, with a row or as skipped', async () => {
  const property = fc.property(classes, (files) => {
    const folder = folderOf(files);
    const skipped: string[] = [];
    const rows = readSolutions([folder], (file) => skipped.push(file)).map(({ file }) => file);
    for (const [name, text] of Object.entries(files)) {
      const file = join(folder, name);
      // A folder's row does not count, because the folder may hold a whole section.
      const mentions = [
        ...rows.filter((row) => row === file),
        ...skipped.filter((path) => isWithin(file, path)),
      ];
      expect(mentions, name).toHaveLength(1);
      const isGraded = text === SOLUTION && /^(?:monday\/|bob\/)*\w+(?:\.d)?\.ts$/.test(name);
      expect(!isGraded || rows.includes(file), name).toBe(true);
    }
  });
  await fc.assert(property, { numRuns: sampleSize(100) });
});

it('accounts for every entry of a class folder when it runs a command in each', async () => {
  const property = fc.property(classes, (files) => {
    const folder = folderOf(files);
    const paths: string[] = [];
    const rows = commandInEach(folder, ['run'], (file) => paths.push(file));
    paths.push(...rows.flatMap(({ file = folder }) => (file === folder ? [] : file)));
    const entries = new Set(Object.keys(files).map((name) => name.replace(/\/.*/, '')));
    expect(paths.toSorted()).toEqual([...entries].map((name) => join(folder, name)).toSorted());
  });
  await fc.assert(property, { numRuns: sampleSize(30) });
});
