/** Tests glossary term matching in both languages. */
import { describe, expect, it } from 'vitest';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import { english } from '#i18n/en/page.ts';
import { localizeTerms, termMatcher, type TermsById } from '#i18n/glossary.ts';
import { toPlainText } from '#base/text/text-span.ts';

function found(text: string, glossary: TermsById): readonly string[] {
  const terms = localizeTerms(english.glossary.of, glossary);
  const spans = termMatcher(terms)([{ type: 'plain', text }]);
  expect(toPlainText(spans)).toBe(text);
  return spans.flatMap((span) =>
    terms.filter((term) => term === span.term).map(({ id }) => `${id}: ${span.text}`),
  );
}

describe('glossary', () => {
  it('marks the first occurrence of each term without losing text', () => {
    const text = 'etcd-2 is leader in term 3. A majority has term 3 in its log.';
    expect(found(text, english.glossary.of)).toEqual([
      'leader: leader',
      'term: term',
      'quorum: majority',
      'log: log',
    ]);
    expect(found('预候选者在任期 3 请求候选者投票', chinese.glossary.of)).toEqual([
      'pre-candidate: 预候选者',
      'term: 任期',
      'candidate: 候选者',
    ]);
  });

  it.each([english, chinese])('recognizes PreVote ($languageName)', ({ glossary }) => {
    expect(found('PreVote', glossary.of)).toEqual(['pre-candidate: PreVote']);
  });

  it('does not match unrelated words', () => {
    expect(found('Determine the next terminal; watch the catalogue.', english.glossary.of)).toEqual(
      [],
    );
  });

  it.each([english, chinese])('covers the terms in the log legend ($languageName)', (messages) => {
    const text = `${messages.log.key.join(' · ')} · ${messages.log.applied} · ${messages.log.leaderKnows('etcd-1')}`;
    expect(found(text, messages.glossary.of).map((each) => each.split(':')[0])).toEqual([
      'committed',
      'applied',
      'match',
      'next',
    ]);
    for (const { means } of Object.values(messages.glossary.of)) expect(means).toMatch(/[.。]$/u);
  });
});
