/**
 * The programs that only `--ci` and `--all` install: real etcd, its clients, kube-apiserver,
 * FFmpeg, Go, Python, Firefox and WebKit.
 */
import { installCommand, installPackages } from './apt.mjs';
import { ETCD_RELEASES, unpackEtcd } from './etcd.mjs';
import { planKubernetes } from './kubernetes.mjs';
import { describeFailure, runPlaywright } from './machine.mjs';

/** @typedef {import('./machine.mjs').Machine} Machine */
/**
 * @typedef {{
 *   description: string, install: () => Promise<unknown>, packages?: string[]
 * }} Installation
 */

/**
 * Debian's packages for each need of a stage, with a file that shows that the package is installed.
 */
export const DEBIAN_PACKAGES = {
  chromium: { 'chromium-headless-shell': '/usr/bin/chromium-headless-shell' },
  firefox: { 'firefox-esr': '/usr/bin/firefox-esr' },
  webkit: {
    'gir1.2-webkit2-4.1': '/usr/share/doc/gir1.2-webkit2-4.1',
    'python3-gi': '/usr/lib/python3/dist-packages/gi',
    xvfb: '/usr/bin/Xvfb',
  },
  ffmpeg: { ffmpeg: '/usr/bin/ffprobe' },
  languages: { 'golang-go': '/usr/bin/go', python3: '/usr/bin/python3' },
  clients: {
    curl: '/usr/bin/curl',
    openssl: '/usr/bin/openssl',
    'python3-etcd3gw': '/usr/lib/python3/dist-packages/etcd3gw',
    'python3-etcd': '/usr/lib/python3/dist-packages/etcd',
  },
};

/** @param {Machine} machine @param {string[]} needs @returns {Installation[]} */
function planForDebian(machine, needs) {
  const packages = needs
    .flatMap((need) => Object.entries(DEBIAN_PACKAGES[need] ?? {}))
    .flatMap(([name, file]) => (machine.exists(file) ? [] : [name]));
  const system = {
    description: `system packages, with apt-get: ${packages.join(', ')}`,
    install: () => installPackages(machine, packages),
    packages,
  };
  const releases = needs.includes('etcd')
    ? ETCD_RELEASES.filter(({ folder }) => !machine.exists(folder))
    : [];
  return [
    ...(packages.length > 0 ? [system] : []),
    ...releases.map((release) => ({
      description: `etcd ${release.version}, unpacked into ${release.folder}`,
      install: () => unpackEtcd(machine, release),
    })),
  ];
}

/** @param {Machine} machine @param {string[]} needs @returns {Promise<Installation[]>} */
async function planForOtherSystems(machine, needs) {
  const plan = [];
  for (const name of ['firefox', 'webkit'].filter((browser) => needs.includes(browser))) {
    const path = await machine.playwrightPath(name);
    if (machine.exists(path)) continue;
    plan.push({
      description: `Playwright's ${name}, downloaded to ${path}`,
      install: () => runPlaywright(machine, ['install', name]),
    });
  }
  return plan;
}

/**
 * Lists the missing programs, and asks before anything that needs `sudo`. Installs nothing yet.
 * @param {Machine} machine
 * @param {string[]} needs
 * @returns {Promise<Installation[]>} the installations that may proceed
 */
export async function planExtras(machine, needs) {
  const plan =
    machine.distribution === 'debian'
      ? planForDebian(machine, needs)
      : await planForOtherSystems(machine, needs);
  if (needs.includes('kubernetes')) plan.push(...(await planKubernetes(machine)));
  if (plan.length === 0) return plan;
  machine.log(
    [
      'The full test run needs to install:',
      ...plan.map(({ description }) => `  - ${description}`),
    ].join('\n'),
  );
  const system = plan.find(({ packages }) => packages !== undefined);
  if (
    system === undefined ||
    machine.isRoot ||
    (await machine.confirm('Install the system packages with sudo?'))
  )
    return plan;
  machine.log(
    `Not installing system packages, so some tests will be skipped. To install them, run:\n  ${installCommand(system.packages)}`,
  );
  return plan.filter((installation) => installation !== system);
}

/**
 * Carries out a plan. After a failure it continues, and the tests that need the program report
 * themselves as skipped.
 * @param {Machine} machine
 * @param {Installation[]} plan
 */
export async function installExtras(machine, plan) {
  // One at a time: in container images, `apt-get update` deletes the packages that another apt has
  // just downloaded.
  for (const { description, install } of plan) {
    await install().catch((error) =>
      machine.log(`Could not install ${description}\n${describeFailure(error)}`),
    );
  }
}
