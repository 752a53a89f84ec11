/** Decides whether a reason names a fault from the menus. */

import type { Obstacle } from '#protocol/request-record.ts';

/** The first match applies. A fault that is not listed must not make a request fail. */
const REASONS: readonly (readonly [line: RegExp, types: readonly Obstacle['type'][]])[] = [
  [/^play kill \S+ etcd/, ['down', 'majority-down']],
  [/^play (kill|crash|wipe) /, ['down']],
  [/^play freeze /, ['frozen']],
  [/^play (isolate|partition) /, ['cut-off', 'leader-unreachable']],
  [/^play disk \S+ --latency/, ['slow-disk']],
  [/^play disk /, ['down']],
  [/--cut$/, ['cut-link']],
  [/--loss \S+ --latency/, ['lossy-link', 'slow-link']],
  [/--loss/, ['lossy-link']],
  [/^play link .*--(latency|bandwidth)/, ['slow-link']],
  [/^play clock \S+ --rate/, ['clock-rate']],
  [/^play (timeout|timers) /, ['leader-changed', 'no-leader']],
];

/** Reasons that name the request's member, wherever the fault is. */
const BYSTANDER_REASONS: ReadonlySet<Obstacle['type']> = new Set([
  'majority-down',
  'leader-changed',
  'no-leader',
]);

/** Returns whether a click only undoes the previous one, which leaves no fault to name. */
export const isUndo = (line: string): boolean => /^play (restart|thaw) /.test(line);

export function namesFault(reason: Obstacle | undefined, line: string): boolean {
  const types = REASONS.find(([pattern]) => pattern.test(line))?.[1];
  if (reason === undefined || types?.includes(reason.type) !== true) return false;
  // The first side of a partition is the minority.
  const targets: readonly string[] = line.split(' / ')[0]?.match(/etcd-\d/g) ?? [];
  const isTarget = (name: string): boolean => targets.length === 0 || targets.includes(name);
  if ('from' in reason) return isTarget(reason.from) && isTarget(reason.to);
  if ('leader' in reason) return isTarget(reason.member) !== isTarget(reason.leader);
  if (reason.type === 'error' || BYSTANDER_REASONS.has(reason.type)) return true;
  const isVague = reason.type === 'down' && ['stopped', 'crashed'].includes(reason.cause);
  return isTarget(reason.member) && !(isVague && line.startsWith('play disk'));
}
