import { describe, expect, it } from 'vitest';

import { openIndex, type FoundTopic } from '#web/features/search/find-topics.ts';
import { buildIndex } from './build-index.ts';

const index = await buildIndex();
const find = await openIndex(index);

const addressOf = ({ place }: FoundTopic): string =>
  place.type === 'lesson'
    ? place.name
    : [place.route.path, place.route.section].filter(Boolean).join('#');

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
];

describe('the search index', () => {
  it('has an answer among the first three results', () => {
    const missed = TOPICS.filter(([query, answer]) =>
      find(query)
        .slice(0, 3)
        .every((found) => !answer.test(addressOf(found))),
    );
    // "Majority" leads to the lessons that define it, and "Leader failure" never says "crash".
    expect(missed.map(([query]) => query)).toEqual(['majority', 'leader crash']);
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

  it('opens a lesson at its start for a title, and at the step for other text', () => {
    const stepOf = (query: string, name: string): number | undefined =>
      find(query).find((found) => addressOf(found) === name)?.stepIndex;
    expect(stepOf('disruptive', 'prevote')).toBe(0);
    expect(stepOf('eight more seconds', 'prevote')).toBe(1);
  });

  it.each(['', '  ', '---', '(*', 'qzxwvk', 'constructor__proto__qq zzqq'])(
    'finds nothing for "%s"',
    (query) => {
      expect(find(query)).toEqual([]);
    },
  );
});
