/** Serves the built site and the journey page from one origin, and collects progress reports. */
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, join } from 'node:path';
import { build } from 'vite';
import { SEED_COOKIE } from '#web/shared/fixed-seed.ts';
import { filesOf } from '../../tools/serve-site.mjs';
import { ROOT } from '../../tools/setup.mjs';

/** A progress report posted by the journey page. */
export type JourneyReport =
  | { readonly type: 'step'; readonly name: string; readonly millis?: number | undefined }
  | { readonly type: 'done' }
  | { readonly type: 'failed'; readonly message: string };

export interface JourneyServer {
  /**
   * Registers a new journey and returns its URL.
   * @param onReport called with each report that the page posts
   */
  begin(onReport: (report: JourneyReport) => void): string;
  close(): void;
}

/** Under this path, the site sends nothing to other tabs, as if its tab were frozen. */
const SILENT_SITE = '/silent/';
const SILENCE = 'BroadcastChannel.prototype.postMessage = () => {};';

async function textOf(request: IncomingMessage): Promise<string> {
  const parts: Buffer[] = [];
  // With no encoding set, the chunks are Buffers.
  for await (const part of request) parts.push(part as Buffer);
  return Buffer.concat(parts).toString('utf8');
}

export async function openJourneyServer(): Promise<JourneyServer> {
  const built = join(ROOT, 'node_modules/.cache/journey');
  const page = join(ROOT, 'e2e/engines/page');
  await build({
    configFile: false,
    root: page,
    base: './',
    logLevel: 'warn',
    build: { outDir: built, emptyOutDir: true },
  });
  const site = filesOf({ dir: join(ROOT, 'dist'), base: '/etcd-playground/' });
  const silent = filesOf({ dir: join(ROOT, 'dist'), base: SILENT_SITE });
  const journey = filesOf({ dir: built, base: '/journey/' });
  const listeners = new Map<string, (report: JourneyReport) => void>();
  const seeded = new Set<string | null>();
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://stand');
    const seed = Number(searchParams.get('seed') ?? NaN);
    // The journey returns to its address, and must not get the same clusters again.
    if (Number.isInteger(seed) && !seeded.has(searchParams.get('journey'))) {
      seeded.add(searchParams.get('journey'));
      response.setHeader('set-cookie', `${SEED_COOKIE}=${seed}; path=/`);
    }
    if (request.method === 'POST' && pathname === '/journey/report') {
      void textOf(request).then((text) => {
        // Posted by our own test page.
        listeners.get(searchParams.get('journey') ?? '')?.(JSON.parse(text) as JourneyReport);
        response.writeHead(204).end();
      });
    } else if (pathname.startsWith('/journey/')) journey(request, response);
    else if (!pathname.startsWith(SILENT_SITE)) site(request, response);
    else if (pathname.startsWith(`${SILENT_SITE}assets/`) && pathname.endsWith('.js')) {
      const script = readFileSync(join(ROOT, 'dist/assets', basename(pathname)), 'utf8');
      response.writeHead(200, { 'content-type': 'text/javascript' }).end(SILENCE + script);
    } else silent(request, response);
  });
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo; // A TCP server's address is an AddressInfo.
  return {
    begin: (onReport) => {
      const id = String(listeners.size + 1);
      listeners.set(id, onReport);
      return `http://127.0.0.1:${port}/journey/?journey=${id}`;
    },
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}
