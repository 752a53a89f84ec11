/** Checks that both catalogs are complete and contain no empty messages. */
import { describe, expect, it } from 'vitest';
import { messages as chineseNewCluster } from '#i18n/zh-CN/new-cluster.ts';
import { messages as chineseShareDialog } from '#i18n/zh-CN/share-dialog.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { Notice } from '#protocol/controller.ts';
import type { Headline } from '#protocol/frame.ts';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import { messages as chineseData } from '#i18n/zh-CN/data.ts';
import { english, type LocaleMessages } from '#i18n/en/page.ts';
import { formatShortDuration, formatTime, formatSpeed } from '#i18n/measure.ts';
import { joinRichText, toPlainText, richText } from '#base/text/text-span.ts';
import type { SafetyProperty, SafetyView } from '#protocol/safety.ts';
import { localizeTerms } from '#i18n/glossary.ts';
import { summarizeCluster } from '#i18n/cluster-summary.ts';
import { shortEventText } from '#web/shared/text/event-text.ts';

/** One sample per event type. A missing type is a compile error. */
const FACTS: { readonly [T in FeedEvent['type']]: Extract<FeedEvent, { readonly type: T }> } = {
  'election-timeout': {
    type: 'election-timeout',
    afterMicros: 1_310_000,
    ticks: 13,
    skipped: false,
  },
  'became-follower': { type: 'became-follower', lead: 'etcd-2' },
  'became-pre-candidate': { type: 'became-pre-candidate' },
  'became-candidate': { type: 'became-candidate' },
  'became-leader': { type: 'became-leader', votes: 2, voters: 3 },
  'stepped-down': {
    type: 'stepped-down',
    reason: 'quorum-lost',
    byMember: undefined,
    newTerm: undefined,
  },
  'vote-granted': { type: 'vote-granted', to: 'etcd-2', pre: false },
  'leader-refused': {
    type: 'leader-refused',
    to: 'etcd-2',
    kind: 'MsgHeartbeat',
    staleTerm: 2,
    ownTerm: 3,
  },
  'vote-refused': {
    type: 'vote-refused',
    to: 'etcd-2',
    pre: false,
    reason: 'already-voted',
    votedFor: 'etcd-3',
  },
  appended: { type: 'appended', index: 5, count: 1, label: 'put a b' },
  replicated: { type: 'replicated', index: 5, count: 2, to: ['etcd-2', 'etcd-3'] },
  acknowledged: { type: 'acknowledged', index: 5, from: 'etcd-2' },
  'append-refused': { type: 'append-refused', index: 5, hint: 3, from: 'etcd-2', missing: true },
  truncated: { type: 'truncated', from: 5, existingTerm: 2, newTerm: 3 },
  committed: { type: 'committed', index: 5, holders: ['etcd-1', 'etcd-2'] },
  applied: { type: 'applied', index: 5, label: 'put a', revision: 2 },
  saved: { type: 'saved', bytes: 120, lastIndex: 5 },
  forwarded: { type: 'forwarded', to: 'etcd-1', label: 'put a b' },
  request: { type: 'request', client: 'you', label: 'put a b' },
  'lease-expired': { type: 'lease-expired', key: 'a' },
  answered: { type: 'answered', client: 'you', label: 'put a b', ok: true, error: '', revision: 2 },
  'request-failed': {
    type: 'request-failed',
    label: 'put a 1',
    kind: 'timed-out',
    reason: { type: 'no-quorum', member: 'etcd-2' },
  },
  'write-settled': {
    type: 'write-settled',
    label: 'put a 1',
    kind: 'timed-out',
    reason: undefined,
    result: { type: 'lost' },
  },
  'request-waiting': {
    type: 'request-waiting',
    label: 'watch a',
    reason: { type: 'frozen', member: 'etcd-2' },
  },
  'request-resumed': {
    type: 'request-resumed',
    label: 'watch a',
    reason: { type: 'slow-link', from: 'you', to: 'etcd-2' },
  },
  'read-stale': {
    type: 'read-stale',
    label: 'get a',
    reason: undefined,
    member: 'etcd-2',
    latest: 4,
    isCertain: true,
  },
  'watch-created': { type: 'watch-created', client: 'you', label: 'a', startRevision: 0 },
  'watch-fired': { type: 'watch-fired', client: 'you', revision: 2, events: 1 },
  'watch-cancelled': { type: 'watch-cancelled', client: 'you', reason: 'compacted' },
  'snapshot-sent': { type: 'snapshot-sent', to: 'etcd-2', index: 5 },
  'snapshot-applied': { type: 'snapshot-applied', index: 5 },
  'log-compacted': { type: 'log-compacted', index: 5 },
  recovered: { type: 'recovered', entries: 5, lastIndex: 5, commit: 5 },
  started: { type: 'started', incarnation: 2 },
  killed: { type: 'killed', powerLoss: false },
  frozen: { type: 'frozen' },
  thawed: { type: 'thawed' },
  wiped: { type: 'wiped' },
  crashed: { type: 'crashed', reason: 'assertion' },
  stopped: { type: 'stopped', reason: 'assertion' },
  'crash-armed': { type: 'crash-armed', point: 'raftBeforeSave', powerLoss: false },
  'crash-point': { type: 'crash-point', point: 'raftAfterWALRelease', powerLoss: true },
  'disk-changed': {
    type: 'disk-changed',
    setting: 'walLatency=2000..8000us full=true tear=12 corrupt=random',
  },
  'clock-changed': { type: 'clock-changed', setting: 'rate=1.2 jump=-5000000us' },
  'timer-set': { type: 'timer-set', ticks: 10 },
  'client-changed': { type: 'client-changed', client: 'you', blind: true },
  retried: { type: 'retried', client: 'you', endpoint: '127.0.0.1:2379' },
  partitioned: { type: 'partitioned', sides: [['etcd-1'], ['etcd-2', 'etcd-3']] },
  action: { type: 'action', kind: 'repaired', cleared: ['disk'], restarted: ['etcd-1'] },
  healed: { type: 'healed' },
  'link-changed': {
    type: 'link-changed',
    from: 'etcd-1',
    to: 'etcd-2',
    setting: 'cut=true bandwidth=1000',
  },
  'message-lost': {
    type: 'message-lost',
    from: 'etcd-1',
    to: 'etcd-2',
    kind: 'MsgApp',
    reason: 'cut',
  },
  command: { type: 'command', line: 'play heal' },
  'ticks-lost': { type: 'ticks-lost', count: 2 },
  violated: { type: 'violated', property: 'election safety', detail: 'two leaders in term 3' },
};

const VARIANTS: readonly FeedEvent[] = [
  ...Object.values(FACTS),
  { type: 'became-follower', lead: undefined },
  { type: 'stepped-down', reason: 'higher-term', byMember: 'etcd-2', newTerm: 4 },
  { type: 'stepped-down', reason: 'rejected', byMember: 'etcd-2', newTerm: 4 },
  { type: 'stepped-down', reason: 'removed', byMember: undefined, newTerm: undefined },
  { type: 'vote-granted', to: 'etcd-2', pre: true },
  ...(['log-behind', 'lease', 'lower-term'] as const).map((reason): FeedEvent => ({
    type: 'vote-refused',
    to: 'etcd-2',
    pre: true,
    reason,
    votedFor: undefined,
  })),
  {
    type: 'answered',
    client: 'you',
    label: 'put a b',
    ok: false,
    error: 'etcdserver: request timed out',
    revision: 0,
  },
  { type: 'started', incarnation: 1 },
  { type: 'killed', powerLoss: true },
  {
    type: 'answered',
    client: 'you',
    label: '',
    ok: true,
    error: '',
    revision: 2,
    mayStillFail: true,
  },
];

const item = (fact: FeedEvent): FeedItem => ({
  seq: 1,
  id: 1,
  cause: 0,
  at: 0,
  member: 'etcd-1',
  term: 3,
  fact,
});

const NOTICES: readonly Notice[] = [
  { type: 'no-storage', detail: 'd' },
  { type: 'second-tab' },
  { type: 'run-elsewhere' },
  { type: 'run-rebuilt' },
  { type: 'run-named', change: { type: 'later', name: 'a', other: 'b' } },
  { type: 'run-missing' },
  { type: 'run-unavailable' },
  { type: 'run-too-large' },
  { type: 'plans-restored', isSaved: true },
  { type: 'replay-too-large', at: 1000 },
  { type: 'restored', now: 1000 },
  { type: 'restored', now: 1000, older: 'goes-on' },
  { type: 'restored', now: 1000, older: 'played-again' },
  { type: 'other-engine', made: '1', present: '2', isWhole: true },
  { type: 'older-past', since: 1000, isLost: false },
  { type: 'older-past', since: 1000, isLost: true },
  { type: 'stored-run-broken', detail: 'd' },
  { type: 'bad-link', detail: 'd' },
  { type: 'replay-differs', report: 'r' },
  { type: 'engine-failed', member: undefined, detail: 'd', report: 'r' },
];

const HEADLINES: readonly Headline[] = [
  { type: 'booting' },
  { type: 'no-leader', electing: [], quorumPossible: true, rescue: [] },
  { type: 'no-leader', electing: ['etcd-1'], quorumPossible: true, rescue: [] },
  { type: 'no-leader', electing: [], quorumPossible: false, rescue: [] },
  { type: 'no-leader', electing: [], quorumPossible: true, rescue: [], splitTerm: 3 },
  { type: 'leader', leader: 'etcd-1', term: 2, commit: 9, stale: ['etcd-3'] },
];

/** Lists every key path in a catalog with its value's type. */
function paths(value: unknown, at = ''): readonly string[] {
  if (Array.isArray(value)) return [`${at}[${value.length}]`];
  if (typeof value !== 'object' || value === null) return [`${at}: ${typeof value}`];
  return Object.entries(value).flatMap(([name, each]) => paths(each, `${at}.${name}`));
}

const strings = (value: unknown): readonly string[] =>
  typeof value === 'string'
    ? [value]
    : typeof value === 'object' && value !== null
      ? Object.values(value).flatMap(strings)
      : [];

describe.each<readonly [string, LocaleMessages]>([
  ['English', english],
  ['Chinese', chinese],
])('%s catalog', (_, messages) => {
  it('has no empty messages', () => {
    for (const text of strings(messages)) expect(text.trim()).not.toBe('');
  });

  it.each(VARIANTS.map((fact) => [fact.type, fact] as const))(
    'has a sentence for %s',
    (__, fact) => {
      const sentence = messages.fact(item(fact));
      expect(sentence.actor).not.toBe('');
      expect(sentence.text.trim()).not.toBe('');
      expect(sentence.text).not.toMatch(/undefined|NaN|\[object|your $/);
    },
  );

  it('has a headline and a notice for every case', () => {
    for (const headline of HEADLINES) {
      const phrase = messages.headline({
        headline,
        broken: undefined,
        claims: undefined,
        isHalted: false,
        rivals: [],
        removed: [],
        dead: ['etcd-2'],
        crashed: [],
        frozen: [],
        cutOff: ['etcd-3'],
        unlinked: [],
      });
      expect(toPlainText(phrase)).not.toMatch(/^$|undefined/);
    }
    for (const notice of NOTICES) expect(messages.notices.text(notice)).not.toBe('');
  });
});

describe('English and Chinese catalogs', () => {
  it('have the same keys', () => {
    // The number of a term's forms depends on the language.
    const isKey = (path: string): boolean => !/^\.glossary\.of\..*\.(?:aliases|common)/.test(path);
    expect(paths(chinese).filter(isKey)).toEqual(paths(english).filter(isKey));
  });

  it('keep the English Raft terms alongside the Chinese ones', () => {
    const labels = localizeTerms(english.glossary.of, chinese.glossary.of).map(
      ({ label }) => label,
    );
    // The data views have a separate catalog.
    const catalogs = [chinese, chineseData, chineseNewCluster, chineseShareDialog];
    const text = [...catalogs.flatMap(strings), ...labels].join(' ');
    for (const term of [
      'term',
      'log',
      'commit',
      'revision',
      'Heartbeat',
      'AppendEntries',
      'RequestVote',
      'InstallSnapshot',
      'lease',
      'watch',
    ])
      expect(text).toContain(term);
  });
});

describe('event and headline sentences', () => {
  it.each([english, chinese])(
    'caption every event in one short sentence ($languageName)',
    (messages) => {
      for (const fact of Object.values(FACTS)) {
        const text = messages.events.sentence(shortEventText(item(fact), messages));
        expect(text).toMatch(/^\S[^\n]*[^.。][.。]$/u);
        expect(text).not.toMatch(/undefined| {2}|\p{Script=Han} \p{Script=Han}/u);
      }
    },
  );

  it.each([english, chinese])(
    'name the members that lack an entry only once it is committed ($languageName)',
    ({ caption }) => {
      expect(caption.outcome('x=fig', false, ['etcd-1'])).not.toContain('etcd-1');
      expect(caption.outcome('x=fig', true, ['etcd-1'])).toContain('etcd-1');
    },
  );

  it('include the actor, action, reason and citation', () => {
    expect(english.fact(item(FACTS['became-leader']))).toEqual({
      actor: 'etcd-1',
      text: 'became leader in term 3 with 2 of 3 votes',
      short: 'etcd-1 won the election for term 3 with 2 of 3 votes',
      rule: 'Raft §5.2',
    });
    expect(english.fact(item(FACTS['vote-refused'])).text).toBe(
      'rejected etcd-2’s vote request: it already voted for etcd-3 in this term',
    );
    expect(english.fact(item(FACTS.committed)).text).toBe(
      'committed up to index 5: etcd-1 and etcd-2 have it, forming a quorum',
    );
    expect(english.fact(item(FACTS['election-timeout'])).text).toContain(
      '13 ticks without a leader, about 1.31 s',
    );
  });

  it('do not blame the network for messages missed by a stopped member', () => {
    const missed = item({
      ...FACTS['message-lost'],
      kind: 'MsgApp',
      from: 'etcd-1',
      to: 'etcd-2',
      reason: 'dead',
    });
    expect(shortEventText(missed, english)).toBe(
      'etcd-2 missed an AppendEntries request from etcd-1: it is not running',
    );
    expect(chinese.fact(missed).actor).toBe('etcd-2');
  });

  it('report a violated guarantee before the leader, however old the violation', () => {
    const view = (property: SafetyProperty, since: number): SafetyView => ({
      property,
      group: 'raft',
      state: 'violated',
      since,
      checks: 3,
      violation: undefined,
    });
    const headline: Headline = { type: 'leader', leader: 'etcd-4', term: 3, commit: 18, stale: [] };
    const safety = [view('log-matching', 900_000), view('election-safety', 330_000)];
    const situation = summarizeCluster({ headline, members: [], partition: [], safety });
    expect(toPlainText(english.headline(situation))).toBe(
      'Guarantee violated at 0.330 s: “Election safety”, and one more guarantee. etcd-4 is leader in term 3. Commit index: 18.',
    );
    expect(toPlainText(chinese.headline(situation))).toContain('0.330 s 时保证被破坏：“选举安全');
  });

  it('emphasize member names and numbers in the headline', () => {
    const headline: Headline = { type: 'leader', leader: 'etcd-4', term: 3, commit: 18, stale: [] };
    const phrase = english.headline({
      headline,
      broken: undefined,
      claims: undefined,
      isHalted: false,
      rivals: [],
      removed: [],
      dead: [],
      crashed: [],
      frozen: [],
      cutOff: ['etcd-1', 'etcd-2'],
      unlinked: [],
    });
    expect(toPlainText(phrase)).toBe(
      'etcd-4 is leader in term 3. Commit index: 18. etcd-1 and etcd-2 are partitioned.',
    );
    expect(phrase.filter((part) => part.type === 'bold').map((part) => part.text)).toEqual([
      'etcd-4',
      '3',
      '18',
      'etcd-1 and etcd-2',
    ]);
  });

  it('mention a leader that does not have a quorum yet', () => {
    const headline: Headline = {
      type: 'no-leader',
      electing: [],
      quorumPossible: true,
      rescue: [],
    };
    const phrase = english.headline({
      headline,
      broken: undefined,
      claims: { name: 'etcd-4', term: 3, isFrozen: false },
      isHalted: false,
      rivals: [],
      removed: [],
      dead: [],
      crashed: [],
      frozen: [],
      cutOff: [],
      unlinked: [],
    });
    expect(toPlainText(phrase)).toBe('etcd-4 is leader in term 3, but has no quorum.');
  });

  it.each([
    [
      'the minority, though it has the leader yet',
      [
        ['a', 'b'],
        ['c', 'd', 'e'],
      ],
      'a',
      ['a', 'b'],
    ],
    [
      'the same one after the next election',
      [
        ['a', 'b'],
        ['c', 'd', 'e'],
      ],
      'c',
      ['a', 'b'],
    ],
    [
      'the same one while nobody leads',
      [
        ['a', 'b'],
        ['c', 'd', 'e'],
      ],
      undefined,
      ['a', 'b'],
    ],
    [
      'those without the leader, where no side has a majority',
      [['a'], ['b', 'c'], ['d', 'e']],
      'd',
      ['a', 'b', 'c'],
    ],
  ])('report as cut off: %s', (_what, partition, leader, cutOff) => {
    const headline: Headline =
      leader === undefined
        ? { type: 'booting' }
        : { type: 'leader', leader, term: 2, commit: 1, stale: [] };
    const members = partition.flat().map((name) => ({ ...DEFAULT_MEMBER_VIEW, name }));
    expect(summarizeCluster({ headline, members, partition, safety: [] }).cutOff).toEqual(cutOff);
  });

  it('report a stopped member as down but not as cut off', () => {
    const members = ['a', 'b', 'c'].map(
      (name) => ({ ...DEFAULT_MEMBER_VIEW, name, life: name === 'a' ? 'dead' : 'up' }) as const,
    );
    const situation = summarizeCluster({
      headline: { type: 'booting' },
      members,
      partition: [['a'], ['b', 'c']],
      safety: [],
    });
    expect(situation).toMatchObject({ dead: ['a'], cutOff: [] });
  });
});

describe('formatting helpers', () => {
  it('format durations, times and speeds', () => {
    expect([1_310_000, 150_000, 2_400, 800].map(formatShortDuration)).toEqual([
      '1.31 s',
      '150 ms',
      '2.4 ms',
      '800 µs',
    ]);
    expect(formatTime(4_811_000)).toBe('4.811');
    expect([1, 0.02, 10, 0].map(formatSpeed)).toEqual(['1×', '1/50×', '10×', '0×']);
  });

  it('join nonempty phrases with a separator', () => {
    expect(toPlainText(joinRichText([richText`a ${1}`, [], richText`b`], ' '))).toBe('a 1 b');
  });
});
