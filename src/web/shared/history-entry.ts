/**
 * Reads and writes the tab's history entry and address. Browsers limit how often a page may write
 * them, so a write may have to wait. The functions here read as if it had already happened.
 */

import { fieldsOf } from '#base/serializable.ts';

type Entry = Readonly<Record<string, unknown>>;

interface Write {
  readonly method: 'pushState' | 'replaceState';
  readonly entry: Entry;
  readonly href: string;
}

/** Safari refuses more than 100 writes in this time. */
const WINDOW_MILLIS = 10_000;
/** After this many, writes that keep the address are spaced out, to leave room for navigation. */
const BURST_MAX = 40;
const WAIT_MILLIS = 400;

let waiting: Write[] = [];
/** The browser's address when the waiting writes were last tried. */
let waitingAt = '';
let writtenAt: readonly number[] = [];
let timer: number | undefined;

function lastWaiting(): Write | undefined {
  // The writes were meant for an entry that the user has left.
  if (waiting.length > 0 && location.href !== waitingAt) waiting = [];
  return waiting.at(-1);
}

export const currentEntry = (): Entry => lastWaiting()?.entry ?? fieldsOf(history.state);

export const currentAddress = (): URL => new URL(lastWaiting()?.href ?? location.href);

/** Yields the entry, then with the previous value of its largest field, and then without it. */
function* everSmaller(entry: Entry): Generator<Entry> {
  yield entry;
  const sizeOf = (field: string): number => JSON.stringify([entry[field]]).length;
  const [largest = ''] = Object.keys(entry).sort((a, b) => sizeOf(b) - sizeOf(a));
  yield { ...entry, [largest]: fieldsOf(history.state)[largest] };
  yield { ...entry, [largest]: undefined };
}

/** Returns false if the write is worth trying again. */
function attempt({ method, entry, href }: Write): boolean {
  for (const candidate of everSmaller(entry)) {
    try {
      history[method](candidate, '', href);
      writtenAt = [...writtenAt.slice(1 - BURST_MAX), performance.now()];
      // Chromium ignores a write that is over its limit.
      return location.href === href;
    } catch (error) {
      if (error instanceof DOMException && error.name === 'SecurityError') return false;
      // Browsers have no common error for an entry that is too large.
    }
  }
  return true;
}

function wait(): void {
  waitingAt = location.href;
  timer ??= window.setTimeout(flushHistory, WAIT_MILLIS);
}

/** Makes the waiting writes now, as far as the browser allows. */
export function flushHistory(): void {
  clearTimeout(timer);
  timer = undefined;
  if (lastWaiting() === undefined) return;
  while (waiting[0] !== undefined && attempt(waiting[0])) waiting.shift();
  if (waiting.length > 0) wait();
}

function write(method: Write['method'], entry: Entry, address: string | undefined): void {
  const from = currentAddress().href;
  const href = address === undefined ? from : new URL(address, from).href;
  const merged = method === 'replaceState' ? waiting.pop() : undefined;
  waiting.push({ method: merged?.method ?? method, entry, href });
  waitingAt = location.href;
  const isBusy = performance.now() - (writtenAt.at(-BURST_MAX) ?? -Infinity) < WINDOW_MILLIS;
  if (isBusy && method === 'replaceState' && href === from) wait();
  else flushHistory();
}

export const pushEntry = (entry: Entry, address: string): void =>
  write('pushState', entry, address);

export const replaceEntry = (entry: Entry, address?: string): void =>
  write('replaceState', entry, address);

/** Sets some fields of the current entry, and keeps the others. */
export const updateEntry = (fields: Entry, address?: string): void =>
  replaceEntry({ ...currentEntry(), ...fields }, address);

// Components that read the address are also rendered in Node.
if (typeof window !== 'undefined') {
  // Two entries can have the same address.
  window.addEventListener('popstate', () => (waiting = []), { capture: true });
  window.addEventListener('beforeunload', flushHistory);
}
