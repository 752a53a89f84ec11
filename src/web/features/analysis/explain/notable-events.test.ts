import { expect, it } from 'vitest';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { english } from '#i18n/en/page.ts';
import { isFailure } from '#web/features/analysis/explain/feed-filter.ts';
import { keyEvents } from '#web/features/analysis/explain/notable-events.ts';
import { shortEventText } from '#web/shared/text/event-text.ts';

const feedOf = (...facts: readonly FeedEvent[]): readonly FeedItem[] =>
  facts.map((fact, seq) => ({
    seq,
    id: seq + 1,
    cause: 0,
    at: seq,
    member: 'etcd-1',
    term: 2,
    fact,
  }));
const listed = (...facts: readonly FeedEvent[]): readonly string[] =>
  keyEvents(feedOf(...facts)).map((item) => english.events.sentence(shortEventText(item, english)));
const appended = (index: number, label: string): FeedEvent => ({
  type: 'appended',
  index,
  count: 1,
  label,
});
const committed = (index: number): FeedEvent => ({
  type: 'committed',
  index,
  holders: ['etcd-1', 'etcd-2'],
});

it('omits the error of an attempt that was retried', () => {
  const request = { type: 'request', client: 'you', label: 'get a' } as const;
  const answer = {
    ...request,
    type: 'answered',
    ok: false,
    error: 'leader changed',
    revision: 1,
  } as const;
  expect(listed(answer, request, { ...answer, ok: true })).toEqual([
    'etcd-1 received get a from you.',
    'Your get a succeeded.',
  ]);
  expect(listed(answer, { type: 'command', line: '' }, request)[0]).toContain('leader changed');
});

it('lists the first election but not the rest of the startup', () => {
  expect(
    listed(
      { type: 'started', incarnation: 1 },
      { type: 'became-follower', lead: undefined },
      { type: 'became-candidate' },
      { type: 'became-leader', votes: 2, voters: 3 },
      appended(4, ''),
      committed(4),
    ),
  ).toEqual([
    'etcd-1 started an election for term 2.',
    'etcd-1 won the election for term 2 with 2 of 3 votes.',
  ]);
});

it("lists only the commit that covers a client's write", () => {
  expect(
    listed(
      appended(8, ''),
      appended(9, 'put a 1'),
      committed(8),
      committed(9),
      appended(10, ''),
      committed(10),
    ),
  ).toEqual(['Entry 9 was committed: etcd-1 and etcd-2 have it on disk.']);
});

it('lists a kill as a failure and a restart as a normal event', () => {
  const facts: readonly FeedEvent[] = [
    { type: 'killed', powerLoss: false },
    { type: 'started', incarnation: 2 },
  ];
  expect(listed(...facts)).toEqual(['etcd-1 was killed: its disk survives.', 'etcd-1 restarted.']);
  expect(facts.map(isFailure)).toEqual([true, false]);
});

it('lists generated traffic only when a request fails', () => {
  const answer = { type: 'answered', label: 'put a 1', error: '', revision: 2 } as const;
  const feed = feedOf(
    { type: 'request', client: 'load', label: 'put a 1' },
    { ...answer, client: 'load', ok: true },
    { ...answer, client: 'load', ok: false },
    { ...answer, client: 'you', ok: true },
  );
  expect(keyEvents(feed).map(({ seq }) => seq)).toEqual([2, 3]);
});
