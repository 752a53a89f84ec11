/**
 * Identifies interventions: faults and maintenance, as opposed to ordinary client requests.
 * Commands that heal, start or read do not count, since omitting them would only stall the run
 * sooner.
 */

import type { RunOptions } from '#sim/run/options.ts';
import type { TimedCommand } from '#sim/run/spec.ts';

type Command = TimedCommand['command'];
type Range = RunOptions['walLatency'];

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
  switch (command.type) {
    case 'kill':
    case 'crash':
    case 'freeze':
    case 'wipe':
    case 'partition':
    case 'isolate':
    case 'timers':
    case 'timeout':
    case 'message':
      return true;
    case 'link': {
      const {
        cut,
        latency,
        loss = 0,
        duplicate = 0,
        reorder = 0,
        bandwidth = 0,
      } = command.settings;
      return (
        cut === true ||
        isSlower(latency, options.peerLatency) ||
        loss + duplicate + reorder + bandwidth > 0
      );
    }
    case 'disk': {
      const { walLatency, backendLatency, full, failFsync, tear, corrupt } = command.settings;
      const isBroken =
        full === true || failFsync === true || typeof tear === 'number' || corrupt !== undefined;
      return (
        isBroken ||
        isSlower(walLatency, options.walLatency) ||
        isSlower(backendLatency, options.backendLatency)
      );
    }
    case 'clock':
      return (command.rate ?? 1) !== 1 || (command.jumpMicros ?? 0) !== 0;
    case 'start':
      return isMaintenance(command.argv);
    default:
      return false;
  }
}

const isSlower = (range: Range | undefined, usual: Range): boolean =>
  range !== undefined && range.maxMicros > usual.maxMicros;

function isMaintenance([program, ...words]: readonly string[]): boolean {
  if (program !== 'etcdctl') return false;
  const name = words.find((word) => MAINTENANCE.has(word) || ORDINARY.has(word));
  return (
    name !== undefined && MAINTENANCE.has(name) && !(name === 'member' && words.includes('list'))
  );
}
