/** Recognizes the alarm lines that etcd repeats before 3.5, when it replays its WAL at a start. */

interface AlarmLine {
  readonly type: 'alarm';
  readonly alarm: string | undefined;
  readonly state: string;
  /** The member that the alarm is about. */
  readonly peer: string | undefined;
}

/** A line of one member's log. It finds a `leader`, and is `ready` once it has published itself. */
export type AlarmStep =
  | { readonly type: 'start'; readonly version: string | undefined }
  | { readonly type: 'leader' | 'ready' }
  | AlarmLine;

const replaysAlarms = (version = ''): boolean => /^v?3\.[0-4]\./.test(version);

const keyOf = ({ alarm, state, peer }: AlarmLine): string => `${alarm} ${state} ${peer}`;

/**
 * Returns the replayed lines of one member. A replay leaves each alarm as it was before the start.
 * Once the member has a leader, it may also be catching up, so only a repeated line is a replay.
 */
export function replayedAlarms<T>(
  lines: readonly T[],
  stepOf: (line: T) => AlarmStep | undefined,
): T[] {
  const replayed: T[] = [];
  const states = new Map<string | undefined, string>();
  const seen = new Set<string>();
  /** By alarm: its state before the start, and its lines since. */
  const replays = new Map<string | undefined, { readonly state: string; readonly lines: T[] }>();
  let version: string | undefined;
  let hasLeader = false;
  for (const line of lines) {
    const step = stepOf(line);
    if (step?.type === 'start') {
      [version, hasLeader] = [step.version ?? version, false];
      replays.clear();
      if (replaysAlarms(version))
        for (const [alarm, state] of states) replays.set(alarm, { state, lines: [] });
    } else if (step?.type === 'leader') hasLeader = true;
    else if (step?.type === 'ready') replays.clear();
    else if (step?.type === 'alarm') {
      if (hasLeader && !seen.has(keyOf(step))) replays.delete(step.alarm);
      const replay = replays.get(step.alarm);
      replay?.lines.push(line);
      if (replay?.state === step.state) replayed.push(...replay.lines.splice(0));
      states.set(step.alarm, step.state);
      seen.add(keyOf(step));
    }
  }
  return replayed;
}
