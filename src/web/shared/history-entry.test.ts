// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { currentAddress, currentEntry, pushEntry, updateEntry } from '#web/shared/history-entry.ts';

/** The error that the browser throws for an entry, if any. */
let refusalOf: (entry: unknown) => string | undefined;
let writes: string[];

vi.useFakeTimers();

beforeEach(() => {
  history.replaceState({}, '', '/');
  refusalOf = () => undefined;
  writes = [];
  for (const method of ['pushState', 'replaceState'] as const) {
    const original = history[method].bind(history);
    vi.spyOn(history, method).mockImplementation((entry, unused, address) => {
      const refusal = refusalOf(entry);
      if (refusal !== undefined) throw new DOMException('refused', refusal);
      original(entry, unused, address);
      writes.push(`${method} ${location.search}`);
    });
  }
});

afterEach(() => {
  refusalOf = () => undefined;
  vi.advanceTimersByTime(60_000);
  vi.restoreAllMocks();
});

it('leaves room for navigation during a stream of updates, and stores the last one', () => {
  for (let count = 1; count <= 300; count++) {
    updateEntry({ count });
    expect(currentEntry()).toEqual({ count });
    vi.advanceTimersByTime(33);
  }
  expect(writes.length).toBeLessThan(70);
  vi.advanceTimersByTime(1000);
  expect(history.state).toEqual({ count: 300 });
  pushEntry({}, '?page=course');
  expect(location.search).toBe('?page=course');
});

it('repeats refused writes in order, and reads as if they had been made', () => {
  refusalOf = () => 'SecurityError';
  updateEntry({ scrollY: 5 });
  pushEntry({ owner: 1 }, '?page=course');
  pushEntry({ owner: 1 }, '?page=docs');
  updateEntry({ scrollY: 9 });
  vi.advanceTimersByTime(5000);
  expect([location.search, currentAddress().search]).toEqual(['', '?page=docs']);
  expect(currentEntry()).toEqual({ owner: 1, scrollY: 9 });
  refusalOf = () => undefined;
  vi.advanceTimersByTime(1000);
  expect(writes).toEqual(['replaceState ', 'pushState ?page=course', 'pushState ?page=docs']);
  expect(history.state).toEqual({ owner: 1, scrollY: 9 });
});

it('does not write to the entry that Back has led to', () => {
  refusalOf = () => 'SecurityError';
  pushEntry({ owner: 1 }, '?page=course');
  window.dispatchEvent(new Event('popstate'));
  expect(currentEntry()).toEqual({});
  refusalOf = () => undefined;
  vi.advanceTimersByTime(1000);
  expect(writes).toEqual([]);
});

it('makes a waiting write before a reload', () => {
  for (let count = 1; count <= 100; count++) updateEntry({ count });
  expect(history.state).not.toEqual({ count: 100 });
  window.dispatchEvent(new Event('beforeunload'));
  expect(history.state).toEqual({ count: 100 });
});

it('changes the address and the small fields of an entry that is too large', () => {
  refusalOf = (entry) => (JSON.stringify(entry).length > 100 ? 'QuotaExceededError' : undefined);
  updateEntry({ address: 'before' });
  pushEntry({ owner: 1, address: 'x'.repeat(100) }, '?page=course');
  expect(location.search).toBe('?page=course');
  expect(currentEntry()).toEqual({ owner: 1, address: 'before' });
});
