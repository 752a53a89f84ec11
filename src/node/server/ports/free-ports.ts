/** Finds free ports for the members of a cluster. */

import { createServer, type Server } from 'node:net';

const HOST = '127.0.0.1';
const TRIES = 50;
const STEP = 100;
/**
 * Stays below the ephemeral ports and the ones that `reservePorts` hands out, and above 10080, the
 * highest port that browsers and `fetch` refuse to connect to.
 */
const DEFAULT_RANGE = { lowest: 10_100, count: 9000 };
/** Four-digit ports, like etcd's defaults. */
export const SHORT_PORTS = { lowest: 3000, count: 6000 };

/**
 * Ports recently handed out by this process. They are excluded because a port is unbound while its
 * member is down or not yet started.
 */
let recent: readonly number[] = [];
const RECENT_MAX = 500;

/** Listens on a port. Resolves to undefined if it is in use. */
export const listen = (port: number): Promise<Server | undefined> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(undefined));
    server.listen(port, HOST, () => resolve(server));
  });

export const close = (server: Server): Promise<void> =>
  new Promise((resolve) => server.close(() => resolve()));

/** Returns the first of `members` free ports spaced 100 apart. */
export async function freeClientPort(
  members: number,
  { lowest, count } = DEFAULT_RANGE,
): Promise<number> {
  for (let i = 0; i < TRIES; i++) {
    const first = lowest + Math.floor(Math.random() * count);
    const ports = Array.from({ length: members }, (_, member) => first + member * STEP);
    if (ports.some((port) => recent.includes(port))) continue;
    recent = [...recent, ...ports].slice(-RECENT_MAX);
    const servers = await Promise.all(ports.map(listen));
    const open = servers.filter((server) => server !== undefined);
    await Promise.all(open.map(close));
    if (open.length === members) return first;
  }
  throw new Error(`could not find ${members} free ports spaced ${STEP} apart`);
}
