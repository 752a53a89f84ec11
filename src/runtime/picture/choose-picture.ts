/**
 * Chooses the picture for a run that has none. It reads only the commands, which are known before
 * they play, so the picture is ready when an animation starts and stays until it ends.
 */

import type { ObjectChoice } from '#protocol/data/objects.ts';
import { CLUSTER_PICTURE, type LessonPicture } from '#protocol/lesson-picture.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import { commandLineOf, type EtcdctlCommand } from '#terminal/command-line.ts';

/** More objects do not fit below the cluster. */
export const OBJECTS_MAX = 2;

const OBJECT_OF: ReadonlyMap<string, ObjectChoice['type']> = new Map([
  ['lease grant', 'leases'],
  ['watch', 'watches'],
  ['lock', 'locks'],
  ['elect', 'locks'],
]);

const etcdctlOf = (command: SimCommand): EtcdctlCommand | undefined =>
  command.type === 'start' ? commandLineOf(command.argv)?.etcdctl : undefined;

/** Returns the latest kinds of objects, without those whose client was stopped before `from`. */
function objectsOf(commands: readonly TimedCommand[], from: number): readonly ObjectChoice[] {
  const started = new Map<string, ObjectChoice['type']>();
  for (const { at, command } of commands) {
    const type = OBJECT_OF.get(etcdctlOf(command)?.subcommand ?? '');
    if (command.type === 'start' && type !== undefined) started.set(command.process, type);
    // The lock of a killed client stays until its lease expires.
    if (command.type === 'signal' && command.signal !== 'KILL' && at <= from)
      started.delete(command.process);
  }
  const latest = [...new Set([...started.values()].toReversed())].slice(0, OBJECTS_MAX);
  return latest.toSorted().map((type) => ({ type, argument: '' }));
}

/** Updates the faults that can keep a write from some members. */
function noteFault(faults: Set<string>, command: SimCommand): void {
  if (command.type === 'partition' || command.type === 'isolate' || command.type === 'link')
    faults.add('network');
  else if (command.type === 'heal') faults.delete('network');
  else if (command.type === 'kill' || command.type === 'crash' || command.type === 'freeze')
    for (const node of command.nodes) faults.add(node);
  else if (command.type === 'restart' || command.type === 'thaw')
    for (const node of command.nodes) faults.delete(node);
  else if (command.type === 'start-member') faults.delete(command.node);
}

const isInRange = (key: string, { args: [start = '', end], flags }: EtcdctlCommand): boolean => {
  if (flags['prefix'] === true) return key.startsWith(start);
  return end === undefined ? key === start : start <= key && key < end;
};

/**
 * Returns the latest key that a client reads while members can disagree about it. That takes a
 * write during a fault, and a read that is serializable or comes before the fault ends.
 */
function disputedKey(commands: readonly TimedCommand[]): string | undefined {
  const [faults, unsettled] = [new Set<string>(), new Set<string>()];
  let disputed: string | undefined;
  for (const { command } of commands) {
    noteFault(faults, command);
    const request = etcdctlOf(command);
    if (request === undefined) continue;
    const { subcommand, args, flags } = request;
    const [key] = args;
    if ((subcommand === 'put' || subcommand === 'del') && key !== undefined && faults.size > 0)
      unsettled.add(key);
    if (subcommand === 'get' && (faults.size > 0 || flags['consistency'] === 's'))
      disputed = [...unsettled].find((each) => isInRange(each, request)) ?? disputed;
  }
  return disputed;
}

/**
 * @param commands the commands up to the end of the part of the run that is shown
 * @param from the start of that part, in virtual µs
 */
export function choosePicture(commands: readonly TimedCommand[], from: number): LessonPicture {
  const [objects, valueKey] = [objectsOf(commands, from), disputedKey(commands)];
  if (objects.length > 0) return { ...CLUSTER_PICTURE, valueKey, objects };
  return { ...CLUSTER_PICTURE, valueKey, panel: valueKey === undefined ? 'log' : undefined };
}

/** Returns the keys that clients have written or read, starting with the latest. */
export function usedKeys(commands: readonly TimedCommand[]): readonly string[] {
  const keys = commands.flatMap(({ command }) => {
    const { subcommand, args = [], flags } = etcdctlOf(command) ?? {};
    const isSingle = subcommand === 'put' || (subcommand === 'get' && flags?.['prefix'] !== true);
    return isSingle ? args.slice(0, 1) : [];
  });
  return [...new Set(keys.toReversed())];
}
