/** English hints. */

import { englishList } from '#web/i18n/en/cluster/facts.ts';
import type { HintId, HintMessages } from '#web/i18n/hint-id.ts';

/** Text and button label for each hint. */
export const englishHints: Readonly<Record<HintId, HintMessages>> = {
  'wait-election': {
    text: () =>
      'Election timeouts are random. The first member to time out becomes a candidate and requests votes.',
    action: undefined,
  },
  put: {
    text: (who) =>
      `${who} is the leader. Put a key and watch it replicate to a quorum before you get “OK”.`,
    action: () => 'Put a key',
  },
  log: {
    text: () => 'The put is now an entry at the same index in every member’s log.',
    action: () => 'Show the logs',
  },
  'kill-leader': {
    text: (who) => `What if the leader, ${who}, fails? Acknowledged writes must survive.`,
    action: (who) => `Kill ${who}`,
  },
  restart: {
    text: (who) => `${who} is down. When restarted, it recovers from disk and catches up.`,
    action: (who) => `Restart ${who}`,
  },
  crashed: {
    text: (who) => `${who} crashed. See the Member panel for details.`,
    action: (who) => `Show ${who}`,
  },
  'no-quorum': {
    text: (who, others) =>
      `Too few members can reach each other, so nothing can be committed. Restarting ${others.length === 0 ? '' : others.length === 1 ? 'both ' : 'all of '}${englishList([who, ...others])} would restore quorum.`,
    action: (who) => `Restart ${who}`,
  },
  'quorum-gone': {
    text: () =>
      'A restart alone cannot restore quorum. Repair the missing members, or restore a snapshot.',
    action: () => 'Open the terminal',
  },
  thaw: {
    text: (who) => `${who} is frozen. It appears to be down, and its timers are paused.`,
    action: (who) => `Thaw ${who}`,
  },
  cut: {
    text: () => 'Partition the network. Only the side with a quorum can keep working.',
    action: () => 'Partition network',
  },
  'write-minority': {
    text: (who) =>
      `Put a key through ${who}, on the minority side. The request hangs, then times out.`,
    action: (who) => `Put through ${who}`,
  },
  heal: {
    text: () => 'Heal the network and watch the logs converge.',
    action: () => 'Heal',
  },
  pause: {
    text: () => 'Too fast to follow? Press Space to pause the simulation.',
    action: () => 'Pause',
  },
  step: {
    text: () => 'Time is paused. Press “.” to step forward. A caption describes each event.',
    action: () => 'Step forward',
  },
  run: {
    text: () => 'Keep stepping, or press Space to resume.',
    action: () => 'Run',
  },
  terminal: {
    text: () => 'Every action is also a command. Try etcdctl and play in the terminal.',
    action: () => 'Open the terminal',
  },
  free: {
    text: () => 'That covers the basics. Next, explore other ways a cluster can fail:',
    action: () => 'Continue',
  },
};
