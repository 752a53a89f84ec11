import { expect, it } from 'vitest';
import { isYamlTooDeep } from '#base/files/yaml-depth.ts';

it.each(['[', '{"a": ', '- '])('detects deep nesting with %j', (opener) => {
  expect(isYamlTooDeep(opener.repeat(10))).toBe(false);
  expect(isYamlTooDeep(opener.repeat(10_000))).toBe(true);
});

it('accepts long flat documents and brackets in strings', () => {
  expect(isYamlTooDeep(`${'a: [1]\n'.repeat(1000)}b: "${'['.repeat(1000)}"`)).toBe(false);
});
