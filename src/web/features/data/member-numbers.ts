/** The default names and peer URLs of simulated members. */

import type { ClusterRow } from '#protocol/data/data.ts';

const FIRST_PEER_PORT = 2380;
const PORTS_APART = 100;

/** Derives a member's number from its name or peer port, or returns 0 if neither has one. */
export function numberOf(row: ClusterRow): number {
  const named = Number(/^etcd-(\d+)$/.exec(row.name)?.[1] ?? 0);
  if (named > 0) return named;
  const port = Number(/:(\d+)\/?$/.exec(row.peerUrls[0] ?? '')?.[1] ?? 0);
  return port >= FIRST_PEER_PORT ? Math.floor((port - FIRST_PEER_PORT) / PORTS_APART) + 1 : 0;
}

export const nameOf = (row: ClusterRow): string =>
  row.name === '' ? `etcd-${numberOf(row)}` : row.name;
export const peerUrlOf = (number: number): string =>
  `http://127.0.0.1:${FIRST_PEER_PORT + (number - 1) * PORTS_APART}`;
