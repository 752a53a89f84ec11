import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';

import { englishRaftTerms } from '#i18n/en/raft-terms.ts';
import { englishEtcdTerms } from '#i18n/en/etcd-terms.ts';
import { courseTerms } from '#web/features/course/glossary/course-terms.ts';
import { openIndex } from '#web/features/search/find-topics.ts';
import { readCourseLesson } from '../docs/course-catalog.ts';
import BEGINNER_QUERIES from './beginner-queries.json' with { type: 'json' };
import { buildIndex } from './build-index.ts';
import { addressOf, readHints } from './hints.ts';

const index = await buildIndex();
const find = await openIndex(index);

const firstThree = (query: string): readonly string[] => find(query).slice(0, 3).map(addressOf);

/** Model-labelled: a query, and the addresses of the results that would answer it. */
const TOPICS: readonly (readonly [string, RegExp])[] = [
  ['split vote', /^split-votes$/],
  ['figure 8', /^(paper-)?figure-8$/],
  ['prevote', /^prevote$/],
  ['retry', /^(clients-and-speed|issue-18424)$/],
  ['service discovery', /^leases$/],
  ['pre-vote', /^prevote$/],
  ['read index', /^read-index$/],
  ['split brain', /^(two-leaders|partitions)$/],
  ['fencing token', /^locks$/],
  ['lineariz', /^read-consistency$/],
  ['snapshto', /^(snapshots|snapshot-installed)$/],
  ['quorom', /^quorum$/],
  ['majority', /^quorum$/],
  ['compare and swap', /^transactions$/],
  ['database space exceeded', /^(nospace|issue-14267|issue-9992)$/],
  ['add a learner', /^(membership-changes|joining-and-leaving)$/],
  ['restore from backup', /^(disaster-recovery|revision-bump)$/],
  ['leader crash', /^leader-killed$/],
  ['why not four members', /^quorum$/],
  ['write-ahead log', /^persistence$/],
  ['transfer leadership', /^rolling-restarts$/],
  ['embed in a page', /^guide\/share-and-embed/],
  ['keyboard shortcuts', /^reference\/shortcuts$/],
  ['forgotten vote', /^puzzles\/forgotten-vote$/],
  ['heartbeat', /^glossary#heartbeat$/],
  ['网络分区', /^partitions$/],
  ['服务发现', /^leases$/],
  ['分布式锁', /^locks$/],
  ['预投票', /^prevote$/],
  ['日志压缩', /^snapshots$/],
  ['what happens when the leader dies', /^leader-killed$/],
  ['领导者挂了怎么办', /^leader-killed$/],
  ['tie in election', /^split-votes$/],
  ['get notified when a key changes', /^watches$/],
  ['two leaders at the same time', /^two-leaders$/],
  ['zero downtime upgrade', /^rolling-restarts$/],
  ['为什么节点数是奇数', /^quorum$/],
  ['半数以上', /^quorum$/],
  ['删除节点', /^membership-changes$/],
  ['证书', /#set-up-tls$/],
  ['鉴权', /#enable-authentication$/],
  ['打印练习卷', /#print-a-worksheet$/],
];

describe('the search index', () => {
  it.each(TOPICS)('has an answer to "%s" among the first three results', (query, answer) => {
    expect(firstThree(query)).toContainEqual(expect.stringMatching(answer));
  });

  it.each(['quorum', 'leader completeness', 'replacing a member'])(
    'lists the lesson that is named "%s" first',
    (query) => {
      expect(firstThree(query)[0]).toBe(query.replaceAll(' ', '-'));
    },
  );

  it.each([
    ['two servers that both think they lead', 'two-leaders'],
    ['both nodes believe they are the leader', 'two-leaders'],
    ['a pair of servers both acting as primary', 'two-leaders'],
    ['两台服务器都认为自己是领导者', 'two-leaders'],
    ['两个节点都觉得自己是老大', 'two-leaders'],
    ['主节点挂了怎么办', 'leader-killed'],
  ])('lists the topic whose title "%s" restates first', (query, address) => {
    expect(firstThree(query)[0]).toBe(address);
  });

  it.each([
    ['partition', 'glossary#partition', 1],
    ['play kill etcd-1', 'leader-killed', 0],
    ['play kill etcd-2', 'leader-killed', 0],
  ])('ranks the very word in "%s" above its synonyms', (query, address, rank) => {
    expect(firstThree(query).slice(0, rank + 1)).toContain(address);
  });

  it('does not take the 服务 in 服务器 for service discovery', () => {
    expect(firstThree('最少要几台服务器活着')[0]).toBe('quorum');
  });

  // A regression test: the hints were tuned on these queries, so it does not measure accuracy.
  // Model-labelled. An address without a section stands for all sections of its page.
  it('still answers five in six of the queries that it was tuned on', () => {
    const answerable = Object.entries<string[]>(BEGINNER_QUERIES).filter(
      ([, all]) => all.length > 0,
    );
    const missed = answerable.flatMap(([query, answers]) =>
      firstThree(query).some((found) =>
        answers.some((answer) => found === answer || found.startsWith(`${answer}#`)),
      )
        ? []
        : query,
    );
    expect(1 - missed.length / answerable.length, missed.join('\n')).toBeGreaterThan(5 / 6);
  });

  it('finds the lesson that teaches each term', () => {
    const terms = courseTerms({ ...englishRaftTerms, ...englishEtcdTerms });
    expect(terms.filter(({ name, lesson }) => !firstThree(name).includes(lesson))).toEqual([]);
  });

  it('finds every lesson, example and puzzle by its title in each language', () => {
    const missed = index.topics.flatMap(({ kind, title }, id) =>
      kind === 'manual' || kind === 'term'
        ? []
        : Object.values(title).filter(
            (text) => !find(text).some((found, at) => at < 3 && found.id === id),
          ),
    );
    expect(missed).toEqual([]);
  });

  it('finds nearly every topic by the first three words of its title', () => {
    const ranks = index.topics.flatMap(({ title }, id) => {
      const words = title.en?.split(' ') ?? [];
      const start = words.slice(0, 3).join(' ');
      return words.length > 3 ? find(start).findIndex((found) => found.id === id) : [];
    });
    const early = ranks.filter((rank) => rank >= 0 && rank < 3);
    expect(early.length / ranks.length).toBeGreaterThan(0.95);
  });

  it('opens a lesson at its start for a title, and at the step for other text', () => {
    const stepOf = (query: string, name: string): number | undefined =>
      find(query).find((found) => addressOf(found) === name)?.stepIndex;
    expect(stepOf('disruptive', 'prevote')).toBe(0);
    expect(stepOf('eight more seconds', 'prevote')).toBe(1);
    // Only the explanation after a question's answer has this term.
    expect(stepOf('split brain', 'partitions')).toBe(0);
  });

  it.each(['crash', 'overwrite', 'heartbeat', '落盘', 'disk', 'log entry'])(
    'opens a later step for "%s" only if that step shows every word on arrival',
    (query) => {
      const later = find(query).filter(({ stepIndex }) => stepIndex > 0);
      expect(later).not.toEqual([]);
      for (const found of later) {
        const step = readCourseLesson(addressOf(found))?.steps[found.stepIndex];
        const text = Object.values(step?.text ?? {}).join();
        // The text may have another ending.
        for (const word of query.split(' '))
          expect(text.toLowerCase()).toContain(word.replace(/[ey]$/, ''));
      }
    },
  );

  it.each(['split brain', 'stale read', 'heartbeat qzxwvk'])(
    'opens every lesson at its start for "%s", because no step shows both words',
    (query) => {
      expect(new Set(find(query).map(({ stepIndex }) => stepIndex))).toEqual(new Set([0]));
    },
  );

  it.each(['俯', '揭', '旦'])('finds %s, which only the text of a lesson has', (character) => {
    expect(find(character)).not.toEqual([]);
  });

  it('stays under 400 kB gzipped', () => {
    expect(gzipSync(JSON.stringify(index)).length).toBeLessThan(400_000);
  });

  it.each(['', '  ', '---', '(*', 'qzxwvk', 'constructor__proto__qq zzqq'])(
    'finds nothing for "%s"',
    (query) => {
      expect(find(query)).toEqual([]);
    },
  );
});

describe.each(['en', 'zh-CN'])('the search hints in %s', async (tag) => {
  const hints = new Map((await readHints([tag])).flatMap((catalog) => Object.entries(catalog)));
  const addresses = index.topics.map(addressOf);
  const guide = addresses.filter((address) => address.startsWith('guide/'));

  it('belong to existing topics', () => {
    expect([...hints.keys()].filter((address) => !addresses.includes(address))).toEqual([]);
  });

  it('have questions for every lesson, example and guide page', () => {
    const lessons = index.topics.filter(({ place }) => place.type === 'lesson').map(addressOf);
    const pages = guide.filter((address) => !address.includes('#'));
    expect([...lessons, ...pages].filter((address) => !hints.get(address)?.questions)).toEqual([]);
  });
});

it('has Chinese hints for every section of the guide, which is in English', async () => {
  const hinted = (await readHints(['zh-CN'])).flatMap((catalog) => Object.keys(catalog));
  const guide = index.topics.map(addressOf).filter((address) => address.startsWith('guide/'));
  expect(guide.filter((address) => !hinted.includes(address))).toEqual([]);
});
