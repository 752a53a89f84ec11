/** Checks that both languages cover the data views and that tab names are unique. */
import { describe, expect, it } from 'vitest';
import { DATA_VIEWS } from '#protocol/data/data-view.ts';
import { messages as chineseData } from '#i18n/zh-CN/data.ts';
import { englishData } from '#i18n/en/data.ts';

/** Returns every string in a catalog, calling functions with sample arguments. */
function sentences(value: unknown, path: string): readonly (readonly [string, string])[] {
  if (typeof value === 'string') return [[path, value]];
  if (typeof value === 'function') {
    // Catalog functions only take numbers, strings and lists.
    const say = value as (...args: readonly unknown[]) => unknown;
    const said = /roles|^readable$/i.test(path.split('.').at(-1) ?? '') ? say(['r']) : say(3, 2, 1);
    return [[path, String(said)]];
  }
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([name, inner]) => sentences(inner, `${path}.${name}`));
  return [];
}

describe('data view messages', () => {
  it('are nonempty and have the same keys in both languages', () => {
    for (const catalog of [englishData, chineseData])
      for (const [path, text] of sentences(catalog, '')) expect(text, path).not.toBe('');
    expect(sentences(chineseData, '').map(([path]) => path)).toEqual(
      sentences(englishData, '').map(([path]) => path),
    );
  });

  it('give each tab a unique name', () => {
    for (const { views } of [englishData, chineseData])
      expect(new Set(DATA_VIEWS.map((view) => views[view])).size).toBe(DATA_VIEWS.length);
  });

  it('pluralize English counts other than 1', () => {
    expect(englishData.keys.count(1, 5)).toBe('1 key at revision 5');
    expect(englishData.keys.count(2, 5)).toBe('2 keys at revision 5');
    expect(englishData.watchers.position(3, 2)).toBe('next: revision 3');
    expect(englishData.watchers.position(3, 3)).toBe('next: revision 3, 1 revision behind');
  });
});
