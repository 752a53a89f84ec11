/**
 * `npm run fuzz [-- ROUNDS [FIRST]]`: runs the property tests ROUNDS times (default 5) with
 * consecutive seeds starting at FIRST (default: the current time). On the first failure, prints the
 * command to reproduce it and exits with 1.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listTree } from '#node/files/list-folder.ts';
import { ROOT } from '../setup.mjs';

const VITEST = join(ROOT, 'node_modules', 'vitest', 'vitest.mjs');

const rounds = Number(process.argv[2] ?? 5);
const first = Number(process.argv[3] ?? Math.floor(Date.now() / 1000));
if (!Number.isInteger(rounds) || rounds < 1 || !Number.isInteger(first)) {
  console.error('usage: npm run fuzz [-- ROUNDS [FIRST]]');
  process.exit(2);
}

const files = ['src', 'tools']
  .flatMap((top) => listTree(top).map((name) => `${top}/${name}`))
  .filter((name) => /\.test\.tsx?$/.test(name))
  .filter((name) => readFileSync(name, 'utf8').includes('fc.assert('));

for (let seed = first; seed < first + rounds; seed++) {
  console.log(`seed ${seed}: ${files.length} files`);
  const { status } = spawnSync(process.execPath, [VITEST, 'run', '--reporter=dot', ...files], {
    stdio: 'inherit',
    env: { ...process.env, PROPERTY_SEED: String(seed) },
  });
  if (status !== 0) {
    console.error(`again: npm run fuzz -- 1 ${seed}`);
    process.exit(1);
  }
}
