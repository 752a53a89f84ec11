/**
 * Unpacks Debian's etcd packages into the checkout. Installing them would need root and would start
 * a service on etcd's default ports.
 */
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cleanUp, move } from '../../src/node/files/busy-files.mjs';
import { ROOT } from '../setup.mjs';

/** @typedef {import('./machine.mjs').Machine} Machine */

const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';

/**
 * Each release with the Debian suite that has it. `src/node/server/testing/etcd-releases.ts` looks
 * in these folders.
 */
export const ETCD_RELEASES = [
  { version: '3.4.23', suite: 'bookworm' },
  { version: '3.5.16', suite: 'trixie' },
].map(({ version, suite }) => ({
  version,
  suite,
  folder: join(ROOT, 'node_modules', '.cache', `etcd-${version}`),
}));

/** Returns the Debian mirror that apt is configured to use. @param {Machine} machine */
async function findMirror(machine) {
  const targets = await machine.run('apt-get', [
    'indextargets',
    '--no-release-info',
    '--format',
    '$(REPO_URI) $(RELEASE)',
  ]);
  const uris = Array.from(
    targets.matchAll(/^(\S+) (?:bookworm|trixie|(?:old)?stable)$/gm),
    ([, uri]) => uri,
  );
  // Other vendors name their suites after Debian's too.
  const mirror = uris.find((uri) => new URL(uri).pathname === '/debian/') ?? uris[0];
  if (mirror === undefined) throw new Error('apt has no Debian mirror');
  return mirror;
}

/**
 * Downloads etcd and etcdctl using private package lists, which leaves the system alone. @param
 * {Machine} machine
 */
export async function unpackEtcd(machine, { suite, folder }) {
  const work = `${folder}.partial`;
  const options = Object.entries({
    'Dir::Etc::SourceList': join(work, 'sources.list'),
    'Dir::Etc::SourceParts': '-',
    'Dir::State::Lists': join(work, 'lists'),
    'Dir::Cache': work,
    'Acquire::Languages': 'none',
    'Acquire::Retries': '3',
  }).map(([name, value]) => `--option=${name}=${value}`);
  try {
    mkdirSync(join(work, 'lists', 'partial'), { recursive: true });
    writeFileSync(
      join(work, 'sources.list'),
      `deb [signed-by=${KEYRING} target=Packages] ${await findMirror(machine)} ${suite} main\n`,
    );
    await machine.run('apt-get', [...options, '--error-on=any', 'update']);
    await machine.run('apt-get', [...options, 'download', 'etcd-server', 'etcd-client'], work);
    for (const file of readdirSync(work).filter((name) => name.endsWith('.deb')))
      await machine.run('dpkg', ['-x', file, 'files'], work);
    await move(join(work, 'files'), folder);
  } finally {
    await cleanUp(work);
  }
}
