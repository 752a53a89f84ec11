import { expect, it } from 'vitest';
import { findPackageFolder } from '#node/cli/playground/package-folder.ts';

it('finds the package above a source folder', () => {
  expect(findPackageFolder(import.meta.dirname)).toBe(process.cwd());
});

it('stops at the root of the file system', () => {
  expect(() => findPackageFolder(import.meta.dirname, () => false)).toThrow(
    'There is no package.json in or above',
  );
});
