/**
 * The wording of `play help` and `play` errors in earlier releases. Scenario and lesson files may
 * expect that text, so add a row here whenever you reword one of these messages.
 */

import { PLAY_HELP } from '#terminal/play/play-help.ts';

/** Each `current` phrase must appear only in places that used to have the `legacy` phrase. */
type Rewordings = readonly (readonly [current: string, legacy: string])[];

const HELP: Rewordings = [
  ['graceful shutdown', 'it is asked to end: a leader hands its leadership over first'],
  ['crash at a failpoint', 'it dies when it next comes there'],
  [
    'fail an assertion in the process',
    'an assertion fails in it: it ends as by a defect of its own, with message and trace',
  ],
  [
    'change the etcd version',
    'with another release of its program, also where it runs: an upgrade, member by member',
  ],
  ['start an added or stopped member', 'one that was added, or does not run'],
  [
    'clear network faults, or all faults with --all',
    'mend the network; with --all disks, clocks and whatever else is in force too',
  ],
  [
    'unsynced bytes kept on power loss',
    'what the next loss of power leaves of a write that was not flushed',
  ],
  ['jumps', 'tells another time of day'],
  ['blind also retries unknown outcomes', 'blind sends again what may have taken effect'],
  [
    'override how a member handles a message',
    'what a member does with a message, in place of its own step',
  ],
  ['pause on a condition', 'stop time when it comes to hold'],
  ['run one step', 'the next instant'],
  ['list members and faults', 'one line a member, and the faults that are in force'],
];

const ERRORS: Rewordings = [
  [' is not a valid name for a ', ' is no name of a '],
  [' is listed in more than one partition', ' stands on two sides'],
  [
    'cannot be combined with --power-loss or --at',
    'lets a process end by itself: neither --power-loss nor --at goes with it',
  ],
];

const restore = (text: string, rewordings: Rewordings): string =>
  rewordings.reduce((result, [current, legacy]) => result.replaceAll(current, legacy), text);

/** Returns command output with any `play` help and errors in their legacy wording. */
export function withLegacyWording(output: string): string {
  return output
    .replaceAll(PLAY_HELP, (help) => restore(help, HELP))
    .replace(/play: .*/g, (error) => restore(error, ERRORS));
}
