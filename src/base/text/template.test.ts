import { expect, expectTypeOf, it } from 'vitest';

import { canFill, fillTemplate, placeholdersIn, type TemplateValues } from '#base/text/template.ts';

const VOTES = '{member} got {count|vote|votes} from {voters:list}';

it('fills in values, plurals and lists', () => {
  const list = (items: readonly string[]) => items.join(' and ');
  const fill = (count: number, voters: string) =>
    fillTemplate(VOTES, { member: 'a', count, voters }, { list });
  expect(fill(1, 'b')).toBe('a got 1 vote from b');
  expect(fill(2, 'b, c')).toBe('a got 2 votes from b and c');
});

it('finds the same placeholders as the compiler', () => {
  expect(placeholdersIn(VOTES)).toEqual(['member', 'count', 'voters']);
  expectTypeOf<keyof TemplateValues<typeof VOTES>>().toEqualTypeOf<'member' | 'count' | 'voters'>();
});

it('rejects a missing value, unless there is a text for it', () => {
  const template: string = 'cp {from} {to}';
  const options = { missing: (name: string) => `<${name}>`, escape: (text: string) => `'${text}'` };
  expect(canFill(template, { from: 0, to: '' })).toBe(true);
  expect(canFill(template, { from: 'a' })).toBe(false);
  expect(() => fillTemplate(template, { from: 'a' })).toThrow('value to');
  expect(fillTemplate(template, { from: 'a' }, options)).toBe("cp 'a' <to>");
});

it('does not expand placeholders inside a value', () => {
  expect(fillTemplate('{a} {b}', { a: '{b} $&', b: 1 })).toBe('{b} $& 1');
});
