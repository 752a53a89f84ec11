/** English messages for the named scenarios. */

import type { ScenarioId } from '#protocol/scenario.ts';

/** A scenario's name and one-sentence description. */
export interface ScenarioMessages {
  readonly name: string;
  readonly shows: string;
}

const SCENARIOS: Readonly<Record<ScenarioId, ScenarioMessages>> = {
  'leader-killed': {
    name: 'The leader dies',
    shows:
      'Three members lose their leader; one of the others runs out of patience, asks for votes and leads the next term.',
  },
  'decided-early': {
    name: 'Decided long in advance',
    shows:
      'The next leader was settled seconds before the old one died. Replays with different random choices show when, as a line above the timeline.',
  },
  'two-leaders': {
    name: 'Two leaders',
    shows:
      'The network splits 2 | 3: the old leader continues its term on the minority side, while a new one leads the majority.',
  },
  'log-truncated': {
    name: 'An entry is taken back',
    shows:
      'An entry that never reached a majority is cut off the log when the network heals, and what the new leader committed takes its place.',
  },
  'snapshot-installed': {
    name: 'A snapshot',
    shows:
      'A member was away for so long that the entries that it lacks are compacted: the leader sends it a snapshot instead.',
  },
  'quorum-lost': {
    name: 'No quorum',
    shows:
      'Two of three members die. The last one asks for votes in vain, and a put waits until its client gives up.',
  },
  'stale-read': {
    name: 'An old answer',
    shows:
      'On the minority side of a split, a read with --consistency=s answers with the old value; a linearizable one gets no answer at all.',
  },
  'lease-survives': {
    name: 'A lease outlives its leader',
    shows:
      'The leader that counts down a lease dies. The next one starts the countdown again, so the key lives longer, never shorter.',
  },
  'watch-goes-on': {
    name: 'A watch goes on',
    shows:
      'A client watches through a follower; the leader dies, and the watch still gets the next change, as if nothing had happened.',
  },
  'rule-broken': {
    name: 'A rule is broken',
    shows:
      'Members forget whom they voted for: one term gets two leaders, and the checkers report it.',
  },
  'two-candidates': {
    name: 'You have the vote',
    shows:
      'Two members want to lead, and you are the third. Vote once, and there is a leader. Vote twice, and there are two.',
  },
  'two-pasts': {
    name: 'Two logs, two stories',
    shows:
      'Logs disagree, and nothing is wrong. Draw a stranger state, and ask whether it can happen.',
  },
};

export const englishScenarios = {
  title: 'Scenarios',
  about:
    'Each shows one thing in two steps: what to watch, and what it showed. It opens just before it happens.',
  open: 'Open',
  copyLink: 'Copy the link',
  qr: 'QR code',
  qrLabel: (name: string): string => `The link to “${name}” as a QR code`,
  more: 'Scenarios: short runs, one idea each',
  of: SCENARIOS,
};
