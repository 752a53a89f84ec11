import { readFileSync } from 'node:fs';
import { basename, extname } from 'node:path';
import { expect, it } from 'vitest';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { COURSE_LESSONS } from '#protocol/course/outline.ts';
import { courseTerms, findTerm } from '#web/features/course/glossary/course-terms.ts';
import { messages as chineseEtcdTerms } from '#i18n/zh-CN/etcd-terms.ts';
import { messages as chineseRaftTerms } from '#i18n/zh-CN/raft-terms.ts';
import { listTree } from '#node/files/list-folder.ts';

const english = courseTerms({});
const chinese = courseTerms({ ...chineseRaftTerms, ...chineseEtcdTerms });

it('has terms for every lesson except the quizzes and the exercise, in course order', () => {
  expect([...new Set(english.map(({ lesson }) => lesson))]).toEqual(
    COURSE_LESSONS.filter((name) => !/quiz|be-a-member/.test(name)),
  );
});

it('has a unique ID and a definition in both languages for each term', () => {
  expect(new Set(english.map(({ id }) => id)).size).toBe(english.length);
  for (const { means } of english) expect(means).toMatch(/^[A-Z].*\.$/u);
  for (const { means } of chinese) expect(means).toMatch(/\p{Script=Han}.*。$/u);
});

it('finds every term by its name in the lesson that teaches it', () => {
  for (const terms of [english, chinese])
    for (const { id, name, lesson } of terms) expect(findTerm(terms, name, lesson)?.id).toBe(id);
});

it('defines every bold term of the lessons and their translations', () => {
  const files = listTree('content/lessons');
  const bold = files
    .filter(extname)
    .flatMap((file) =>
      [...readFileSync(`content/lessons/${file}`, 'utf8').matchAll(/\*\*([^*\n]+)\*\*/g)].map(
        ([, phrase = '']) => ({ lesson: basename(file, extname(file)), phrase }),
      ),
    );
  // The Chinese terms include the English forms.
  expect(
    nonEmpty(bold, 'bold terms').filter(({ lesson, phrase }) => !findTerm(chinese, phrase, lesson)),
  ).toEqual([]);
});

it.each([
  ['Followers', 'quorum', 'follower'],
  ['`mod_revision`', 'transactions', 'modRevision'],
  ['write-ahead log (WAL)', 'persistence', 'wal'],
  ['learner', 'what-is-etcd', 'learner'],
  ['snapshot', 'snapshots', 'snapshot'],
  ['snapshot', 'disaster-recovery', 'backup'],
  ['snapshot', '', 'snapshot'],
  ['Leases', 'leases', 'lease'],
  ['Lease', 'kubernetes-leader-election', 'leaseObject'],
  ['lease', 'kubernetes-leader-election', 'lease'],
  ['leader badge', 'what-is-etcd', undefined],
])('resolves "%s" in the lesson "%s" to %s', (phrase, lesson, id) => {
  expect(findTerm(english, phrase, lesson)?.id).toBe(id);
});

it.each(['跟随者', '跟随者（follower）', 'follower'])('resolves "%s" in Chinese text', (phrase) => {
  expect(findTerm(chinese, phrase, 'quorum')?.label).toBe('跟随者 (follower)');
});
