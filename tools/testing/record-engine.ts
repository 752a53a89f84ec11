/**
 * Records a stored run, a run file and a link for each etcd version, as fixtures for later engine
 * versions. See e2e/released/README.md.
 */

import { mkdirSync, writeFileSync } from 'node:fs';
import { PROFILES } from '#base/etcd-version.ts';
import { pack } from '#runtime/testing/packed-files.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';

const SECOND = 1_000_000;
const FOLDER = new URL(`../../e2e/released/version-engine-${ENGINE_VERSION}/`, import.meta.url);

const LINES = [
  'for i in 1 2 3 4 5 6; do etcdctl put key/$i value-$i; done',
  'etcdctl put key/1 changed; etcdctl del key/2; etcdctl compact 4',
  'L=$(etcdctl lease grant 3600 | cut -d" " -f2); etcdctl put session here --lease=$L',
  'etcdctl user add ann:pass; etcdctl snapshot save backup.db',
  'play kill etcd-3; etcdctl put key/7 late; play restart etcd-3; play run 3s',
];

// Fails if the folder exists, because a released version is never recorded again.
mkdirSync(FOLDER);
for (const profile of PROFILES) {
  const page = await new Page(new FakeStorage()).boot();
  await page.controller.newRun({ profile, seed: 42 });
  await page.controller.play();
  for (const line of LINES) await page.run(line, 60 * SECOND);
  await page.controller.execute('main', 'etcdctl watch key/ --prefix');
  await page.tab.passExactly(SECOND);
  await page.controller.pause();
  await page.tab.passExactly(SECOND);
  const at = String(Math.floor(page.frame.now));
  const { file, fragment } = await page.controller.share({ at, time: 'stands' });
  const records = [...page.records.records].map(([name, bytes]) => [name, bytes.slice()] as const);
  writeFileSync(new URL(`${profile}.storage`, FOLDER), pack(new Map(records)));
  writeFileSync(new URL(`${profile}.run.json`, FOLDER), file);
  writeFileSync(new URL(`${profile}.link.txt`, FOLDER), `#${fragment}`);
  console.log(`${profile}: at ${at} µs, exit codes ${page.exits().join(' ')}`);
  page.tab.close();
}
