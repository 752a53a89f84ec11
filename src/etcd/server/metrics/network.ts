/** Metrics of the connections to peers. */

import type { NodeId } from '#base/brand.ts';
import { compareIds, formatId } from '#etcd/server/contract/ids.ts';
import { flag, samplesOf, type Metric } from '#etcd/server/metrics/format.ts';
import {
  NO_OBSERVATIONS,
  TRIP_BUCKETS_MICROS,
  type Histogram,
} from '#etcd/server/state/metrics.ts';
import { coreOf, type ServerState } from '#etcd/server/state/server-state.ts';

/** Returns peer round-trip times, as measured by the member's probes. */
const roundTrips = (server: ServerState, peers: readonly NodeId[]): Metric => ({
  name: 'etcd_network_peer_round_trip_time_seconds',
  type: 'histogram',
  help: 'How long it takes to a peer and back.',
  samples: [
    ...new Map<NodeId, Histogram>([
      ...peers.map((id) => [id, NO_OBSERVATIONS] as const),
      ...server.metrics.roundTrips,
    ]),
  ]
    .sort(([a], [b]) => compareIds(a, b))
    .flatMap(([id, trips]) => samplesOf(trips, TRIP_BUCKETS_MICROS, `To="${formatId(id)}"`)),
});

const perPeer = (
  name: string,
  label: string,
  help: string,
  bytes: ReadonlyMap<bigint, number>,
): Metric => ({
  name,
  type: 'counter',
  help,
  samples: [...bytes]
    .map(([id, value]) => ({ labels: `{${label}="${formatId(id)}"}`, value }))
    .sort((a, b) => (a.labels < b.labels ? -1 : 1)),
});

/**
 * Reports whether a peer is connected. Conditions read metrics without a request, and so without a
 * fresh report from the simulator. This therefore also needs recent messages from the peer, or on a
 * follower from the leader.
 */
function isActive(server: ServerState, id: NodeId): boolean {
  const { lead } = coreOf(server);
  const { peers, out } = server;
  if (peers.isActive(id, out.now)) return true;
  return lead !== server.self && !peers.apart.includes(id) && peers.isActive(lead, out.now);
}

/**
 * Deviation: simulated followers exchange no messages, so they do not count disconnects from each
 * other.
 */
export function networkMetrics(server: ServerState): readonly Metric[] {
  const { metrics } = server;
  const pair = `Local="${formatId(server.self)}",Remote`;
  const peers = server.machine.cluster
    .list()
    .filter(({ id, name }) => id !== server.self && name !== '');
  const active = new Map(peers.map(({ id }) => [id, flag(isActive(server, id))]));
  return [
    {
      ...perPeer('etcd_network_active_peers', pair, '1 while a peer is connected.', active),
      type: 'gauge',
    },
    perPeer(
      'etcd_network_disconnected_peers_total',
      pair,
      'How often a peer was lost.',
      metrics.disconnects,
    ),
    perPeer(
      'etcd_network_peer_sent_failures_total',
      'To',
      'Messages that did not reach a peer.',
      metrics.sendFailures,
    ),
    roundTrips(server, [...active.keys()]),
    perPeer(
      'etcd_network_peer_received_bytes_total',
      'From',
      'Bytes from a peer.',
      metrics.receivedFrom,
    ),
    perPeer('etcd_network_peer_sent_bytes_total', 'To', 'Bytes to a peer.', metrics.sentTo),
  ];
}
