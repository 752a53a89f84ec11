/** Installs kube-apiserver from conda-forge into the checkout. Debian does not package it. */
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { cleanUp, move } from '../../src/node/files/busy-files.mjs';
import { ROOT } from '../setup.mjs';

/** @typedef {import('./machine.mjs').Machine} Machine */

const VERSION = '1.34';

/** `src/node/server/testing/kube-apiserver.ts` looks here. */
export const KUBE_APISERVER = join(
  ROOT,
  'node_modules',
  '.cache',
  `kubernetes-${VERSION}`,
  'kube-apiserver',
);

/** Keeps only the one program, because the package has 500 MB. @param {Machine} machine */
async function install(machine) {
  const work = `${dirname(KUBE_APISERVER)}.partial`;
  try {
    await machine.run('micromamba', [
      'create',
      '--yes',
      `--root-prefix=${join(work, 'root')}`,
      `--prefix=${join(work, 'files')}`,
      '--override-channels',
      '--channel=conda-forge',
      `kubernetes-server=${VERSION}`,
    ]);
    mkdirSync(dirname(KUBE_APISERVER), { recursive: true });
    await move(join(work, 'files', 'bin', 'kube-apiserver'), KUBE_APISERVER);
  } finally {
    await cleanUp(work);
  }
}

/**
 * Plans nothing if the program is there already, or if micromamba is not.
 * @param {Machine} machine
 * @returns {Promise<import('./extras.mjs').Installation[]>}
 */
export async function planKubernetes(machine) {
  if (machine.exists(KUBE_APISERVER)) return [];
  const description = `Kubernetes ${VERSION} from conda-forge, as ${KUBE_APISERVER}`;
  return machine.run('micromamba', ['--version']).then(
    () => [{ description, install: () => install(machine) }],
    () => [],
  );
}
