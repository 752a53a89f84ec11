/**
 * Keeps the lesson files that the user has opened, for a reload and for Back. A history entry has
 * only a file's ID, because the page cannot delete the contents of other entries.
 */

import { crc32c } from '#base/crc32c.ts';
import { fieldsOf } from '#base/serializable.ts';
import type { LessonFile } from '#web/store/state.ts';
import { currentEntry } from '#web/shared/history-entry.ts';

const STORAGE_KEY = 'etcd-playground.lesson-files';
const FILES_MAX = 10;

/** A step of a lesson file. It stands in for the `lesson` and `beat` of an address. */
export interface FilePosition {
  readonly id: number;
  readonly stepIndex: number;
}

export const lessonFileId = ({ text }: LessonFile): number =>
  crc32c(new TextEncoder().encode(text));

/** Returns the position that the current history entry selects. */
export function addressedFile(): FilePosition | undefined {
  const { id, stepIndex } = fieldsOf(currentEntry()['lessonFile']);
  return typeof id === 'number' && typeof stepIndex === 'number' ? { id, stepIndex } : undefined;
}

function storedFiles(): readonly LessonFile[] {
  try {
    const stored: unknown = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? '[]');
    return (Array.isArray(stored) ? stored : [])
      .map(fieldsOf)
      .flatMap(({ name, text }) =>
        typeof name === 'string' && typeof text === 'string' ? [{ name, text }] : [],
      );
  } catch {
    return [];
  }
}

/** Returns the file that the current history entry selects, if it is still stored. */
export function loadAddressedFile(): LessonFile | undefined {
  const position = addressedFile();
  return position && storedFiles().find((file) => lessonFileId(file) === position.id);
}

export function storeLessonFile(file: LessonFile): void {
  const files = [file, ...storedFiles().filter(({ text }) => text !== file.text)];
  for (let count = Math.min(files.length, FILES_MAX); count > 0; count--) {
    try {
      return sessionStorage.setItem(STORAGE_KEY, JSON.stringify(files.slice(0, count)));
    } catch {
      // Older files make room. If that is not enough, a reload reports the missing file.
    }
  }
}

/** Never rejects: a browser that blocks the storage has stored nothing in it. */
export async function deleteLessonFiles(): Promise<void> {
  try {
    sessionStorage.removeItem(STORAGE_KEY);
  } catch {
    // There is nothing to delete.
  }
}
