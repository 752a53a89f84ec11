/** Checks the stated requirements, and the check that `npm start` and `npm test` begin with. */

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, it } from 'vitest';

import { isSupportedNode, NODE_VERSIONS, requiredPackages } from '../setup.mjs';
import { OLDEST_BROWSERS } from '../vite/browsers.ts';

const require = createRequire(import.meta.url);
const { satisfies } = require('semver') as {
  satisfies: (version: string, range: string) => boolean;
};
const { packages } = require('../../package-lock.json') as {
  packages: Record<string, { engines?: { node?: string }; optional?: boolean }>;
};

const LINUX = { os: 'linux', cpu: 'x64', libc: 'glibc' };
const VERSIONS = Array.from({ length: 15 }, (_, i) => 16 + i).flatMap((major) =>
  Array.from({ length: 25 }, (_, minor) => `${major}.${minor}.0`),
);
/** npm installs these with a warning on Node 22.12 or 23. The page does not use them. */
const TEST_TOOLS = /^node_modules\/(?:@inquirer\/|@?size-limit|vitest$)/;

it('accepts exactly the Node versions that the locked packages accept', () => {
  const paths = requiredPackages(LINUX).filter((path) => !TEST_TOOLS.test(path));
  const ranges = [...new Set(paths.flatMap((path) => packages[path]?.engines?.node ?? []))];
  expect(VERSIONS.filter(isSupportedNode)).toEqual(
    VERSIONS.filter((version) => ranges.every((range) => satisfies(version, range))),
  );
});

it.each([
  ['linux-x64-gnu', LINUX],
  ['linux-x64-musl', { ...LINUX, libc: 'musl' }],
  ['darwin-arm64', { os: 'darwin', cpu: 'arm64' }],
  ['win32-x64-msvc', { os: 'win32', cpu: 'x64' }],
])('requires only the native packages for %s on that platform', (name, platform) => {
  expect(requiredPackages(platform).filter((path) => path.includes('@rolldown/binding'))).toEqual([
    `node_modules/@rolldown/binding-${name}`,
  ]);
});

const textOf = (path: string): string => readFileSync(path, 'utf8').replaceAll(/\s+/g, ' ');

it.each(['README.md', 'docs/guide/getting-started.md'])(
  '%s states the supported Node versions',
  (path) => expect(textOf(path)).toContain(NODE_VERSIONS),
);

it.each(['README.md', 'docs/README.zh-CN.md'])('%s states the supported browsers', (path) => {
  const stated = /Edge (\d+)\W+Firefox (\d+)\W+Safari ([\d.]*\d)/.exec(textOf(path));
  expect(stated?.slice(1).map(Number)).toEqual(Object.values(OLDEST_BROWSERS));
});
