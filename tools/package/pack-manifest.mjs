/**
 * The `prepack` and `postpack` scripts, which keep `prepare` out of the tarball's package.json. A
 * git URL or a folder needs that script, but npm warns about it to everyone who installs a tarball.
 *
 * npm packs package.json as it is on disk, and skips `postpack` after a failure. The script is
 * therefore removed last. If npm is killed after that, the next `npm pack` restores it.
 */
import { execFileSync } from 'node:child_process';
import { accessSync, constants, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { move } from '../../src/node/files/busy-files.mjs';
import { ROOT } from '../setup.mjs';

const MANIFEST = join(ROOT, 'package.json');
const PREPARE = 'tools/package/prepare.mjs';

/** @param {(text: string) => string} edit */
async function editManifest(edit) {
  const text = readFileSync(MANIFEST, 'utf8');
  if (edit(text) === text) return;
  // Other processes resolve imports through this file, so it is replaced in one step.
  const temporary = `${MANIFEST}.${process.pid}`;
  writeFileSync(temporary, edit(text));
  await move(temporary, MANIFEST);
}

function checkDestination() {
  const { INIT_CWD = '.', npm_config_pack_destination: destination = '.' } = process.env;
  const folder = resolve(INIT_CWD, destination);
  try {
    accessSync(`${folder}/`, constants.W_OK);
  } catch {
    console.error(`Cannot write the tarball to ${folder}. Choose a writable folder that exists.`);
    process.exit(1);
  }
}

await editManifest((text) =>
  text.includes('"prepare":')
    ? text
    : text.replace(/(\s*)"prepack":/, `$1"prepare": "node ${PREPARE}",$&`),
);
if (process.env['npm_lifecycle_event'] === 'prepack' && process.env['npm_command'] === 'pack') {
  checkDestination();
  execFileSync(process.execPath, [PREPARE, '--now'], { cwd: ROOT, stdio: 'inherit' });
  await editManifest((text) => text.replace(/\s*"prepare": ".*",/, ''));
}
