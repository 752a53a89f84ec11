import { describe, expect, it } from 'vitest';
import { NO_PROGRESS, readProgress, withBeat } from '#store/saved/course-progress.ts';
import { readPreferences } from '#store/saved/preferences.ts';
import { testPlayground } from '#store/test-playground.ts';

function twoTabs() {
  const stored = new Map<string, string>();
  const storage = { getItem: (name: string) => stored.get(name) ?? null, setItem: () => undefined, removeItem: () => undefined };
  return { storage, first: testPlayground({ stored }), second: testPlayground({ stored }) };
}

function reach({ store }: ReturnType<typeof testPlayground>, lesson: string, step: number, done = false): void {
  store.setState(({ course }) => ({ course: withBeat(course, lesson, step, done) }));
}

describe('two tabs', () => {
  it("keep each other's course progress", () => {
    const { storage, first, second } = twoTabs();
    reach(first, 'a', 1);
    reach(second, 'b', 5, true);
    reach(second, 'a', 5, true);
    reach(first, 'a', 2);
    expect(readProgress(storage).lessons).toEqual({ a: { beat: 2, done: true }, b: { beat: 0, done: true } });
  });

  it('do not bring back progress that one of them deleted', () => {
    const { storage, first, second } = twoTabs();
    reach(first, 'a', 5, true);
    reach(second, 'b', 1);
    second.store.setState({ course: NO_PROGRESS });
    reach(first, 'c', 1);
    expect(Object.keys(readProgress(storage).lessons)).toEqual(['c']);
  });

  it("keep each other's preferences", () => {
    const { storage, first, second } = twoTabs();
    second.actions.setTheme('dark');
    first.actions.setLanguage('zh');
    expect(readPreferences(storage)).toMatchObject({ theme: 'dark', language: 'zh' });
  });
});
