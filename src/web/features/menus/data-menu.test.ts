import { expect, it } from 'vitest';
import { english } from '#i18n/en/page.ts';
import { keyEntries, keyOfLabel } from '#web/features/menus/data-menu.ts';

it.each([
  ['a=1', 'a'],
  ['del a', 'a'],
  ['del a=b', 'a=b'],
  ['a=b=1', undefined],
  ['del a…', undefined],
  ['a\ufffd=1', undefined],
  ['compact 5', undefined],
  ['auth', undefined],
])('reads a key from the log label %j only if it is unambiguous', (label, key) => {
  expect(keyOfLabel(label)).toBe(key);
});

it('does not pass a key that starts with a dash as a flag', () => {
  expect(keyEntries('--prefix', undefined, english)).toMatchObject([
    { line: 'etcdctl get -- --prefix' },
    { line: 'etcdctl del -- --prefix' },
  ]);
});
