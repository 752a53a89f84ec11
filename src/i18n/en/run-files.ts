/** English messages for saving and opening several runs at once. */

import { defineNamespace } from '#i18n/registry/namespaces.ts';

const runs = (count: number): string => (count === 1 ? '1 run' : `${count} runs`);

export const englishRunFiles = defineNamespace('run-files', {
  save: 'Save named runs',
  saveAnyway: 'Save anyway',
  cancel: 'Cancel',
  open: 'Open files…',
  working: 'Preparing the file…',
  restoring: 'Adding the runs…',
  progress: (done: number, total: number): string => `${done} of ${total}`,
  saved: (count: number, skipped: number, plans: number): string => {
    const planned = plans === 1 ? '1 lecture plan' : `${plans} lecture plans`;
    if (plans > 0) return `Saved ${count > 0 ? `${runs(count)} and ` : ''}${planned} in one file.`;
    if (count > 0) return `Saved ${runs(count)} in one file.`;
    return skipped > 0 ? 'No run was saved.' : 'No run has a name yet. Name a run to include it.';
  },
  failed: 'Your runs could not be read, so no file was saved.',
  skipped: {
    unreadable: (name: string): string => `“${name}” was left out because it could not be read.`,
    'from-disks': (name: string): string =>
      `“${name}” was left out because it started from an earlier run’s disks.`,
    'too-large': (name: string): string =>
      `“${name}” was left out because the file would be too large. Open the run and save it from Share.`,
  },
  sensitive: {
    credentials: (name: string): string =>
      `“${name}” contains credentials (passwords, tokens or private keys).`,
    'real-data': (name: string): string =>
      `“${name}” contains keys and values from a real cluster.`,
  },
  notEncrypted: 'The file is not encrypted. Anyone who receives it can read this data.',
  added: (added: number, known: number, failed: number, versions: number): string =>
    [
      ...(added + versions === 0 ? ['No runs were added.'] : []),
      ...(added === 0 ? [] : [`Added ${runs(added)}.`]),
      ...(versions === 0 ? [] : [`Added another version of ${runs(versions)}.`]),
      ...(known === 0 ? [] : [`${runs(known)} ${known === 1 ? 'was' : 'were'} already here.`]),
      ...(failed === 0 ? [] : [`${failed} could not be added.`]),
    ].join(' '),
  notAdded: (name: string, reason: string): string => `${name} was not added: ${reason}`,
  plans: {
    unnamed: (date: string): string => `Unnamed plan (${date})`,
    added: (plan: string): string => `Added the lecture plan “${plan}” to the teachers’ page.`,
    known: (plan: string): string => `The lecture plan “${plan}” was already here.`,
    updated: (plan: string): string => `The lecture plan “${plan}” now has the file’s later edits.`,
    earlier: (plan: string): string =>
      `The lecture plan “${plan}” is unchanged, because the file has an old copy of it.`,
    forked: (plan: string, copy: string): string =>
      `The lecture plan “${plan}” was edited on both computers. Both versions are on the teachers’ page, and “${copy}” has the earlier date.`,
    unsaved: (plan: string): string =>
      `The lecture plan “${plan}” is only in this tab, because the browser’s storage is full or blocked.`,
  },
  reasons: {
    'not-a-run': 'it is not a saved run. To open another kind of file, choose only that file.',
    'real-data': 'it has keys from a real cluster and no name. Open it alone, and then name it.',
    'not-stored': 'the browser’s storage is full or blocked.',
  },
});
