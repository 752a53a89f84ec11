/** English messages for branch comparison. */

import type { ComparedValue } from '#protocol/branch-comparison.ts';
import { formatTime } from '#i18n/measure.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishCompare = defineNamespace('compare', {
  title: 'Branch comparison',
  compare: 'Compare with current',
  working: 'Replaying both branches…',
  gone: 'One of the branches no longer exists.',
  parted: (at: number): string => `They diverge at ${formatTime(at)} s.`,
  firstAction: 'The first action that differs:',
  same: (at: number): string => `The branches are identical up to ${formatTime(at)} s.`,
  nothing: 'No further action',
  input: 'Input or a signal to a running program',
  at: (at: number): string => `at ${formatTime(at)} s`,
  current: (branch: string): string => `${branch} (current)`,
  membersAt: (at: number): string =>
    `Members at ${formatTime(at)} s, where the shorter branch ends`,
  alike: (names: readonly string[]): string => `No difference: ${names.join(', ')}.`,
  equal: 'The members do not differ.',
  what: 'Field',
  rows: {
    alive: 'Running',
    role: 'Role',
    term: 'Term',
    commit: 'Commit index',
    applied: 'Applied index',
    lastIndex: 'Last index',
    revision: 'Revision',
  },
  yes: 'yes',
  no: 'no',
  noRole: 'none',
  unreadable: (member: string, branches: readonly string[]): string =>
    `The data of ${member} cannot be read on ${branches.join(' and ')}, so its log and keys are not compared.`,
  differs: 'differs',
  entries: (count: number): string =>
    count === 1 ? '1 log entry differs' : `${count} log entries differ`,
  keys: (count: number): string => (count === 1 ? '1 key differs' : `${count} keys differ`),
  entry: (term: number, label: string): string => `term ${term}: ${label}`,
  value: ({ value, modRevision, version, lease }: ComparedValue): string =>
    `${JSON.stringify(value)} (mod revision ${modRevision}, version ${version}${lease === undefined ? '' : `, lease ${lease}`})`,
  otherContent: '(different content)',
  none: 'missing',
  drawing: 'Both branches on one timeline, with a marker at the first action that differs',
});
