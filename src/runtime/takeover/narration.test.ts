/** The caption, Events and "Why?" must not give Raft's reason for a wrong answer in a takeover. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import type { DecisionName, ManualPromptKind } from '#base/manual-action.ts';
import { englishFact } from '#i18n/en/cluster/facts.ts';
import { englishWhy } from '#i18n/en/why.ts';
import { chineseFact } from '#i18n/zh-CN/cluster/facts.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { DecisionPrompt } from '#protocol/takeover.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;
const CHOICE = /Raft’s rules did not decide|your choice/;

/** etcd-1 leads from the start, and the scripts begin after one second. */
const START = `play new --nodes 3 --seed 7 --catch-up-entries 0
play run 20ms
play timeout etcd-1
play run 1s
`;
const TIMEOUT = 'play timeout etcd-2\nplay run 10s';
const put = (port: number): string => `etcdctl --endpoints=127.0.0.1:${port} put k v`;

interface Mistake {
  readonly script: string;
  readonly member: string;
  readonly kind: ManualPromptKind;
  readonly does: DecisionName;
  /** The index to commit. The default is the highest one offered. */
  readonly index?: number;
  readonly when?: (asked: DecisionPrompt) => boolean;
  /** How long the run continues after the wrong answer, in µs. */
  readonly micros?: number;
}

/** Answers like Raft until the given prompt, answers that one wrongly, and releases control. */
async function play(mistake: Mistake): Promise<Page> {
  const { script, member, kind, does, index, when, micros = 50_000 } = mistake;
  const page = await new Page(new FakeStorage(), { readingMicros: 20 }).boot();
  const { controller } = page;
  const file = new TextEncoder().encode(`${START}${script}\nplay run 10s\n`);
  expect(await controller.openFile('run.play', file, 'main')).toEqual({ type: 'ok' });
  await controller.setSpeed({ type: 'fastest' });
  await controller.takeOver(member);
  for (;;) {
    await page.until(() => page.takeover?.asked !== undefined && !page.frame.playing, SECOND);
    const asked = assertDefined(page.takeover?.asked, 'prompt');
    if (page.frame.now < SECOND || asked.kind !== kind || when?.(asked) === false) {
      await controller.decide(asked.event, undefined);
      continue;
    }
    const end = page.frame.now + micros;
    await controller.setSpeed({ type: 'fixed', rate: micros / SECOND });
    await controller.decide(
      asked.event,
      asked.choices.findLast(
        (choice) => choice.does === does && choice.index === (index ?? choice.index),
      ),
    );
    expect(page.takeover?.last).toMatchObject({ isRight: false, chosen: { does } });
    await controller.handBack();
    await controller.play();
    await page.until(() => page.frame.now >= end, 10 * SECOND);
    await controller.pause();
    return page;
  }
}

/** Returns the first item of a type after the wrong answer. */
function next(page: Page, type: FeedEvent['type']): FeedItem {
  const from = page.feed.findIndex(
    ({ fact }) => fact.type === 'command' && fact.line.startsWith('play decide'),
  );
  return assertDefined(
    page.feed.slice(from).find(({ fact }) => fact.type === type),
    type,
  );
}

async function why(page: Page, selection: Parameters<Page['controller']['why']>[0]) {
  const { reasons } = await page.controller.why(selection);
  return reasons.map(({ fact }) => englishWhy.reason(fact).text).join(' ');
}

const whyEvent = (page: Page, { id, at }: FeedItem) => why(page, { type: 'event', id, at });

const BEHIND = `play kill etcd-2\n${put(2379)}\nplay run 100ms\nplay kill etcd-1\nplay start etcd-2\nplay run 990ms`;
const OUTDATED = `${BEHIND}\n${TIMEOUT}`;
const WRITE = { script: put(2379), member: 'etcd-2', kind: 'append' } as const;
const CAMPAIGN = { script: `play kill etcd-1\nplay run 990ms\n${TIMEOUT}` } as const;
/** etcd-1 is cut off while etcd-2 is elected, and returns as a stale leader. */
const STALE = `play partition etcd-1 / etcd-2,etcd-3\nplay run 990ms\nplay timeout etcd-2\nplay run 50ms\nplay heal`;
/** etcd-1's entry reaches etcd-3 late, when that has an uncommitted one of its own term. */
const LATE = `play link etcd-1 <> etcd-2 --cut
play link etcd-3 > etcd-1 --cut
play link etcd-1 > etcd-3 --latency 1200ms
${put(2379)} &
play run 990ms
play timeout etcd-3
play until 'role = leader on etcd-3'
play link etcd-2 > etcd-3 --cut`;

describe('a wrong answer', () => {
  it.each<[string, Mistake, FeedEvent['type'], string]>([
    [
      'rejects a vote',
      { ...CAMPAIGN, member: 'etcd-3', kind: 'vote', does: 'refuse' },
      'vote-refused',
      'rejected etcd-2’s vote request by your choice',
    ],
    [
      'rejects a pre-vote',
      { ...CAMPAIGN, member: 'etcd-3', kind: 'pre-vote', does: 'refuse' },
      'vote-refused',
      'rejected etcd-2’s pre-vote request by your choice',
    ],
    [
      'grants a pre-vote to an outdated log',
      { script: OUTDATED, member: 'etcd-3', kind: 'pre-vote', does: 'grant' },
      'vote-granted',
      'granted etcd-2 a pre-vote by your choice',
    ],
    [
      'starts an election after a rejected pre-vote',
      { script: OUTDATED, member: 'etcd-2', kind: 'votes', does: 'lead' },
      'became-candidate',
      'started an election for term 3 by your choice',
    ],
    [
      'gives up a won election',
      { ...CAMPAIGN, member: 'etcd-2', kind: 'votes', does: 'step-down' },
      'became-follower',
      'gave up its election by your choice',
    ],
    [
      'leads another member’s term',
      {
        script: STALE,
        member: 'etcd-1',
        kind: 'other-leader',
        does: 'lead',
      },
      'became-leader',
      'became leader in term 3 by your choice',
    ],
    [
      'follows a stale leader',
      { script: STALE, member: 'etcd-3', kind: 'old-leader', does: 'append' },
      'became-follower',
      'follows stale leader etcd-1 by your choice',
    ],
    [
      'votes twice',
      {
        script: 'play kill etcd-1\nplay run 990ms\nplay timeout etcd-2 etcd-3',
        member: 'etcd-3',
        kind: 'vote',
        does: 'grant',
      },
      'vote-granted',
      'voted for etcd-2 by your choice',
    ],
    [
      'rejects matching entries',
      { ...WRITE, does: 'refuse' },
      'append-refused',
      'could not append to etcd-2’s log: you chose to reject the request',
    ],
    [
      'commits without a quorum',
      { script: put(2479), member: 'etcd-1', kind: 'proposal', does: 'commit' },
      'committed',
      'by your choice',
    ],
    [
      'truncates its log for a stale leader',
      {
        script: LATE,
        member: 'etcd-3',
        kind: 'old-leader',
        does: 'append',
        when: ({ entries }) => entries.length > 0,
      },
      'truncated',
      'truncated its log from index 9 by your choice',
    ],
    [
      'counts a rejection',
      {
        script: `${BEHIND}\nplay timeout etcd-3`,
        member: 'etcd-3',
        kind: 'refused',
        does: 'count',
      },
      'committed',
      'committed up to index 11 by your choice',
    ],
    [
      'acknowledges a snapshot without installing it',
      {
        script: `play kill etcd-2\n${put(2379)}\n${put(2379)}\nplay trim etcd-1\nplay kill etcd-3\nplay run 100ms\nplay start etcd-2`,
        member: 'etcd-2',
        kind: 'snapshot',
        does: 'acknowledge',
      },
      'acknowledged',
      'you chose to acknowledge it without storing it',
    ],
    [
      'acknowledges entries without storing them',
      { ...WRITE, does: 'acknowledge' },
      'committed',
      'your choice made it count etcd-2, which did not store the entry',
    ],
  ])('is attributed to the user if it %s', async (_, mistake, type, text) => {
    const page = await play(mistake);
    const item = next(page, type);
    expect(englishFact(item)).toEqual({ actor: item.member, text: expect.stringContaining(text) });
    expect(chineseFact(item).text).toMatch(/你的?选择/);
    const reasons = await whyEvent(page, item);
    expect(reasons).toMatch(CHOICE);
    expect(reasons).not.toMatch(/up to date|must match|votes, from/);
  });

  it.each<[string, Mistake]>([
    ['rejects a vote', { ...CAMPAIGN, member: 'etcd-3', kind: 'vote', does: 'refuse' }],
    ['ignores a vote request', { ...CAMPAIGN, member: 'etcd-3', kind: 'vote', does: 'ignore' }],
    [
      'keeps waiting with a quorum',
      {
        ...CAMPAIGN,
        member: 'etcd-2',
        kind: 'votes',
        does: 'wait',
        when: ({ term, self }) => term === self.term,
      },
    ],
  ])('explains the term without a winner if it %s', async (_, mistake) => {
    const page = await play({ ...mistake, micros: 5 * SECOND });
    const won = next(page, 'became-leader');
    expect(englishFact(won).short).toMatch(/with 2 of 3 votes$/);
    const reasons = await whyEvent(page, won);
    expect(reasons).toContain(`your choice for ${mistake.member} kept etcd-2 from winning`);
    expect(reasons).not.toMatch(/outdated|enough votes/);
  });

  it('explains a candidate’s missing vote if it ignores the request', async () => {
    const page = await play({ ...CAMPAIGN, member: 'etcd-3', kind: 'vote', does: 'ignore' });
    expect(await why(page, { type: 'member', name: 'etcd-2' })).toContain('made etcd-3 ignore');
  });

  it('does not claim that an entry is on disk if it only acknowledges it', async () => {
    const page = await play({ ...WRITE, does: 'acknowledge' });
    const item = next(page, 'acknowledged');
    expect(englishFact(item).text).toContain('you chose to acknowledge it without storing it');
    expect(await whyEvent(page, item)).toMatch(CHOICE);
  });

  it('explains an uncommitted entry if it ignores the request', async () => {
    const script = `play kill etcd-3\n${put(2379)}`;
    const page = await play({ ...WRITE, script, does: 'ignore', micros: 2000 });
    const { lastIndex: index, term } = assertDefined(page.frame.members[0], 'etcd-1');
    expect(await why(page, { type: 'entry', member: 'etcd-1', index, term })).toContain(
      'made etcd-2 ignore',
    );
  });

  it('explains an uncommitted entry if it holds back the commit', async () => {
    const script = `play kill etcd-3\n${put(2379)}`;
    const page = await play({ script, member: 'etcd-1', kind: 'commit', does: 'commit', index: 8 });
    expect(await why(page, { type: 'entry', member: 'etcd-1', index: 9, term: 2 })).toMatch(CHOICE);
  });

  it('does not claim a confirmed read index if it responds immediately', async () => {
    const script = 'etcdctl --endpoints=127.0.0.1:2479 get k';
    const page = await play({ script, member: 'etcd-1', kind: 'read', does: 'answer' });
    const reasons = await whyEvent(page, next(page, 'answered'));
    expect(reasons).toMatch(CHOICE);
    expect(reasons).not.toContain('confirmed');
  });

  it('does not highlight the rule that the trace names', async () => {
    const page = await play({ ...CAMPAIGN, member: 'etcd-3', kind: 'vote', does: 'refuse' });
    const { recent } = await page.controller.ruleActivity({ among: ['up-to-date', 'one-vote'] });
    expect(recent).toEqual([]);
  });
});
