import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { toAscii } from './ascii.ts';

const rest = 'x'.repeat(10_000);

test("escapes a few non-ASCII characters without changing the script's behavior", () => {
  const code = `const all = ['→', \`中\${1}文\`, '😀', /^[é→]$/u.test('→'), /😀/u.test('😀'), '\\\\→', '${rest}'];`;
  const ascii = toAscii(code) ?? '';
  expect(/^[ -~]*$/.test(ascii)).toBe(true);
  expect(runInNewContext(`${ascii} all.join()`)).toBe(runInNewContext(`${code} all.join()`));
});

test('leaves Chinese catalogs and pure ASCII scripts unchanged', () => {
  expect(toAscii("const said = '没有领导者';")).toBeUndefined();
  expect(toAscii(rest)).toBeUndefined();
});

test('throws when a non-ASCII character follows a backslash', () => {
  expect(() => toAscii(`const said = '\\é${rest}';`)).toThrow('follows a backslash');
});
