/** Checks that both languages have a sentence for every question and reason. */
import { describe, expect, it } from 'vitest';
import type { FeedItem } from '#protocol/feed.ts';
import type { WhyFact, WhyQuestion } from '#protocol/explain/why.ts';
import { messages as chineseWhy } from '#i18n/zh-CN/why.ts';
import { englishWhy } from '#i18n/en/why.ts';

const item: FeedItem = {
  seq: 1,
  id: 1,
  cause: 0,
  at: 0,
  member: 'etcd-1',
  term: 3,
  fact: { type: 'became-leader', votes: 2, voters: 3 },
};
const [a, b] = ['etcd-1', 'etcd-2'];

/** One sample per type. A missing type is a compile error. */
const FACTS: { readonly [T in WhyFact['type']]: Extract<WhyFact, { readonly type: T }> } = {
  happened: { type: 'happened', item },
  message: {
    type: 'message',
    kind: 'append',
    from: a,
    to: b,
    state: 'lost',
    micros: 1000,
    loss: 'cut',
  },
  'timed-out': { type: 'timed-out', member: a, ticks: 13, micros: 1_300_000, skipped: true },
  'asked-to-campaign': { type: 'asked-to-campaign', member: a, by: 'user' },
  'last-heard': { type: 'last-heard', member: a, leader: b, before: 1_300_000 },
  'never-heard': { type: 'never-heard', member: a },
  silent: { type: 'silent', member: a, to: b, reason: 'cut' },
  'pre-vote-won': { type: 'pre-vote-won', member: a, granted: 2, voters: 3 },
  ballot: { type: 'ballot', voter: a, candidate: a, granted: true, pre: false },
  'no-ballot': { type: 'no-ballot', voter: a, candidate: b, reason: 'on-the-way' },
  'first-election': { type: 'first-election' },
  'leader-lost': { type: 'leader-lost', leader: a, term: 2, how: 'cut', peers: [b] },
  'campaigns-failed': {
    type: 'campaigns-failed',
    reason: 'log-behind',
    terms: [2, 3, 5],
    candidates: [a],
    peers: [b],
    wasCut: false,
  },
  'voter-restarted': { type: 'voter-restarted', members: [a] },
  'timers-aligned': { type: 'timers-aligned', members: [a, b] },
  'leader-kept': { type: 'leader-kept', leader: a, term: 2 },
  majority: { type: 'majority', member: a, voters: [a, b], behind: [b], needed: 2, of: 3 },
  'voted-for': { type: 'voted-for', voter: a, votedFor: b, term: 3 },
  'compared-logs': {
    type: 'compared-logs',
    voter: a,
    own: { index: 9, term: 3 },
    candidate: b,
    theirs: { index: 8, term: 3 },
    behind: true,
  },
  'in-lease': { type: 'in-lease', voter: a, leader: b, micros: 90_000 },
  'older-term': { type: 'older-term', from: a, own: 3 },
  'newer-term': { type: 'newer-term', from: a, term: 4, own: 3, kind: 'append' },
  'quorum-check': { type: 'quorum-check', member: a, active: [b], needed: 3, of: 5 },
  'will-step-down': { type: 'will-step-down', member: a, micros: 180_000 },
  claims: { type: 'claims', member: a, hears: [b], term: 2 },
  follows: { type: 'follows', member: a, leader: b, term: 3 },
  holders: { type: 'holders', index: 9, holders: [a, b], needed: 2, of: 3 },
  'missing-ack': { type: 'missing-ack', index: 9, leader: b, voter: a, reason: 'saving', match: 8 },
  'own-term-rule': { type: 'own-term-rule', index: 9, entryTerm: 2, leaderTerm: 4 },
  'covered-by-own-term': { type: 'covered-by-own-term', index: 10, term: 4 },
  'other-leader': { type: 'other-leader', leader: a, term: 3, index: 9 },
  'will-be-replaced': {
    type: 'will-be-replaced',
    leader: a,
    index: 9,
    ownTerm: 2,
    theirTerm: undefined,
  },
  'commit-unknown': { type: 'commit-unknown', member: a, leader: b, commit: 9 },
  'not-applied': { type: 'not-applied', member: a, index: 9, applied: 8 },
  'log-mismatch': {
    type: 'log-mismatch',
    follower: a,
    leader: b,
    index: 9,
    leaderTerm: 3,
    ownTerm: 0,
  },
  'backs-up': { type: 'backs-up', leader: a, follower: b, to: 7 },
  conflict: { type: 'conflict', member: a, index: 9, ownTerm: 2, newTerm: 3 },
  'fell-behind': { type: 'fell-behind', member: a, index: 5, fault: 'cut' },
  'caught-up': { type: 'caught-up', member: a, leader: b, first: 4, last: 5, after: 'down' },
  'never-committed': { type: 'never-committed', index: 9 },
  'commit-learned': { type: 'commit-learned', member: a, leader: b, index: 9 },
  'needs-snapshot': { type: 'needs-snapshot', member: a, next: 5, first: 9 },
  behind: { type: 'behind', member: a, by: 1, match: 8, last: 9, state: 'probe' },
  alive: { type: 'alive', up: [a], down: [b], needed: 2, of: 3 },
  split: { type: 'split', sides: [[a], [b]], needed: 2 },
  'minority-side': { type: 'minority-side', member: a, side: [a], needed: 2, of: 3 },
  'leads-elsewhere': { type: 'leads-elsewhere', leader: b, term: 3 },
  'split-vote': { type: 'split-vote', term: 3, candidates: [a, b] },
  'next-timeout': { type: 'next-timeout', member: a, micros: 200_000 },
  blocked: { type: 'blocked', from: a, to: b },
  'link-setting': { type: 'link-setting', from: a, to: b, setting: 'loss=0.5' },
  'fault-forgotten': { type: 'fault-forgotten' },
  'by-chance': { type: 'by-chance', from: a, to: b },
  'chosen-by-user': { type: 'chosen-by-user', member: 'etcd-1', from: 'etcd-2', isIgnored: false },
  'dropped-by-user': { type: 'dropped-by-user' },
  'inbox-full': { type: 'inbox-full', member: a },
  obstacle: { type: 'obstacle', obstacle: { type: 'frozen', member: a }, call: 1, hasEnded: true },
  'local-read': { type: 'local-read' },
  'no-timeout': { type: 'no-timeout' },
  'held-by-network': { type: 'held-by-network', client: 'you', member: a },
  'committed-after-heal': { type: 'committed-after-heal', member: a, leader: b },
  'waits-for-leader': { type: 'waits-for-leader', member: a },
  'not-serving': { type: 'not-serving', member: a, waitsFor: 'leader', held: 2 },
  'forwarded-to': { type: 'forwarded-to', member: a, leader: b, arrived: false },
  'waits-for-read-index': { type: 'waits-for-read-index', member: a, leader: b },
  'got-read-index': { type: 'got-read-index', member: a, index: 9 },
  'waits-to-apply': { type: 'waits-to-apply', member: a, index: 9, applied: 8 },
  'answer-on-the-way': { type: 'answer-on-the-way', member: a, client: 'you' },
  streams: { type: 'streams' },
  error: { type: 'error', text: 'etcdserver: request timed out', effect: 'unknown' },
  deadline: { type: 'deadline', client: 'you', effect: 'unknown' },
  'not-connected': { type: 'not-connected', client: 'you', endpoint: '127.0.0.1:2379' },
  'connection-broke': { type: 'connection-broke', effect: 'unknown' },
  'stream-needs-leader': { type: 'stream-needs-leader', member: a },
  'no-quorum-check': { type: 'no-quorum-check', member: a },
  'disk-unusable': { type: 'disk-unusable', member: a, problem: 'wiped' },
  'slow-disk': { type: 'slow-disk', member: a, micros: 500_000, isDone: true },
  'watch-from': { type: 'watch-from', member: a, key: 'k', revision: 1 },
  compacted: { type: 'compacted', member: a, revision: 3 },
  'closed-by-client': { type: 'closed-by-client', client: 'you' },
  'server-refused': { type: 'server-refused', text: 'etcdserver: no leader' },
  crash: { type: 'crash', member: a, reason: 'assertion' },
  loading: { type: 'loading', member: a },
  removed: { type: 'removed', member: a },
  'restart-helps': { type: 'restart-helps', member: a },
  'key-state': { type: 'key-state', key: 'k', value: 'v', revision: 3, version: 1, member: a },
  'lease-state': {
    type: 'lease-state',
    lease: '1a',
    member: a,
    ttlSeconds: 60,
    leftMicros: 1_000_000,
    keys: ['k'],
  },
  'lease-gone': { type: 'lease-gone', lease: '1a', member: 'etcd-1' },
};

const STATES = [
  'leader',
  'stale-leader',
  'candidate',
  'pre-candidate',
  'follower',
  'leaderless',
  'behind',
  'unacknowledged',
  'dead',
  'crashed',
  'frozen',
] as const;
const QUESTIONS: readonly WhyQuestion[] = [
  { type: 'no-leader', electing: [] },
  { type: 'leads', leader: a, term: 3 },
  { type: 'booting' },
  ...STATES.map((state): WhyQuestion => ({ type: 'member', member: a, state, term: 3, lead: b })),
  ...(['committed', 'uncommitted', 'not-known-committed', 'gone'] as const).map(
    (state): WhyQuestion => ({
      type: 'entry',
      member: a,
      index: 9,
      term: 2,
      state,
    }),
  ),
  ...(['waiting', 'done', 'failed', 'given-up', 'streams', 'closed'] as const).map(
    (state): WhyQuestion => ({
      type: 'request',
      label: 'put a 1',
      member: a,
      state,
    }),
  ),
  ...(['travels', 'arrived', 'lost'] as const).map((state): WhyQuestion => ({
    type: 'message',
    kind: 'append-ack',
    from: a,
    to: b,
    state,
  })),
  { type: 'event', item },
  ...(['cut', 'changed', 'whole'] as const).map((state): WhyQuestion => ({
    type: 'link',
    from: a,
    to: b,
    state,
  })),
  { type: 'client', client: 'you' },
  { type: 'key', key: 'k' },
  { type: 'lease', lease: '1a' },
  { type: 'watch', client: 'you', label: 'k', state: 'cancelled' },
  { type: 'term', term: 3 },
  { type: 'repair', keptLeader: undefined, started: undefined },
  { type: 'repair', keptLeader: a, started: undefined },
  { type: 'repair', keptLeader: a, started: b },
  { type: 'forgotten' },
];

describe.each([
  ['English', englishWhy],
  ['Chinese', chineseWhy],
] as const)('Events tab messages in %s', (_, messages) => {
  it.each(Object.values(FACTS).map((fact) => [fact.type, fact] as const))(
    'explain %s',
    (__, fact) => {
      const { text } = messages.reason(fact);
      expect(text).toMatch(/.[.。]$/);
      expect(text).not.toMatch(/undefined|NaN|\[object/);
    },
  );

  it('cover every question', () => {
    for (const question of QUESTIONS)
      expect(messages.question(question)).not.toMatch(/^$|undefined|NaN|\[object/);
  });
});

it.each([
  ['cut', [a, b], ['etcd-3'], 'their links to etcd-3 are cut.', '通往 etcd-3 的链路被切断。'],
  [
    'cut',
    ['etcd-3'],
    [a, b],
    'its links to etcd-1 and etcd-2 are cut.',
    '通往 etcd-1 和 etcd-2 的链路被切断。',
  ],
  ['cut', [], [a, b], 'their links to those voters are cut.', '通往那些成员的链路被切断。'],
  [
    'lost',
    [a, b],
    ['etcd-3'],
    'messages to or from etcd-3 were lost.',
    '与 etcd-3 往来的消息丢失了。',
  ],
  [
    'dead',
    [a, b],
    ['etcd-3', 'etcd-4'],
    'etcd-1 and etcd-2 are down.',
    'etcd-1 和 etcd-2 没有运行。',
  ],
  [
    'not-asked',
    [],
    [a, b],
    'no request has been sent to those voters yet.',
    '还没有向那些成员请求。',
  ],
] as const)(
  'names whom the merged reason %s is about, for voters %j and candidates %j',
  (reason, members, candidates, english, chinese) => {
    const merged = { fact: { ...FACTS['no-ballot'], reason }, members, candidates };
    expect(englishWhy.merged(merged).split(': ')[1]).toBe(english);
    expect(chineseWhy.merged(merged).split('：')[1]).toBe(chinese);
  },
);

describe('English explanations', () => {
  it('use the correct article, and “itself” for a self-vote', () => {
    expect(
      englishWhy.reason({
        type: 'message',
        kind: 'append',
        from: a,
        to: b,
        state: 'travels',
        micros: undefined,
        loss: undefined,
      }).text,
    ).toBe('An AppendEntries request from etcd-1 to etcd-2 is in flight.');
    expect(englishWhy.reason(FACTS.ballot).text).toBe('etcd-1 voted for itself.');
  });

  it('describe link settings in words', () => {
    expect(englishWhy.reason(FACTS['link-setting']).text).toBe(
      'The link from etcd-1 to etcd-2 drops 50% of its messages.',
    );
  });

  it('do not vouch for the disk of a member that was killed earlier', () => {
    const killed = { ...item, fact: { type: 'killed', powerLoss: false } } as const;
    expect(englishWhy.reason({ type: 'happened', item: killed }).text).toBe('etcd-1 was killed.');
  });

  it('cite the Raft paper', () => {
    expect(englishWhy.reason(FACTS['own-term-rule']).rule).toBe('Raft §5.4.2');
    expect(englishWhy.reason(FACTS['compared-logs']).rule).toBe('Raft §5.4.1');
  });
});
