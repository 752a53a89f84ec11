/** English messages for the named scenarios. */

import type { ScenarioId } from '#protocol/scenario.ts';

/** A scenario's name and one-sentence description. */
export interface ScenarioMessages {
  readonly name: string;
  readonly shows: string;
}

const SCENARIOS: Readonly<Record<ScenarioId, ScenarioMessages>> = {
  'leader-killed': {
    name: 'Leader failure',
    shows:
      'The leader of a three-member cluster fails. A follower times out, requests votes and becomes leader in the next term.',
  },
  'decided-early': {
    name: 'An election decided early',
    shows:
      'The next leader is determined seconds before the old one fails. Replays with different random seeds show when, in a chart above the timeline.',
  },
  'two-leaders': {
    name: 'Two leaders',
    shows:
      'The network is partitioned 2 | 3. The old leader remains on the minority side while the majority elects a new one.',
  },
  'log-truncated': {
    name: 'Log truncation',
    shows:
      'An entry never reaches a quorum. When the partition heals, the new leader’s entries overwrite it.',
  },
  'snapshot-installed': {
    name: 'Catching up by snapshot',
    shows:
      'A member is down for so long that the entries it needs are compacted, so the leader sends it a snapshot.',
  },
  'quorum-lost': {
    name: 'No quorum',
    shows: 'Two of three members fail. The last one cannot win an election, and a put times out.',
  },
  'stale-read': {
    name: 'Stale read',
    shows:
      'On the minority side of a partition, a serializable read (--consistency=s) returns stale data, and a linearizable read gets no response.',
  },
  'lease-survives': {
    name: 'A lease outlives its leader',
    shows:
      'The leader fails while tracking a lease. The new leader resets the TTL, so the key may expire late but never early.',
  },
  'watch-goes-on': {
    name: 'A watch survives failover',
    shows:
      'A client watches a key on a follower. The leader fails, and the watch still receives the next change.',
  },
  'rule-broken': {
    name: 'A safety violation',
    shows:
      'Members forget their votes, so two leaders are elected in one term. The safety checks report the violation.',
  },
  'two-candidates': {
    name: 'Cast the deciding vote',
    shows:
      'Two members are candidates, and you control the third. Vote once to elect a leader, or vote twice to elect two.',
  },
  'two-pasts': {
    name: 'Divergent logs',
    shows:
      'Logs can diverge without violating Raft. Sketch another state and check whether it is reachable.',
  },
};

export const englishScenarios = {
  title: 'Scenarios',
  about:
    'Each scenario demonstrates one concept in two steps: a setup and an explanation. It opens just before the key event.',
  open: 'Open',
  copyLink: 'Copy link',
  qr: 'QR code',
  qrLabel: (name: string): string => `QR code for “${name}”`,
  more: 'Scenarios: short guided demos',
  of: SCENARIOS,
};
