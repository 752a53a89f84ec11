/** English messages for the menu that chooses a run's picture. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishPictureMenu = defineNamespace('picture-menu', {
  forRun: 'Picture for this run',
  forBookmark: (name: string): string =>
    name === '' ? 'Picture for this bookmark' : `Picture for “${name}”`,
  forLecture: 'Picture for this step (not saved)',
  automatic: 'Automatic',
  value: (key: string): string => `Each member’s value of ${key}`,
  parts: {
    log: 'Raft log',
    keys: 'Keys and values',
    history: 'Revision history',
    disks: 'Memory and disks',
    safety: 'Raft’s safety properties',
    leases: 'Lease countdowns',
    watches: 'Watches and their events',
    locks: 'Locks and their holders',
    quota: 'Database sizes',
    backups: 'Copies of each write',
    votes: 'Votes',
    timers: 'Election timeouts',
    messages: 'Message delays',
  },
});

export type PictureMenuMessages = typeof englishPictureMenu;
