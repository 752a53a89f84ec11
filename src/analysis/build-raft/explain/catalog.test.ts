import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ENGLISH_EXPLANATIONS } from '#analysis/build-raft/explain/en/catalog.ts';
import { explainViolation, testTitle } from '#analysis/build-raft/explain/explain-violation.ts';
import { FACT_LINKS, RULE_READINGS } from '#analysis/build-raft/explain/references.ts';
import type { FactWording, FactWordings } from '#analysis/build-raft/explain/wording.ts';
import { messages as CHINESE_EXPLANATIONS } from '#i18n/zh-CN/explanations.ts';
import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

const placeholders = (template = ''): string[] => [...new Set(template.match(/\{.*?\}/g))].sort();

const shapeOf = ({ text, headline, question }: FactWording) =>
  [text, headline?.join(''), question].map((part) => part && placeholders(part));

const shapes = (facts: FactWordings) =>
  Object.entries(facts).map(([kind, wording]) => [kind, shapeOf(wording)]);

it('has the same parts and values in both languages', () => {
  expect(shapes(CHINESE_EXPLANATIONS.facts)).toEqual(shapes(ENGLISH_EXPLANATIONS.facts));
});

it('uses only the values of a sentence in its headline and question', () => {
  for (const [kind, { text, headline = [], question }] of Object.entries(
    ENGLISH_EXPLANATIONS.facts,
  ))
    expect(placeholders([text, ...headline, question].join('')), kind).toEqual(placeholders(text));
});

it('has a title for each test of the suite, and no others', () => {
  for (const { tests } of [ENGLISH_EXPLANATIONS, CHINESE_EXPLANATIONS])
    expect(Object.keys(tests).sort()).toEqual(TESTS.map(({ id }) => id).sort());
  expect(testTitle('figure-8', ENGLISH_EXPLANATIONS)).toContain('Figure 8');
});

it('links only to lessons that exist', () => {
  const lessons = [...Object.values(RULE_READINGS), ...Object.values(FACT_LINKS)].flatMap(
    ({ lesson }) => lesson ?? [],
  );
  const folder = new URL('../../../../content/lessons/', import.meta.url);
  expect(lessons.length).toBeGreaterThan(20);
  expect(lessons.filter((id) => !existsSync(new URL(`${id}.play`, folder)))).toEqual([]);
});

it('writes lists and paragraphs as each language does', () => {
  const violation: Violation = {
    rule: 'election-liveness',
    facts: [
      { kind: 'split-vote', values: { term: 2, candidates: 's1, s2, s3' } },
      { kind: 'no-campaign', values: {} },
    ],
    members: [],
    indexes: [],
  };
  expect(explainViolation(violation, ENGLISH_EXPLANATIONS).text).toMatch(/s1, s2 and s3 .*\. No/);
  expect(explainViolation(violation, CHINESE_EXPLANATIONS).text).toMatch(/s1、s2、s3 .*。其间没有/);
});

it('leaves braces in an error’s own text alone', () => {
  const facts = [{ kind: 'exception', values: { member: 's1', detail: 'Error: {member} $&' } }];
  const violation: Violation = { rule: 'invalid-behavior', facts, members: [], indexes: [] };
  expect(explainViolation(violation, ENGLISH_EXPLANATIONS).text).toBe(
    'The handler on s1 threw an exception: Error: {member} $&.',
  );
});
