/** HTTP server for the page. */

import { existsSync } from 'node:fs';
import {
  createServer,
  type IncomingMessage,
  type RequestListener,
  type Server,
  type ServerResponse,
} from 'node:http';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';

import compression from '@polka/compression';
import sirv from 'sirv';

import { COMMAND_HEADER } from '#protocol/command-header.ts';

export interface ServedSite {
  readonly port: number;
  close(): Promise<void>;
}

/** Source of the page's files: a build, or the sources with hot reload. */
export interface PageFiles {
  readonly serve: RequestListener;
  /** Returns whether it handles this WebSocket upgrade itself. */
  readonly ownsUpgrade?: (request: IncomingMessage) => boolean;
  readonly close?: () => Promise<void>;
}

export type OpenPageFiles = (server: Server) => PageFiles | Promise<PageFiles>;

/** The names of the files in `assets` contain a hash of their content. The others can change. */
const cacheControlFor = (pathname: string): string =>
  pathname.startsWith('/assets/') ? 'public, max-age=31536000, immutable' : 'no-cache';

/**
 * Serves the build output in a folder. Files are compressed on request, because compressed copies
 * would double the size of the package.
 * @throws Error if the page has not been built
 */
export function builtFiles(folder: string): PageFiles {
  if (!existsSync(join(folder, 'index.html')))
    throw new Error('the page has not been built; build it with: npm run build');
  const compress = compression({ mimes: /text|javascript|json|xml|wasm/ });
  const files = sirv(folder, {
    etag: true,
    setHeaders: (response, pathname) => {
      response.setHeader('cache-control', cacheControlFor(pathname));
      response.setHeader(COMMAND_HEADER, '1');
      response.setHeader('vary', 'Accept-Encoding');
    },
  });
  return {
    serve: (request, response) => {
      // A range counts the bytes of the uncompressed file.
      if (request.headers.range === undefined) compress(request, response);
      files(request, response, () => {
        response.writeHead(404, { 'content-type': 'text/plain' }).end('404 not found\n');
      });
    },
  };
}

const PORT_MAX = 65_535;
const TRIES = 100;

const listen = (server: Server, port: number, host: string): Promise<void> =>
  new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => {
      server.off('error', reject);
      resolve();
    });
  });

/**
 * Serves the page, using the next free port if `port` is in use.
 * @param upgrade handles protocol upgrade requests
 * @param answer handles API requests and returns whether it did
 * @throws Error if the address is not local to this machine or no port is free
 */
export async function serveSite(
  openFiles: OpenPageFiles,
  host: string,
  port: number,
  upgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => void,
  answer: (request: IncomingMessage, response: ServerResponse) => boolean = () => false,
): Promise<ServedSite> {
  const server = createServer();
  const files = await openFiles(server);
  server.on('request', (request, response) => {
    if (!answer(request, response)) files.serve(request, response);
  });
  server.on('upgrade', (request, socket, head) => {
    // Node removes its own error handler from upgraded sockets, so a reset would crash the process.
    socket.on('error', () => socket.destroy());
    if (files.ownsUpgrade?.(request) !== true) upgrade(request, socket, head);
  });
  for (let tried = port; ; tried++) {
    try {
      await listen(server, tried, host);
      break;
    } catch (error) {
      const isTaken =
        error instanceof Error &&
        'code' in error &&
        (error.code === 'EADDRINUSE' || error.code === 'EACCES');
      if (isTaken && tried < PORT_MAX && tried < port + TRIES) continue;
      await files.close?.();
      throw error;
    }
  }
  const address = server.address();
  return {
    port: typeof address === 'object' && address !== null ? address.port : port,
    close: async () => {
      await files.close?.();
      await new Promise<void>((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      });
    },
  };
}
