/**
 * Installs the npm dependencies. This runs before any of them exist, so it imports only Node's own
 * modules.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The absolute path of the checkout. */
export const ROOT = dirname(dirname(fileURLToPath(import.meta.url)));

function readJson(...path) {
  const file = join(ROOT, ...path);
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
}

export const OLDEST_NODE = 26;

/** @typedef {{ os: string, cpu: string, libc?: string }} Platform */

/** @returns {Platform} */
function thisPlatform() {
  const { platform: os, arch: cpu, report } = process;
  if (os !== 'linux') return { os, cpu };
  return { os, cpu, libc: report.getReport().header.glibcVersionRuntime ? 'glibc' : 'musl' };
}

const lockedPackages = () => readJson('package-lock.json')?.packages ?? {};

/**
 * Returns the paths of the locked packages that a platform needs. npm calls the native ones
 * optional, and skips them silently after a failed download or on an unsupported Node.
 * @param {Platform} platform
 */
export function requiredPackages(platform) {
  const isNative = (entry) =>
    entry.os !== undefined &&
    Object.entries(platform).every(([key, value]) => entry[key]?.includes(value) ?? true);
  return Object.entries(lockedPackages())
    .filter(([path, entry]) => path !== '' && (entry.optional !== true || isNative(entry)))
    .map(([path]) => path);
}

/** Returns the required packages that are absent, or whose version differs from the lock file. */
function missingPackages(installed) {
  const locked = lockedPackages();
  return requiredPackages(thisPlatform())
    .filter(
      (path) => installed[path]?.version !== locked[path].version || !existsSync(join(ROOT, path)),
    )
    .map((path) => path.replace('node_modules/', ''));
}

function npm(command) {
  // On Windows, npm is a batch file that only a shell can start.
  return (
    spawnSync(
      `npm ${command} --include=dev --include=optional --no-audit --no-fund --loglevel=error`,
      {
        cwd: ROOT,
        stdio: 'inherit',
        shell: true,
      },
    ).status === 0
  );
}

/**
 * Installs the dependencies unless they already match the lock file. Falls back to `npm install`
 * when the local version of npm rejects the lock file.
 * @throws Error if the installation fails or this version of Node is not supported
 */
export function ensureDependencies() {
  const { node } = process.versions;
  if (Number.parseInt(node, 10) < OLDEST_NODE)
    throw new Error(
      `Node.js ${node} is not supported. Install ${OLDEST_NODE} or later: https://nodejs.org/en/download`,
    );
  // npm writes this record when an installation is complete.
  const installed = readJson('node_modules', '.package-lock.json')?.packages;
  if (installed !== undefined) {
    const [first, ...others] = missingPackages(installed);
    if (first === undefined) return;
    const more = others.length > 0 ? ` and ${others.length} more` : '';
    console.log(`Missing or outdated packages: ${first}${more}.`);
  }
  console.log('Installing npm dependencies into node_modules. This can take a minute…');
  if (!npm('ci') && !npm('install'))
    throw new Error('npm could not install the dependencies. See its messages above.');
}
