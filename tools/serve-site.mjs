/**
 * Serves the built site under a subpath like a static host: no server logic, no isolation headers,
 * and 404 for missing files.
 *
 * Usage: `node tools/serve-site.mjs [--port 4173] [--base /etcd-playground/] [--dir dist]`
 */
import { createReadStream, existsSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join, normalize, resolve as resolvePath, sep } from 'node:path';
import { ROOT } from './setup.mjs';

const MEDIA_TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.wasm': 'application/wasm',
};

/**
 * Returns a request listener that serves a folder's files.
 * @param {{ dir: string, base: string, cachesAll?: boolean }} options `base` is the URL prefix,
 * with leading and trailing slashes. `cachesAll` lets browsers cache pages too, like GitHub Pages.
 * @returns {import('node:http').RequestListener}
 */
export function filesOf({ dir, base, cachesAll = false }) {
  return (request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://site');
    const file = fileFor(dir, base, decodeURIComponent(pathname));
    if (file === undefined) {
      response.writeHead(404, { 'content-type': 'text/plain' }).end('404 not found\n');
      return;
    }
    response.writeHead(200, {
      'content-type': MEDIA_TYPES[extname(file)] ?? 'application/octet-stream',
      'content-length': statSync(file).size,
      // Cache content-hashed files for as long as GitHub Pages does.
      'cache-control':
        cachesAll || pathname.startsWith(`${base}assets/`) ? 'max-age=600' : 'no-cache',
    });
    if (request.method === 'HEAD') response.end();
    else createReadStream(file).pipe(response);
  };
}

/**
 * Serves a folder on 127.0.0.1 and resolves once the server is listening.
 * @param {{ dir: string, base: string, port: number, cachesAll?: boolean }} options as for
 * {@link filesOf}. Port 0 picks a free port.
 * @returns {Promise<import('node:http').Server>}
 */
export function serveSite({ port, ...site }) {
  const server = createServer(filesOf(site));
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}

function fileFor(dir, base, pathname) {
  if (!pathname.startsWith(base)) return undefined;
  const relative = normalize(pathname.slice(base.length));
  if (relative.startsWith('..') || relative.startsWith(sep)) return undefined;
  const path = join(dir, relative === '.' || relative === '' ? 'index.html' : relative);
  return existsSync(path) && statSync(path).isFile() ? path : undefined;
}

function option(name, fallback) {
  const at = process.argv.indexOf(name);
  return at === -1 ? fallback : (process.argv[at + 1] ?? fallback);
}

if (
  process.argv[1] !== undefined &&
  import.meta.url.endsWith('/tools/serve-site.mjs') &&
  process.argv[1].endsWith('serve-site.mjs')
) {
  const dir = resolvePath(ROOT, option('--dir', 'dist'));
  const base = option('--base', '/etcd-playground/');
  if (!existsSync(join(dir, 'index.html'))) {
    console.error(`${dir} has no built site; run npm run build first`);
    process.exit(1);
  }
  const server = await serveSite({ dir, base, port: Number(option('--port', '4173')) });
  console.log(`http://127.0.0.1:${server.address().port}${base}`);
}
