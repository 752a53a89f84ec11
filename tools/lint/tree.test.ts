/** Checks that files mentioned in docs and comments exist. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { listFolder, listTree } from '#node/files/list-folder.ts';

const ROOT = new URL('../../', import.meta.url);
const FILES = [
  ...listFolder(ROOT),
  ...['src', 'content', 'e2e', 'tools', 'docs', 'examples', 'testdata/build-raft'].flatMap((top) =>
    listTree(new URL(top, ROOT)).map((path) => `${top}/${path}`),
  ),
];
const CODE = FILES.filter(
  (path) => /\.(?:tsx?|mjs|css)$/.test(path) && !path.startsWith('src/etcd/api/gen/'),
);
const read = (path: string) => readFileSync(new URL(path, ROOT), 'utf8');

it('docs and comments mention only source files that exist', () => {
  const endings = new Set(
    FILES.flatMap((path) => path.split('/').map((_, at, parts) => parts.slice(at).join('/'))),
  );
  const texts = [
    ...FILES.filter((path) => path.endsWith('.md')).map((path) => [path, read(path)] as const),
    ...CODE.map(
      (path) => [path, (read(path).match(/^\s*(?:\/?\*|\/\/).*$/gm) ?? []).join('\n')] as const,
    ),
  ];
  const named = texts.flatMap(([path, text]) =>
    (text.match(/(?<=[\s(`#])\w[\w./-]*\.(?:tsx?|mjs|css)\b/g) ?? []).map((name) => ({
      path,
      name,
    })),
  );
  expect(named.length).toBeGreaterThan(200);
  expect(
    named.filter(({ name }) => !endings.has(name)).map(({ path, name }) => `${path}: ${name}`),
  ).toEqual([]);
});
