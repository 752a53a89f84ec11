/** Checks every case in `testdata/diagnose`. Its README explains the columns. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt } from '#analysis/diagnose/testing/recordings.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { listFolder } from '#node/files/list-folder.ts';

const FOLDER = 'testdata/diagnose';

const causes = (cell = '-') => (cell === '-' ? [] : cell.split(','));

const REPORT_TABLES = listFolder(`${FOLDER}/reports`)
  .filter((name) => name.endsWith('.tsv'))
  .map((name) => `reports/${name}`);

const CASES = ['expected.tsv', ...nonEmpty(REPORT_TABLES, 'report tables')].flatMap((table) =>
  readFileSync(`${FOLDER}/${table}`, 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .map((row) => row.split('\t')),
);

it.each(nonEmpty(CASES, 'cases'))('%s: %s', (input = '', cause, acceptable, forbidden) => {
  const found = [...new Set(diagnoseText(filesAt(input)).findings.map((one) => one.cause))];
  const main = causes(acceptable).includes(found[0] ?? '') ? found[1] : found[0];
  expect(main ?? 'none', found.join()).toBe(cause);
  expect(found.filter((one) => causes(forbidden).includes(one))).toEqual([]);
});

it.each([
  ['defrag-fills-disk', { values: { dataDir: '/srv/kv' } }],
  ['kubeadm-snapshot-db-missing', { values: { dataDir: '/var/lib/etcd', index: '820082' } }],
  ['wrapped-directory-mode', { values: { dataDir: '/data/birch-2.etcd' } }],
  ['downgrade-line-fragment', { values: { version: '3.4.27', clusterVersion: '3.5' } }],
  ['rancher-removed-no-timestamps', { isCertain: true, evidence: [{ line: 2 }, { line: 3 }] }],
  ['bitnami-empty-member-id', { isCertain: false }],
])('reports the details of %s', (name, details) => {
  expect(diagnoseText(filesAt(`reports/${name}.log`)).findings).toMatchObject([details]);
});
