/**
 * Builds the package contents with their dependencies: the site into `dist` and the Node command
 * and API into `dist-node`.
 *
 * npm runs this when packing, when installing from a git URL, and after every install in a
 * checkout. The last case needs no build and is the only one in which npm does not set
 * `npm_package_resolved`. Pass `--now` to force a build.
 */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../setup.mjs';

if (process.env['npm_package_resolved'] !== undefined || process.argv.includes('--now')) {
  // `npm install --global git+…` passes `--global` on when installing the build tools, so they end
  // up missing here.
  if (!existsSync(join(ROOT, 'node_modules', 'vite'))) {
    console.error(
      'The build tools are not installed. In a checkout, run `npm ci` first. For a global command from a git address:',
    );
    console.error('  npm pack --allow-git=all git+ADDRESS');
    console.error(
      `  npm install --global ./etcd-playground-${process.env['npm_package_version'] ?? 'VERSION'}.tgz`,
    );
    process.exit(1);
  }
  const { build } = await import('vite');
  await build({ root: ROOT, logLevel: 'warn' });
  execFileSync(process.execPath, ['tools/package/bundle-package.mjs', 'dist-node'], {
    cwd: ROOT,
    stdio: 'inherit',
  });
}
