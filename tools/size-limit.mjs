/**
 * Gzipped size budgets for the built site. They catch accidents, such as a large library in the
 * first download. When ordinary growth reaches one, raise it to leave about a quarter of room.
 */
import { existsSync, readFileSync } from 'node:fs';

const INDEX = new URL('../dist/index.html', import.meta.url);
// knip also loads this file, possibly before the first build.
const html = existsSync(INDEX) ? readFileSync(INDEX, 'utf8') : '';

/** size-limit takes glob patterns relative to this file. */
const budget = (name, limit, files) => ({
  name,
  limit,
  gzip: true,
  path: files.map((file) => `../dist/${file}`),
});

export default [
  budget(
    'scripts and styles in index.html',
    '300 KiB',
    html.match(/assets\/[\w.-]+\.(?:js|css)/g) ?? [],
  ),
  budget('simulator and members', '1000 KiB', [
    'assets/{simulation-thread,member-thread,calls,commands}-*.js',
  ]),
  budget('all assets', '6 MiB', ['assets/*']),
];
