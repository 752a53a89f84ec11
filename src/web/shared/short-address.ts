/** Remembers a short address for one moment of a run. The history entry keeps it over a reload. */

import { fieldsOf } from '#base/serializable.ts';
import { currentEntry, updateEntry } from '#web/shared/history-entry.ts';

function momentOf(address: string, time: 'head' | 'view.at'): string {
  const parts = new URLSearchParams(new URL(address).hash.slice(1));
  const moment = [parts.get('run'), parts.get(time)?.split('.')[0], parts.get('view.takes')].join();
  return moment + (parts.get('view.note') ?? '');
}

/** The query stands for the end of the run, which the page may not be showing yet. */
export function rememberShortAddress(address: string, query: string): void {
  const short = { moment: momentOf(address, 'head'), query };
  updateEntry({ short });
}

/** Returns the short form of a shared run's address, unless it has a note or has changed. */
export function shortAddressOf(address: string | undefined): string | undefined {
  const { moment, query } = fieldsOf(currentEntry()['short']);
  if (address === undefined || typeof query !== 'string') return undefined;
  return moment === momentOf(address, 'view.at') ? new URL(query, address).href : undefined;
}
