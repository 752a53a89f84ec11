/** English hints. */

import { englishList } from '#web/i18n/en/cluster/facts.ts';
import type { HintId, HintMessages } from '#web/i18n/hint-id.ts';

/** Text and button label for each hint. */
export const englishHints: Readonly<Record<HintId, HintMessages>> = {
  'wait-election': {
    text: () =>
      'Each member waits a random time for a leader. The first to run out of patience asks the others for their votes.',
    action: undefined,
  },
  put: {
    text: (who) =>
      `${who} leads. Put a key and follow it: to the leader, to a majority, and only then “OK”.`,
    action: () => 'Put a key',
  },
  log: {
    text: () =>
      'The put is now an entry in every member’s log, at the same index. See for yourself.',
    action: () => 'Show the logs',
  },
  'kill-leader': {
    text: (who) => `What if the leader, ${who}, dies? Nothing that was acknowledged may be lost.`,
    action: (who) => `Kill ${who}`,
  },
  restart: {
    text: (who) => `${who} is down. Start it again: it reads its own disk and catches up.`,
    action: (who) => `Restart ${who}`,
  },
  crashed: {
    text: (who) => `${who} stopped by itself. The report is under “Member”.`,
    action: (who) => `Show ${who}`,
  },
  'no-quorum': {
    text: (who, others) =>
      `Too few members can reach each other, so nothing can be committed. Restarting ${others.length === 0 ? '' : others.length === 1 ? 'both ' : 'all of '}${englishList([who, ...others])} would restore a majority.`,
    action: (who) => `Restart ${who}`,
  },
  'quorum-gone': {
    text: () =>
      'A restart alone cannot bring a majority back. Repair the missing members, or restore a snapshot.',
    action: () => 'Open the terminal',
  },
  thaw: {
    text: (who) =>
      `${who} is frozen. To the others it looks dead, and it does not notice time passing.`,
    action: (who) => `Thaw ${who}`,
  },
  cut: {
    text: () => 'Cut the network in two: only a side with a majority can keep working.',
    action: () => 'Cut the network',
  },
  'write-minority': {
    text: (who) =>
      `Put a key through ${who}, on the smaller side: the request hangs, then times out.`,
    action: (who) => `Put through ${who}`,
  },
  heal: {
    text: () => 'Heal the network and watch the logs become the same again.',
    action: () => 'Heal',
  },
  pause: {
    text: () => 'Too fast to follow? The space bar stops time, for as long as you like.',
    action: () => 'Pause',
  },
  step: {
    text: () =>
      'Time is paused. Press “.” to take one step; the sentence on the stage says what happened.',
    action: () => 'One step',
  },
  run: {
    text: () => 'Keep stepping as long as you like, or let time run again with the space bar.',
    action: () => 'Run',
  },
  terminal: {
    text: () => 'Everything here can also be typed: try etcdctl and play commands in the terminal.',
    action: () => 'Open the terminal',
  },
  free: {
    text: () =>
      'You have seen the basics. See what else can happen to a cluster, one thing at a time:',
    action: () => 'Continue',
  },
};
