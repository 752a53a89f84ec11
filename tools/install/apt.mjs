/** Installs system packages on Debian and Ubuntu. Callers announce the packages first. */

const INSTALL = ['install', '-y', '--no-install-recommends'];

/**
 * Installs packages as root. Any other user must have agreed to `sudo`.
 * @param {import('./machine.mjs').Machine} machine
 * @param {string[]} packages
 */
export async function installPackages(machine, packages) {
  for (const args of [['update'], [...INSTALL, ...packages]]) {
    await (machine.isRoot
      ? machine.run('apt-get', args)
      : machine.run('sudo', ['apt-get', ...args]));
  }
}

/**
 * Returns the command with which users can install the packages themselves. @param {string[]}
 * packages
 */
export const installCommand = (packages) => ['sudo apt-get', ...INSTALL, ...packages].join(' ');
