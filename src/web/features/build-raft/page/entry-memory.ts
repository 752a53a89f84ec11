/** Ties a value to a history entry, so that Back returns to it. A reload loses the value. */

import { currentEntry, updateEntry } from '#web/shared/history-entry.ts';

interface EntryMemory<T> {
  /** Returns the value of the current entry. */
  readonly get: () => T | undefined;
  readonly set: (value: T | undefined) => void;
  /** Returns the ID of the current entry's value, which outlasts a reload. */
  readonly id: () => string | undefined;
}

/** @param field the name of the ID in the entry */
export function createEntryMemory<T>(field: string): EntryMemory<T> {
  const values = new Map<string | undefined, T>();
  let count = 0;
  const id = (): string | undefined => {
    const saved = currentEntry()[field];
    return typeof saved === 'string' ? saved : undefined;
  };
  return {
    id,
    get: () => values.get(id()),
    set: (value) => {
      values.delete(id());
      const next = value === undefined ? undefined : `${performance.timeOrigin}+${++count}`;
      if (value !== undefined) values.set(next, value);
      updateEntry({ [field]: next });
    },
  };
}
