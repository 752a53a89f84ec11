/**
 * Adds other platforms' optional packages to package-lock.json.
 *
 * npm omits a platform package from the lock file if the configured registry does not have it, and
 * `npm ci` then rejects the lock file on every machine. The parent's optionalDependencies give the
 * exact version and the package name gives the platform, so the entry can be reconstructed. npm
 * checks the platform before fetching anything.
 *
 * It also removes the commands of `typescript-service`, the older TypeScript release that the Build
 * Raft editor runs. npm would otherwise link its `tsc` over the project's compiler.
 *
 * `npm run lock` updates the file. `npm run lock -- --check` exits with 1 if anything is missing.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './setup.mjs';

const SYSTEMS = [
  'android',
  'darwin',
  'freebsd',
  'linux',
  'openharmony',
  'win32',
  'openbsd',
  'netbsd',
  'sunos',
  'aix',
];
const PROCESSORS = {
  aarch64: 'arm64',
  arm64: 'arm64',
  armv7: 'arm',
  arm: 'arm',
  x64: 'x64',
  ia32: 'ia32',
  ppc64: 'ppc64',
  riscv64: 'riscv64',
  s390x: 's390x',
};

/** Derives the platform fields from a package name such as `@oxlint/binding-linux-arm64-musl`. */
function platformOf(name) {
  const words = name.split(/[/-]/);
  const os = words.find((word) => SYSTEMS.includes(word));
  const cpu = words.map((word) => PROCESSORS[word]).find((word) => word !== undefined);
  if (os === undefined || cpu === undefined)
    throw new Error(`cannot determine the platform of ${name} from its name`);
  const libc =
    words.includes('musl') || words.includes('musleabihf')
      ? ['musl']
      : words.includes('gnu') || words.includes('gnueabihf')
        ? ['glibc']
        : undefined;
  return { cpu: [cpu], os: [os], ...(libc === undefined ? {} : { libc }) };
}

/** Returns entries for the optional packages that the lock file references but does not contain. */
function missingEntries(packages) {
  const missing = new Map();
  for (const [path, entry] of Object.entries(packages)) {
    for (const [name, version] of Object.entries(entry.optionalDependencies ?? {})) {
      const nested = `${path}/node_modules/${name}`;
      const top = `node_modules/${name}`;
      if (packages[nested] !== undefined || packages[top] !== undefined) continue;
      if (!/^\d+\.\d+\.\d+/.test(version))
        throw new Error(`${name} must be pinned to an exact version, got ${version}`);
      missing.set(top, {
        version,
        ...platformOf(name),
        ...(entry.dev === true ? { dev: true } : {}),
        optional: true,
      });
    }
  }
  return missing;
}

const path = join(ROOT, 'package-lock.json');
const lock = JSON.parse(readFileSync(path, 'utf8'));
const missing = missingEntries(lock.packages);
const foreign = Object.values(lock.packages).filter(
  (entry) =>
    entry.resolved !== undefined && !entry.resolved.startsWith('https://registry.npmjs.org/'),
);
const service = lock.packages['node_modules/typescript-service'];
const hasSecondTsc = service.bin !== undefined;

if (process.argv.includes('--check')) {
  if (missing.size > 0)
    console.error(
      `package-lock.json is missing ${missing.size} packages for other platforms: run npm run lock`,
    );
  if (foreign.length > 0)
    console.error(
      `package-lock.json resolves ${foreign.length} packages from a registry other than the public one`,
    );
  if (hasSecondTsc) console.error('package-lock.json links a second tsc: run npm run lock');
  process.exitCode = missing.size + foreign.length === 0 && !hasSecondTsc ? 0 : 1;
} else if (missing.size > 0 || hasSecondTsc) {
  delete service.bin;
  for (const [name, entry] of missing) lock.packages[name] = entry;
  const [root, ...rest] = Object.entries(lock.packages);
  lock.packages = Object.fromEntries([root, ...rest.sort(([a], [b]) => a.localeCompare(b, 'en'))]);
  writeFileSync(path, `${JSON.stringify(lock, null, 2)}\n`);
  console.log(`added ${missing.size} packages for other platforms to package-lock.json`);
}
