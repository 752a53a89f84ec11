import { expect, it } from 'vitest';
import { skipIfMissing, type Prerequisite } from '#base/testing/skip.ts';

function notesFor(...prerequisites: readonly Prerequisite[]): readonly string[] {
  const notes: string[] = [];
  skipIfMissing({ skip: (note) => notes.push(note) }, ...prerequisites);
  return notes;
}

const present = { isMissing: false, skipReason: 'no etcd' };

it('runs a test whose prerequisites are present', () => {
  expect(notesFor(present)).toEqual([]);
});

it('skips with the reason of the first missing prerequisite', () => {
  expect(
    notesFor(
      present,
      { isMissing: true, skipReason: 'no curl' },
      { isMissing: true, skipReason: 'no openssl' },
    ),
  ).toEqual(['no curl']);
});
