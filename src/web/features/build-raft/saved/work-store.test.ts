import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseWork, WORK_KEY } from '#web/features/build-raft/saved/saved-work.ts';
import { createWorkStore } from '#web/features/build-raft/saved/work-store.ts';

const VERSION_1 = readFileSync('testdata/build-raft/saved/work-1.json', 'utf8');

function createStorage(text?: string) {
  const items = new Map(text === undefined ? [] : [[WORK_KEY, text]]);
  const storage = {
    isFull: false,
    getItem: (name: string) => items.get(name) ?? null,
    setItem: (name: string, value: string) => {
      if (storage.isFull) throw new DOMException('full', 'QuotaExceededError');
      items.set(name, value);
    },
    removeItem: (name: string) => void items.delete(name),
  };
  return { storage, openTab: () => createWorkStore(() => storage) };
}

describe('stored work', () => {
  it('opens in format version 1', () => {
    expect(WORK_KEY).toBe('etcd-playground.build-raft.1');
    expect(createStorage(VERSION_1).openTab().store.getState()).toEqual({
      code: '// 选举\nexport function onStart() {}\n',
      previousCode: '// The skeleton\n',
      step: 3,
      passed: 2,
      lastFailure: { test: 'figure-8', seed: 17 },
      isUnsaved: false,
    });
  });

  it('opens in format version 2', () => {
    const work = parseWork(readFileSync('testdata/build-raft/saved/work-2.json', 'utf8'));
    expect(work).toEqual({ code: '// mine\n', step: 'disk', passed: 7, passedDisk: true });
  });

  it('keeps the code if the other fields are damaged', () => {
    expect(parseWork('{"code":"a","step":9,"passed":"x","lastFailure":{"seed":1}}')).toEqual({
      code: 'a',
      step: 1,
      passed: 0,
    });
  });

  it.each(['{"code":', 'null', '[]', '7'])('starts empty from %s', (text) => {
    expect(parseWork(text)).toEqual({ step: 1, passed: 0 });
  });

  it('keeps the fields of a later release', () => {
    const { storage, openTab } = createStorage('{"later":true}');
    openTab().change({ code: 'a' });
    expect(storage.getItem(WORK_KEY)).toBe('{"format":2,"later":true,"code":"a"}');
  });
});

describe('storage that rejects writes', () => {
  it('keeps changes in the tab, and saves them with the next change that fits', () => {
    const { storage, openTab } = createStorage(VERSION_1);
    const tab = openTab();
    storage.isFull = true;
    tab.change({ code: 'new' });
    tab.refresh();
    expect(tab.store.getState()).toMatchObject({ code: 'new', isUnsaved: true });
    expect(storage.getItem(WORK_KEY)).toBe(VERSION_1);
    storage.isFull = false;
    tab.change({ step: 4 });
    expect(tab.store.getState().isUnsaved).toBe(false);
    expect(openTab().store.getState()).toMatchObject({ code: 'new', step: 4 });
  });

  it('works in memory if the storage is blocked', () => {
    const tab = createWorkStore(() => {
      throw new DOMException('blocked', 'SecurityError');
    });
    tab.change({ code: 'a' });
    expect(tab.store.getState()).toMatchObject({ code: 'a', isUnsaved: true });
  });
});

describe('two tabs', () => {
  it('share the code and the progress, but not the step', () => {
    const { openTab } = createStorage();
    const [first, second] = [openTab(), openTab()];
    first.change({ code: 'a', passed: 1, step: 2 });
    second.refresh();
    expect(second.store.getState()).toMatchObject({ code: 'a', passed: 1, step: 1 });
    second.change({ code: 'ab' });
    expect(second.store.getState().previousCode).toBeUndefined();
  });

  it('do not write outdated code along with another change', () => {
    const { openTab } = createStorage(VERSION_1);
    const [first, second] = [openTab(), openTab()];
    first.change({ code: 'a' });
    second.change({ step: 2 });
    expect(openTab().store.getState()).toMatchObject({ code: 'a', step: 2 });
  });

  it('keep overwritten code as the previous version if they missed it', () => {
    const { openTab } = createStorage();
    const [first, second] = [openTab(), openTab()];
    first.change({ code: 'a' });
    second.change({ code: 'b' });
    expect(openTab().store.getState()).toMatchObject({ code: 'b', previousCode: 'a' });
    first.change({ code: 'c' });
    expect(openTab().store.getState()).toMatchObject({ previousCode: 'b', olderCode: ['a'] });
  });
});
