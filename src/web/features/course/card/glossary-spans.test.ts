import { expect, it } from 'vitest';
import { english } from '#web/i18n/en/messages.ts';
import { glossarySpans } from '#web/features/course/card/glossary-spans.ts';

const termsIn = (text: string, ...earlier: string[]): readonly string[] =>
  glossarySpans(text, earlier, english.glossary.of).flatMap((span) =>
    span.id === undefined ? [] : [`${span.type} ${span.id}`],
  );

it('marks a term only where it first occurs in a step, and never in code', () => {
  expect(termsIn('The leader has a `lease`. The leader renews it.')).toEqual(['plain leader']);
  expect(termsIn('The leader has a lease.', 'Kill the leader.')).toEqual(['plain lease']);
});

it('always marks a bold term, in place of its plain occurrences', () => {
  expect(termsIn('A lease ends. A **lease** has an ID.', 'A lease.')).toEqual(['bold lease']);
});

it('does not define a bold phrase by one of its words', () => {
  expect(termsIn('This is a **leader badge**.')).toEqual([]);
});
