/**
 * Identifies interventions: faults and maintenance, as opposed to ordinary client requests.
 * Commands that heal, start or read do not count, since omitting them would only stall the run
 * sooner.
 */

import { FAULTS } from '#sim/faults/registry.ts';
import type { RunOptions } from '#sim/run/options.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';

type Command = TimedCommand['command'];
/** etcdctl commands that change the cluster or its history rather than individual keys. */
const MAINTENANCE: ReadonlySet<string> = new Set([
  'compaction',
  'compact',
  'defrag',
  'move-leader',
  'member',
  'downgrade',
]);
/** etcdctl commands whose arguments may contain the words above with a different meaning. */
const ORDINARY: ReadonlySet<string> = new Set(
  'get put del txn watch lease lock elect endpoint alarm snapshot auth user role check make-mirror version help'.split(
    ' ',
  ),
);

export function isIntervention(command: Command, options: RunOptions): boolean {
  if (command.type === 'start') return isMaintenance(command.argv);
  const fault = FAULTS.find(({ type }) => type === command.type);
  return fault !== undefined && (fault.disrupts?.(command, options) ?? true);
}

function isMaintenance([program, ...words]: readonly string[]): boolean {
  if (program !== 'etcdctl') return false;
  const name = words.find((word) => MAINTENANCE.has(word) || ORDINARY.has(word));
  return (
    name !== undefined && MAINTENANCE.has(name) && !(name === 'member' && words.includes('list'))
  );
}
