/** Assembles the output of `play help`. */

import { HELP_HEAD, HELP_START, HELP_TAIL } from '#terminal/play/play-help.ts';
import { faultsInOrder } from '#sim/faults/registry.ts';

/** Faults that are not listed here come last. */
const FAULT_HELP = faultsInOrder([
  'kill',
  'crash',
  'restart',
  'partition',
  'isolate',
  'heal',
  'link',
  'disk',
  'trim',
  'clock',
  'timeout',
  'timers',
  'client',
  'message',
  'decide',
]).flatMap(({ type, help }) => [
  ...help.map((line) => `${line}\n`),
  // `play start` is not a fault, but it belongs next to `play restart`.
  ...(type === 'restart' ? [HELP_START] : []),
]);

export const PLAY_HELP = [HELP_HEAD, ...FAULT_HELP, HELP_TAIL].join('');
