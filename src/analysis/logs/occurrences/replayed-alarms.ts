/** Recognizes the alarm lines that etcd repeats before 3.5, when it replays its WAL at a start. */

/** A line of one member's log. `ready` means that it has published itself. */
export type AlarmStep =
  | { readonly type: 'start'; readonly version: string | undefined }
  | { readonly type: 'ready' }
  | { readonly type: 'alarm'; readonly alarm: string | undefined; readonly state: string };

const replaysAlarms = (version = ''): boolean => /^v?3\.[0-4]\./.test(version);

/**
 * Returns the replayed lines of one member. A replay leaves each alarm as it was before the start,
 * so any change after that is one that the member had missed.
 */
export function replayedAlarms<T>(
  lines: readonly T[],
  stepOf: (line: T) => AlarmStep | undefined,
): T[] {
  const replayed: T[] = [];
  const states = new Map<string | undefined, string>();
  let beforeStart = new Map<string | undefined, string>();
  let pending: { readonly line: T; readonly alarm: string | undefined }[] = [];
  let version: string | undefined;
  for (const line of lines) {
    const step = stepOf(line);
    if (step === undefined) continue;
    if (step.type !== 'alarm') {
      if (step.type === 'start') version = step.version ?? version;
      beforeStart = new Map(step.type === 'start' && replaysAlarms(version) ? states : []);
      pending = [];
      continue;
    }
    states.set(step.alarm, step.state);
    if (!beforeStart.has(step.alarm)) continue;
    pending.push({ line, alarm: step.alarm });
    if (beforeStart.get(step.alarm) !== step.state) continue;
    replayed.push(...pending.flatMap((one) => (one.alarm === step.alarm ? [one.line] : [])));
    pending = pending.filter((one) => one.alarm !== step.alarm);
  }
  return replayed;
}
