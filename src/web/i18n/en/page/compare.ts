/** English messages for branch comparison. */

import { formatTime } from '#web/i18n/measure.ts';

export const englishCompare = {
  title: 'Two branches side by side',
  compare: 'Compare with the current one',
  working: 'Replaying both from where they diverge…',
  gone: 'One of the branches no longer exists.',
  parted: (at: number): string =>
    `They diverge at ${formatTime(at)} s. The first event that differs:`,
  same: (at: number): string => `Up to ${formatTime(at)} s the two are identical, event by event.`,
  nothing: 'nothing',
  membersAt: (at: number): string => `The members at ${formatTime(at)} s`,
  alike: (names: readonly string[]): string => `No difference: ${names.join(', ')}.`,
  equal: 'The members do not differ.',
  what: 'What',
  rows: {
    alive: 'Running',
    role: 'Role',
    term: 'Term',
    commit: 'Committed',
    applied: 'Applied',
    lastIndex: 'Last entry',
    revision: 'Revision',
  },
  yes: 'yes',
  no: 'no',
  differs: 'differs',
  entries: (count: number): string =>
    count === 1 ? '1 log entry differs' : `${count} log entries differ`,
  keys: (count: number): string => (count === 1 ? '1 key differs' : `${count} keys differ`),
  none: 'not there',
  drawing: 'Both branches on one timeline; the mark is the first event that differs',
};
