/** English messages for the cluster drawing of a guided lesson. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishPicture = defineNamespace('picture', {
  title: 'Picture',
  term: (term: number): string => `term ${term}`,
  voters: (count: number): string => (count === 1 ? '1 voter' : `${count} voters`),
  absent: 'unset',
  empty: '(empty)',
  noData: 'no data',
  timeLeft: (millis: number): string => `${millis} ms left`,
  votedFor: (name: string): string => `voted for ${name}`,
  refused: (name: string): string => `refused ${name}`,
  quorum: (running: number, voters: number, needed: number): string =>
    `${running} of ${voters} running, ${needed} needed`,
  splitQuorum: (running: number, voters: number, needed: number): string =>
    `${running} of ${voters} running, but no side has the ${needed} needed`,
  disputed: 'Members disagree on the number of voters',
  message: {
    commit: (index: number): string => `commit index ${index}`,
    last: (index: number, term: number): string => `last entry ${index} (term ${term})`,
    previous: (index: number, term: number): string => `after ${index} (term ${term})`,
    stored: (index: number): string => `has entry ${index}`,
    copy: 'copy',
    update: 'update',
    rejected: 'rejected',
    response: 'response',
    voteRefused: 'vote refused',
    heartbeat: 'heartbeat',
    snapshot: 'snapshot',
    forwarded: 'forwarded',
  },
  client: {
    name: 'client',
    serializable: (value: string): string => `${value} (serializable)`,
    watching: 'watching…',
    running: 'running…',
    stopped: 'stopped',
    crashed: 'crashed',
    holdsLock: 'holds the lock',
    notFound: 'not found',
    done: 'done',
  },
  chosen: 'your answer',
  correct: 'correct answer',
  actionsFor: (name: string): string => `Actions for ${name}`,
  partition: (sides: readonly string[]): string => `Network partition: ${sides.join(' | ')}`,
  cut: (from: string, to: string): string => `The link from ${from} to ${to} is cut.`,
});

export type PictureMessages = typeof englishPicture;
