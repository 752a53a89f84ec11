/** Keeps a lecture's polls, and whether its notes are open, across reloads of the tab. */

import { fieldsOf } from '#base/serializable.ts';
import type { Polls } from '#web/store/polls.ts';

const POLLS_KEY = 'etcd-playground.polls';
const NOTES_KEY = 'etcd-playground.notes-open';

function read(key: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

function write(key: string, value: Readonly<Record<string, Polls>> | boolean): void {
  try {
    sessionStorage.setItem(key, JSON.stringify(value));
  } catch {
    // Without session storage, a reload keeps only the step.
  }
}

export const savePolls = (lecture: string, polls: Polls): void =>
  write(POLLS_KEY, { [lecture]: polls });

export function loadPolls(lecture: string): Polls {
  return Object.fromEntries(
    Object.entries(fieldsOf(fieldsOf(read(POLLS_KEY))[lecture])).map(([step, poll]) => {
      const { hands, revealed } = fieldsOf(poll);
      const counts: readonly unknown[] = Array.isArray(hands) ? hands : [];
      return [
        step,
        {
          hands: counts.map((count) => (typeof count === 'number' ? count : 0)),
          revealed: typeof revealed === 'string' ? revealed : undefined,
        },
      ];
    }),
  );
}

export const markNotesLeftOpen = (): void => write(NOTES_KEY, true);

/** Returns whether the previous page in this tab left its notes open, and clears that mark. */
export function claimOpenNotes(): boolean {
  const wereOpen = read(NOTES_KEY) === true;
  if (wereOpen) write(NOTES_KEY, false);
  return wereOpen;
}
