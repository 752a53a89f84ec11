/** English messages for the Runs dialog. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

export const englishRuns = defineNamespace('runs', {
  retention: (count: number, size: string): string =>
    `This browser saves every run that you change. It keeps all named runs and the ${count} newest others. If the total exceeds ${size}, it deletes the oldest unnamed runs.`,
  loading: 'Loading your runs…',
  origins: {
    new: 'New cluster',
    link: 'Shared link',
    file: 'File',
    example: 'Example',
    lesson: 'Lesson',
    copy: 'Copy of real data',
  },
  titled: (origin: string, title: string): string => `${origin}: ${title}`,
  members: (count: number): string => (count === 1 ? '1 member' : `${count} members`),
  unreadable: 'could not be read',
  changed: (time: string): string => `changed ${time}`,
  openIn: { 'this-tab': 'open in this tab', 'other-tab': 'open in another tab' },
  otherTab: 'To open or delete it here, close the other tab.',
  notStored: 'This run is not saved. Name it to save it.',
  realData:
    'This run has keys from a real cluster or a snapshot. It is not kept unless you name it.',
  name: 'Name',
  open: 'Open',
  delete: 'Delete',
  confirm: 'Delete this run with its branches and bookmarks? You cannot undo this.',
  replaced: 'A new cluster will take its place.',
  cancel: 'Cancel',
  deleteRun: 'Delete run',
  renamed: (name: string): string => (name === '' ? 'Removed the name.' : `Renamed to ${name}.`),
  deleted: (title: string): string => `Deleted ${title}.`,
  failed: {
    list: 'Your runs could not be listed. Check that the browser allows this site to store data.',
    rename: 'The name could not be saved. The browser’s storage may be full or blocked.',
    delete: 'The run could not be deleted. It may be open in another tab.',
  },
  retry: 'Try again',
});
