import { describe, expect, it } from 'vitest';
import { NO_PROGRESS, readProgress } from '#web/store/saved/course-progress.ts';
import { withStep } from '#web/store/testing/with-step.ts';
import { readPreferences } from '#web/store/saved/preferences.ts';
import { testPlayground } from '#web/store/testing/test-playground.ts';

function twoTabs() {
  const stored = new Map<string, string>();
  const storage = {
    getItem: (name: string) => stored.get(name) ?? null,
    setItem: () => undefined,
    removeItem: () => undefined,
  };
  return { storage, first: testPlayground({ stored }), second: testPlayground({ stored }) };
}

function reach(
  { store }: ReturnType<typeof testPlayground>,
  lesson: string,
  step: number,
  done = false,
): void {
  store.setState(({ course }) => ({ course: withStep(course, lesson, step, done) }));
}

describe('two tabs', () => {
  it("preserve each other's course progress", () => {
    const { storage, first, second } = twoTabs();
    reach(first, 'a', 1);
    reach(second, 'b', 5, true);
    reach(second, 'a', 5, true);
    reach(first, 'a', 2);
    expect(readProgress(storage).lessons).toEqual({
      a: { stepIndex: 2, done: true },
      b: { stepIndex: 0, done: true },
    });
  });

  it('do not restore progress that one of them deleted', () => {
    const { storage, first, second } = twoTabs();
    reach(first, 'a', 5, true);
    reach(second, 'b', 1);
    second.store.setState({ course: NO_PROGRESS });
    reach(first, 'c', 1);
    expect(Object.keys(readProgress(storage).lessons)).toEqual(['c']);
  });

  it("show each other's progress, language and theme, but keep their own panels", () => {
    const { first, second } = twoTabs();
    reach(second, 'a', 5, true);
    second.actions.prefer({ theme: 'dark', language: 'zh', terminal: true });
    const stored = new Map(first.stored);
    first.readStorage();
    const course = { lessons: { a: { done: true } } };
    expect(first.store.getState()).toMatchObject({
      course,
      theme: 'dark',
      language: 'zh',
      preferences: { terminal: false },
    });
    expect(first.stored).toEqual(stored);
  });

  it("keep each other's milestones and panel sizes", () => {
    const { storage, first, second } = twoTabs();
    first.actions.prefer({ seen: ['put'], sizes: { side: 400, log: 0, terminal: 0 } });
    second.actions.prefer({ seen: ['pause'], sizes: { side: 0, log: 100, terminal: 0 } });
    expect(readPreferences(storage).seen.toSorted()).toEqual(['pause', 'put']);
    expect(readPreferences(storage).sizes).toEqual({ side: 400, log: 100, terminal: 0 });
  });

  it('leave nothing in the storage when one of them deletes all data', () => {
    const { first, second } = twoTabs();
    reach(second, 'a', 1);
    first.actions.setTheme('dark');
    first.actions.deleteStored();
    second.readStorage();
    expect([...first.stored.keys()]).toEqual([]);
  });

  it("preserve each other's preferences", () => {
    const { storage, first, second } = twoTabs();
    second.actions.setTheme('dark');
    first.actions.setLanguage('zh');
    expect(readPreferences(storage)).toMatchObject({ theme: 'dark', language: 'zh' });
  });
});
