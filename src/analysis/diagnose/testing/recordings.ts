/** Loads the recorded inputs in `testdata/diagnose`. */

import { readdirSync, readFileSync, statSync } from 'node:fs';

import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import { isClutter } from '#base/files/clutter.ts';

/** Returns a file, or the files in a folder, by path. */
export function filesAt(input: string): Files {
  const path = `testdata/diagnose/${input}`;
  const paths = statSync(path).isDirectory()
    ? readdirSync(path)
        .filter((name) => !isClutter(name))
        .map((name) => `${path}/${name}`)
    : [path];
  return Object.fromEntries(paths.map((one) => [one, readFileSync(one, 'utf8')]));
}

export const adviceInput = (name: string): Files => filesAt(`advice/${name}`);

/** Leaves out the files that become empty. */
export const mapFiles = (files: Files, change: (text: string, name: string) => string): Files =>
  Object.fromEntries(
    Object.entries(files)
      .map(([name, text]) => [name, change(text, name)] as const)
      .filter(([, text]) => text !== ''),
  );

const MARK = '--- repair ---\n';

/** Returns the logs up to the repair, and the whole logs. */
export function recordedRepair(name: string, folder = 'repairs'): { before: Files; after: Files } {
  const files = filesAt(`${folder}/${name}`);
  return {
    before: mapFiles(files, (text) => text.split(MARK)[0] ?? text),
    after: mapFiles(files, (text) => text.replace(MARK, '')),
  };
}
