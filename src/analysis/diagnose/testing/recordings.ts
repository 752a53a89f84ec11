/** Loads the recorded inputs in `testdata/diagnose`. */

import { readdirSync, readFileSync, statSync } from 'node:fs';

import { isClutter } from '#base/files/clutter.ts';

export type Files = Readonly<Record<string, string>>;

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
export function recordedRepair(name: string): { before: Files; after: Files } {
  const files = filesAt(`repairs/${name}`);
  return {
    before: mapFiles(files, (text) => text.slice(0, text.indexOf(MARK))),
    after: mapFiles(files, (text) => text.replace(MARK, '')),
  };
}

/** Returns every selection of at least one file. */
export function subsetsOf(files: Files): Files[] {
  const all = Object.entries(files);
  return Array.from({ length: 2 ** all.length - 1 }, (_, index) =>
    Object.fromEntries(all.filter((_file, at) => ((index + 1) >> at) % 2 === 1)),
  );
}
