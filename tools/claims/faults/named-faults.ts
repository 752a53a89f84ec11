/** Decides whether a reason names a fault from the menus. */

/** The first match applies. A fault that is not listed must not make a request fail. */
const REASONS: readonly (readonly [line: RegExp, types: readonly string[]])[] = [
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

/** Returns whether a click only undoes the previous one, which leaves no fault to name. */
export const isUndo = (line: string): boolean => /^play (restart|thaw) /.test(line);

export function namesFault(reason: { readonly type: string } | undefined, line: string): boolean {
  const types = REASONS.find(([pattern]) => pattern.test(line))?.[1];
  if (reason === undefined || types?.includes(reason.type) !== true) return false;
  const fields = new Map<string, unknown>(Object.entries(reason));
  // The first side of a partition is the minority.
  const targets: readonly unknown[] = line.split(' / ')[0]?.match(/etcd-\d/g) ?? [];
  const isTarget = (field: string): boolean =>
    targets.length === 0 || targets.includes(fields.get(field));
  switch (reason.type) {
    case 'majority-down':
    case 'leader-changed':
    case 'no-leader':
      return true;
    case 'leader-unreachable':
      return isTarget('member') !== isTarget('leader');
    case 'down':
      return (
        isTarget('member') &&
        (!line.startsWith('play disk') ||
          !/stopped|crashed|undefined/.test(String(fields.get('cause'))))
      );
    default:
      return fields.has('from') ? isTarget('from') && isTarget('to') : isTarget('member');
  }
}
