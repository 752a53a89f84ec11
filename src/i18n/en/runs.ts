/** English messages for the Runs dialog. */

import { englishList } from '#i18n/en/cluster/list.ts';
import { formatTime } from '#i18n/measure.ts';
import { defineNamespace } from '#i18n/registry/namespaces.ts';

const unnamedRuns = (count: number): string =>
  count === 1 ? '1 unnamed run' : `${count} unnamed runs`;

const earlierVersions = (count: number): string =>
  count === 1 ? '1 earlier version' : `${count} earlier versions`;

export const englishRuns = defineNamespace('runs', {
  retention: 'This browser saves every run that you change, and keeps it until you delete it.',
  filter: 'Filter',
  matches: (count: number): string =>
    count === 1 ? '1 run matches the filter.' : `${count || 'No'} runs match the filter.`,
  showMore: (count: number): string => `Show more (${count} left)`,
  loading: 'Loading your runs…',
  origins: {
    new: 'New cluster',
    link: 'Shared link',
    file: 'File',
    example: 'Example',
    lesson: 'Lesson',
    copy: 'Copy of real data',
  },
  copyOfRun: 'Copy of a run',
  titled: (origin: string, title: string): string => `${origin}: ${title}`,
  members: (count: number): string => (count === 1 ? '1 member' : `${count} members`),
  presets: { etcd: 'etcd', paper: 'Raft paper' },
  seed: (seed: number): string => `seed ${seed}`,
  length: (micros: number): string => `${formatTime(micros)} s`,
  branches: (count: number): string => (count === 1 ? '1 branch' : `${count} branches`),
  lastAction: 'Last action:',
  unreadable: 'could not be read',
  changed: (time: string): string => `changed ${time}`,
  undated: 'last change unknown',
  openIn: { 'this-tab': 'open in this tab', 'other-tab': 'open in another tab' },
  otherTab: 'To open or delete it here, close the other tab.',
  notStored: 'This run is not saved. Name it to save it.',
  useLink:
    'An unchanged example or lesson is not saved as a run. Use its link to open it again, to share it or to add it to a lecture.',
  useFile: 'An unchanged lesson is not saved as a run. To return to it, open its file again.',
  presented: 'The lecture shows a copy of your named run, which is not saved unless you change it.',
  lessonCopy: (micros: number | undefined): string =>
    `This run is a copy of the cluster ${micros === undefined ? 'from one moment' : `from ${formatTime(micros)} s`}, without the explanations and later steps.`,
  refused: {
    'storage-full':
      'Browser storage is full, so new changes to this run are not saved. Delete another run to make room.',
    'no-storage':
      'Browser storage is blocked or not responding, so new changes to this run are not saved.',
  },
  realData:
    'This run has keys from a real cluster or a snapshot. It is not kept unless you name it.',
  name: 'Name',
  open: 'Open',
  delete: 'Delete',
  confirm: 'Delete this run with its branches and bookmarks? You cannot undo this.',
  confirmClearName:
    'This run has keys from a real cluster or a snapshot, so it is not kept without a name. Delete it with its branches and bookmarks? You cannot undo this.',
  confirmUnname: 'A plan cannot play a run that has no name. Remove the name?',
  unname: 'Remove name',
  usedBy: (plans: readonly string[]): string =>
    `This run is used by the lecture ${plans.length === 1 ? 'plan' : 'plans'} ${englishList(plans.map((plan) => `“${plan}”`))}.`,
  replaced: 'A new cluster will take its place.',
  cancel: 'Cancel',
  deleteRun: 'Delete run',
  renamed: (name: string): string => (name === '' ? 'Removed the name.' : `Renamed to ${name}.`),
  deleted: (title: string): string => `Deleted ${title}.`,
  versions: {
    count: earlierVersions,
    earlier: (current: string): string =>
      `This is an earlier version of “${current}”. Plans do not play it, and backups leave it out. If you change it, it becomes a separate edit.`,
    separate: (current: string): string =>
      `This run was edited on both computers, or from an earlier version. Plans play “${current}”, which was edited last. You can use this version instead, delete it, or rename it to keep both.`,
    use: { earlier: 'Return to this version', separate: 'Use this version instead' },
    returned: 'This is now the current version. The one that it replaced is an earlier version.',
    confirm: 'Delete this version? The run’s other versions stay. You cannot undo this.',
    delete: 'Delete version',
    deletedToo: (count: number): string =>
      `Its ${count === 1 ? 'earlier version' : earlierVersions(count)} will be deleted too.`,
  },
  unnamed: {
    delete: 'Delete unnamed runs',
    confirm: (count: number, hidden: number): string =>
      `Delete ${unnamedRuns(count)}${hidden === 0 ? '' : `, including ${hidden} that the filter hides`}? Branches and bookmarks are deleted too, and you cannot undo this. Named runs and runs that are open in a tab stay.`,
    deleteCount: (count: number): string => `Delete ${unnamedRuns(count)}`,
    deleted: (count: number): string => `Deleted ${unnamedRuns(count)}.`,
  },
  failed: {
    gone: (title: string): string =>
      `“${title}” was not renamed, because it has been deleted, perhaps in another tab.`,
    taken: (name: string): string =>
      `Another run is already called “${name}”. Choose a different name, or rename that run first.`,
    versionGone: 'That version has been deleted, perhaps in another tab.',
    return: 'The version could not be changed. The browser’s storage may be full or blocked.',
    deleteUnnamed: 'Some runs could not be deleted. The browser’s storage may be blocked.',
    list: 'Your runs could not be listed. Check that the browser allows this site to store data.',
    rename: 'The name could not be saved. The browser’s storage may be full or blocked.',
    delete: 'The run could not be deleted. It may be open in another tab.',
  },
  retry: 'Try again',
});
