import { describe, expect, it } from 'vitest';

import { FAULT_MENU } from '#protocol/fault-menu.ts';
import { parsePlay } from '#sim/commands/play-command.ts';
import { playWords } from '#terminal/shell/play-words.ts';

import { DECLARED_ENTRIES } from './fault-menu.ts';

describe("the page's copy of the fault menu", () => {
  it('is up to date (to fix, run npm run docs)', () => {
    expect(FAULT_MENU).toEqual(DECLARED_ENTRIES);
  });

  it('has unique IDs', () => {
    const ids = FAULT_MENU.map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)]);
  });

  it.each(DECLARED_ENTRIES)('has a valid command for $id', ({ fault, flags = '' }) => {
    const words = playWords(`play ${fault} etcd-1 ${flags}`);
    const result = words === undefined || 'type' in words ? words : parsePlay(words);
    expect(result).toMatchObject({ type: 'ok', command: { command: { type: fault } } });
  });
});
