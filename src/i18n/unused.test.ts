import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { englishNewCluster } from '#i18n/en/new-cluster.ts';
import { english } from '#i18n/en/page.ts';
import { englishRunFiles } from '#i18n/en/run-files.ts';
import { englishRuns } from '#i18n/en/runs.ts';
import { englishShareDialog } from '#i18n/en/share-dialog.ts';
import { listTree } from '#node/files/list-folder.ts';

/** Returns all keys in a catalog, including group keys. */
const namesOf = (messages: object): readonly string[] =>
  Object.entries(messages).flatMap(([name, value]) => [
    name,
    ...(typeof value === 'object' && value !== null ? namesOf(value) : []),
  ]);

it('every message key is referenced in the source', () => {
  const files = listTree('src').filter(
    (file) =>
      /\.tsx?$/.test(file) && !/i18n[\\/].*[\\/]|\b(?:en|zh-CN)\b|unused\.test\.ts$/.test(file),
  );
  const written = new Set(
    files.flatMap((file) => readFileSync(`src/${file}`, 'utf8').match(/[\w-]+/g) ?? []),
  );
  expect(
    [english, englishNewCluster, englishRunFiles, englishRuns, englishShareDialog]
      .flatMap(namesOf)
      .filter((name) => name.split(' ').some((part) => !written.has(part))),
  ).toEqual([]);
});
