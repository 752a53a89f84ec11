import { describe, expect, it, vi } from 'vitest';
import { english } from '#i18n/en/page.ts';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import { findItems, paletteItems } from '#web/features/menus/palette-items.ts';
import { frame, member, testPlayground } from '#web/store/testing/test-playground.ts';

vi.stubGlobal('window', { matchMedia: () => ({ matches: false }) });

describe.each([
  ['English', english],
  ['Chinese', chinese],
] as const)('the palette in %s', (_, messages) => {
  const members = [{ ...member(1), role: 'leader' as const }, ...[2, 3, 4, 5].map(member)];
  const items = paletteItems(
    { ...testPlayground().store.getState(), frame: frame({ members }) },
    messages,
  );
  const first = (query: string) => findItems(items, query, messages)[0];

  it.each(['play ', ''])('ranks each item first for its command with the prefix %j', (prefix) => {
    const lines = items.flatMap((item) => (item.type === 'line' ? [item.line] : []));
    expect(lines).toContain('play kill etcd-1');
    for (const line of lines)
      expect(first(line.replace(/^play /, prefix))).toMatchObject({ line, typed: false });
  });

  it('offers the write to an isolated leader only where there is a Client panel', () => {
    const state = { ...testPlayground().store.getState(), frame: frame({ members }) };
    const offers = (changed: object) =>
      paletteItems({ ...state, ...changed }, messages).some(
        ({ text }) => text === messages.controls.isolatedWrite,
      );
    expect(offers({})).toBe(true);
    expect(offers({ mode: 'embed' })).toBe(true);
    expect(offers({ lesson: { guided: {}, panels: [] } })).toBe(false);
    expect(offers({ route: { page: 'course', path: 'puzzles' } })).toBe(false);
    expect(offers({ frame: frame({ members: members.slice(0, 1) }) })).toBe(false);
  });

  it('ranks each fault button first for its long and short labels', () => {
    const { faults } = messages;
    expect(first(faults.killLeader.toLowerCase())).toMatchObject({ button: 'killLeader' });
    for (const label of ['text', 'short'] as const) {
      expect(first(faults.partitions[label])).toMatchObject({ button: 'partitions' });
      expect(first(faults.faults[label])).toMatchObject({ button: 'faults' });
      expect(first(faults.repair[label])).toMatchObject({ line: 'play heal --all' });
    }
  });
});
