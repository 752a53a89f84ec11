import { assert, expect, it } from 'vitest';
import { chineseOf } from '#node/cli/testing/course-files.ts';
import { readTranslation } from '#protocol/lesson-text.ts';
import { messages as chineseEtcdTerms } from '#i18n/zh-CN/etcd-terms.ts';
import { messages as chineseRaftTerms } from '#i18n/zh-CN/raft-terms.ts';
import { courseTerms, lessonMatcher } from '#web/features/course/glossary/course-terms.ts';
import { parseMarkup } from '#web/shared/text/markup.ts';

const terms = courseTerms({});
const chinese = courseTerms({ ...chineseRaftTerms, ...chineseEtcdTerms });
const markTerms = lessonMatcher(terms, 'leases');

const termsIn = (text: string, ...earlier: string[]): readonly string[] =>
  markTerms(parseMarkup(text), earlier.flatMap(parseMarkup)).flatMap((span) =>
    span.term === undefined ? [] : [`${span.type} ${terms.find((term) => term === span.term)?.id}`],
  );

it('marks a term only where it first occurs in a step, and never in code', () => {
  expect(termsIn('The leader has a `lease`. The leader renews it.')).toEqual(['plain leader']);
  expect(termsIn('The leader has a lease.', 'Kill the leader.')).toEqual(['plain lease']);
});

it('always marks a bold term, in place of its plain occurrences', () => {
  expect(termsIn('A lease ends. A **lease** has an ID.', 'A lease.')).toEqual(['bold lease']);
});

it('defines a bold term that only the course has', () => {
  expect(termsIn('Send a **keep-alive** before the TTL ends.')).toEqual(['bold keepAlive']);
});

it('does not define a bold phrase by one of its words', () => {
  expect(termsIn('This is a **leader badge**.')).toEqual([]);
});

it('marks a longer term in place of the common term inside it', () => {
  expect(termsIn('The write-ahead log stores the log.')).toEqual(['plain wal', 'plain log']);
});

it('marks a longer term in Chinese, which has no spaces between words', () => {
  const spans = lessonMatcher(chinese, 'leases')(parseMarkup('预写日志和监听缓存都不是日志。'));
  expect(spans.flatMap(({ text, term }) => (term === undefined ? [] : [text]))).toEqual([
    '预写日志',
    '监听缓存',
    '日志',
  ]);
});

it.each([
  'First come, first served applies only to some.',
  'The member logs a warning.',
  'The scheduler renews its Lease.',
])('does not mark a word that has another sense in "%s"', (text) => {
  expect(termsIn(text)).toEqual([]);
});

it.each([
  ['partitions', 'Can a leader lose its majority', 'quorumLoss'],
  ['log-matching', 'until the logs match', 'logMatching'],
  ['joining-and-leaving', 'If the log matches', 'logMatching'],
  ['leader-completeness', 'Both logs were copied', 'replication'],
  ['quiz-safety', 'application', 'applied'],
  ['nospace', 'Nobody can deploy anything', 'applied'],
  ['revision-bump', 'hides the tool’s messages', 'log'],
])('in %s, does not mark the Chinese for "%s" as the term %s', (lesson, english, id) => {
  const entry = readTranslation(chineseOf(lesson)).find(({ original }) =>
    original.includes(english),
  );
  assert(entry !== undefined);
  const unwanted = chinese.find((term) => term.id === id);
  const spans = lessonMatcher(chinese, lesson)(parseMarkup(entry.text));
  expect(spans.filter(({ term }) => term === unwanted)).toEqual([]);
});
