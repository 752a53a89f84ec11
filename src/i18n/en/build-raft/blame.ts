/** The text that connects a failure to the student's code. */

import type { Blame } from '#protocol/build-raft/trace.ts';

const notes: Readonly<Record<Blame['action'], (blame: Blame) => string>> = {
  set: ({ member, subject, value }) => `${member} set ${subject} to ${value ?? 'undefined'} here.`,
  stored: ({ member, subject }) => `${member} stored entry ${subject} here.`,
  removed: ({ member, subject }) => `${member} removed entry ${subject} here.`,
  skipped: ({ member, subject }) =>
    subject.startsWith('ctx.')
      ? `${member} did not call ${subject} here.`
      : `${member} did not change its ${subject} here.`,
  sent: ({ member, subject }) => `${member} sent the ${subject} here.`,
  called: ({ member, subject }) => `${member} called ${subject} here.`,
  invalid: ({ member }) => `The state of ${member} became invalid here.`,
  threw: ({ member }) => `The handler on ${member} failed here.`,
};

export const blame = {
  notes,
  at: (line: number, note: string): string => `Line ${line}: ${note}`,
  alsoCheck: (note: string, lines: readonly number[]): string =>
    `${note} Also check ${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}.`,
  dependsOn: 'That depended on:',
  lines: (from: number, to: number): string =>
    from === to ? `line ${from}` : `lines ${from}–${to}`,
  caution:
    'Start with the marked code. The cause can also be a missing check, an earlier value or a helper function.',
  stack: 'Call stack:',
  frame: (name: string, line: number): string => `${name || 'anonymous function'}, line ${line}`,
};
