/** Checks the stated requirements, and the check that `npm start` and `npm test` begin with. */

import { spawnSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, it } from 'vitest';

import { listTree } from '#node/files/list-folder.ts';
import { OLDEST_NODE, requiredPackages } from '../setup.mjs';
import { OLDEST_BROWSERS } from '../vite/browsers.ts';

const require = createRequire(import.meta.url);
const { satisfies } = require('semver') as {
  satisfies: (version: string, range: string) => boolean;
};
const { packages } = require('../../package-lock.json') as {
  packages: Record<string, { engines?: { node?: string }; optional?: boolean }>;
};

const LINUX = { os: 'linux', cpu: 'x64', libc: 'glibc' };

it('requires a Node version that every locked package accepts', () => {
  const refuses = (path: string) =>
    !satisfies(`${OLDEST_NODE}.0.0`, packages[path]?.engines?.node ?? '*');
  expect(requiredPackages(LINUX).filter(refuses)).toEqual([]);
  expect(packages['']?.engines?.node).toBe(`>=${OLDEST_NODE}`);
});

it.each(['tools/start.mjs', 'tools/package/etcd-playground.mjs'])(
  '%s names the version to install if Node is too old',
  (script) => {
    const older = `Object.defineProperty(process.versions,'node',{value:'${OLDEST_NODE - 1}.9.0'})`;
    const args = ['--import', `data:text/javascript,${older}`, script];
    const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    expect([status, stderr]).toEqual([1, expect.stringContaining(`${OLDEST_NODE} or later`)]);
  },
);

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

/** The ways to name a version of Node. Each captures one version, or a workflow's list of them. */
const NODE_VERSIONS = [
  /\bnode(?:\.?js)?(?: version)?[ :@=]?[v^~>=]*(\d\d)\b/gi,
  /(?:setup_|nvm (?:install|use) |"@types\/node": "\D?)(\d+)/g,
  /node-version: ['"]?(\[.*?\]|\w+)/g,
  /(?:FROM|image:) node:([a-z]+)/g,
];

it('names only the version of Node in `engines`, in the docs, examples, workflows and builds', () => {
  const { engines } = require('../../package.json') as { engines: { node: string } };
  expect(engines.node).toBe(`>=${OLDEST_NODE}`);
  const mustName = [
    'README.md',
    'docs/README.zh-CN.md',
    'docs/guide/getting-started.md',
    '.github/workflows/deploy.yml',
    '.github/workflows/verify.yml',
    'package.json',
    'tools/package/Dockerfile',
    'tools/package/bundle-for-node.mjs',
  ];
  const mayName = ['docs', 'examples', '.github']
    .flatMap((folder) => listTree(folder).map((path) => `${folder}/${path}`))
    .filter((path) => statSync(path).isFile() && !/\.(?:png|gif|webp|jpe?g)$/.test(path));
  const named = [...new Set([...mustName, ...mayName, 'testdata/README.md'])].flatMap((path) =>
    NODE_VERSIONS.flatMap((pattern) => [...textOf(path).matchAll(pattern)])
      .flatMap(([, versions = '']) => versions.match(/(?<![.\w])\w+/g) ?? [])
      .map((version) => ({ path, version })),
  );
  expect(named.filter(({ version }) => version !== `${OLDEST_NODE}`)).toEqual([]);
  expect(named.map(({ path }) => path)).toEqual(expect.arrayContaining(mustName));
});

it.each(['README.md', 'docs/README.zh-CN.md'])('%s states the supported browsers', (path) => {
  const stated = /Edge (\d+)\W+Firefox (\d+)\W+Safari ([\d.]*\d)/.exec(textOf(path));
  expect(stated?.slice(1).map(Number)).toEqual(Object.values(OLDEST_BROWSERS));
});
