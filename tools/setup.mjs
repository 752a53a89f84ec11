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

/** Compares npm's record of the installed packages with the lock file. */
function isInstalled() {
  const locked = readJson('package-lock.json')?.packages;
  const installed = readJson('node_modules', '.package-lock.json')?.packages;
  if (locked === undefined || installed === undefined) return false;
  return Object.entries(locked).every(
    ([path, entry]) =>
      path === '' || entry.optional === true || installed[path]?.version === entry.version,
  );
}

function npm(command) {
  // On Windows, npm is a batch file that only a shell can start.
  return (
    spawnSync(`npm ${command} --no-audit --no-fund --loglevel=error`, {
      cwd: ROOT,
      stdio: 'inherit',
      shell: true,
    }).status === 0
  );
}

/**
 * Installs the dependencies unless they already match the lock file. Falls back to `npm install`
 * when the local version of npm rejects the lock file.
 * @throws Error if the installation fails or Node is too old
 */
export function ensureDependencies() {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  if (major < 20 || (major === 20 && minor < 19))
    throw new Error(`Node ${process.versions.node} is too old. Install 20.19 or later.`);
  if (isInstalled()) return;
  console.log('Installing npm dependencies into node_modules…');
  if (!npm('ci') && !npm('install'))
    throw new Error('npm could not install the dependencies. See its messages above.');
}
