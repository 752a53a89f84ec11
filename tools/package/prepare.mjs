/**
 * Builds what the package holds: the site into `dist`, and the command for Node into `dist-node`, both with all that
 * they need.
 *
 * npm calls it when it packs, also for an installation from a git address, and after every installation in a checkout,
 * where nothing has to be built: only in the first two cases it says where the package comes from. `--now` builds in
 * any case.
 */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../setup.mjs';

if (process.env['npm_package_resolved'] !== undefined || process.argv.includes('--now')) {
  // `npm install --global git+…` hands `--global` on to the installation of the build tools, which are then missing.
  if (!existsSync(join(ROOT, 'node_modules', 'vite'))) {
    console.error(
      'The build tools are not installed. In a checkout, run `npm ci` first. For a global command from a git address:',
    );
    console.error('  npm pack git+ADDRESS && npm install --global ./etcd-playground-*.tgz');
    process.exit(1);
  }
  const { build } = await import('vite');
  await build({ root: ROOT, logLevel: 'warn' });
  execFileSync(
    process.execPath,
    ['tools/package/bundle-commands.mjs', 'dist-node', 'etcd-playground'],
    { cwd: ROOT, stdio: 'inherit' },
  );
}
