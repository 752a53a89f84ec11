/** Tests the caption under the headline, which must stay readable and describe each step. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LOAD_CLIENT } from '#base/load-client.ts';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { MemberView, MessageView } from '#protocol/frame.ts';
import type { SafetyView } from '#protocol/safety.ts';
import {
  EMPTY_CAPTION,
  updateCaption,
  type CaptionInput,
  type CaptionState,
} from '#web/features/cluster/newest-event.ts';

const APPENDED: FeedEvent = { type: 'appended', index: 9, count: 1, label: 'put a 1' };
const SAVED: FeedEvent = { type: 'saved', bytes: 40, lastIndex: 9 };
const APPLIED: FeedEvent = { type: 'applied', index: 9, label: 'put a 1', revision: 2 };
const COMMITTED: FeedEvent = { type: 'committed', index: 9, holders: ['etcd-1', 'etcd-2'] };

const item = (seq: number, fact: FeedEvent, at = seq): FeedItem => ({
  seq,
  id: seq,
  cause: 0,
  at,
  member: 'etcd-1',
  term: 2,
  fact,
});
const seen = (feed: readonly FeedItem[], rest: Partial<CaptionInput> = {}): CaptionInput => ({
  generation: 1,
  feed,
  now: feed.at(-1)?.at ?? 0,
  playing: true,
  messages: [],
  members: [],
  safety: [],
  headline: { type: 'booting' },
  ...rest,
});
const captionType = ({ event }: CaptionState): string | undefined =>
  event?.type === 'fact' ? event.item.fact.type : event?.type;
const heartbeat: MessageView = {
  id: 5,
  from: 'etcd-1',
  to: 'etcd-2',
  kind: 'heartbeat',
  sentAt: 10,
  arrivesAt: 20,
  lost: undefined,
  term: 2,
  entries: 0,
  fields: [],
};

describe('latest event caption', () => {
  it('stays long enough to be read, then shows the most important new event', () => {
    const first = updateCaption(EMPTY_CAPTION, seen([item(1, APPENDED)]), 0);
    const feed = [item(1, APPENDED), item(2, SAVED), item(3, APPLIED)];
    const soon = updateCaption(first, seen(feed), 100);
    expect(captionType(soon)).toBe('appended');
    expect(captionType(updateCaption(soon, seen(feed), 2_000))).toBe('saved');
  });

  it.each([
    ['the same sequence numbers', 1],
    ['fewer events', 5],
  ])('shows the event of a branch that ends later and has %s', (_, seq) => {
    const paused = { playing: false, branch: 0, now: 15, messages: [heartbeat] };
    const first = updateCaption(EMPTY_CAPTION, seen([item(seq, COMMITTED)], paused), 0);
    const killed = item(1, { type: 'killed', powerLoss: false });
    const other = seen([killed], { playing: false, branch: 1, now: 900 });
    expect(captionType(updateCaption(first, other, 100))).toBe('killed');
  });

  it('does not change when nothing happens', () => {
    const first = updateCaption(EMPTY_CAPTION, seen([item(1, APPENDED)]), 0);
    const later = updateCaption(first, seen([item(1, APPENDED)], { now: 900 }), 60_000);
    expect(later.event).toBe(first.event);
  });

  it('updates immediately after a step with its most important event', () => {
    const before = updateCaption(EMPTY_CAPTION, seen([item(1, SAVED)], { playing: false }), 0);
    const feed = [item(1, SAVED), item(2, APPENDED), item(3, COMMITTED, 7), item(4, APPLIED, 7)];
    expect(captionType(updateCaption(before, seen(feed, { playing: false }), 1))).toBe('committed');
  });

  it('describes a message when the step did nothing else', () => {
    const feed = [item(1, SAVED)];
    const before = updateCaption(EMPTY_CAPTION, seen(feed, { playing: false, now: 9 }), 0);
    const sent = updateCaption(
      before,
      seen(feed, { playing: false, now: 10, messages: [heartbeat] }),
      1,
    );
    expect(captionType(sent)).toBe('sent');
    expect(captionType(updateCaption(sent, seen(feed, { playing: false, now: 20 }), 2))).toBe(
      'arrived',
    );
  });

  it('tells the start of a quick election, and then rests on its result', () => {
    const feed = [
      item(1, { type: 'became-pre-candidate' }),
      item(2, { type: 'became-candidate' }),
      item(3, { type: 'became-leader', votes: 2, voters: 3 }),
      item(4, SAVED),
      item(5, COMMITTED),
    ];
    let state = updateCaption(EMPTY_CAPTION, seen(feed.slice(0, 1)), 0);
    const told = [2, 3, 5].map((count, at) => {
      state = updateCaption(state, seen(feed.slice(0, count)), 100 + at * 2_000);
      return captionType(state);
    });
    expect(told).toEqual(['became-candidate', 'became-leader', 'became-leader']);
  });

  it('names a new leader, and its death, in the frame that shows them', () => {
    const feed = [
      item(1, { type: 'became-candidate' }),
      item(2, { type: 'became-leader', votes: 2, voters: 3 }),
      item(3, { type: 'killed', powerLoss: false }),
    ];
    let state = EMPTY_CAPTION;
    for (const { seq, fact } of feed) {
      state = updateCaption(state, seen(feed.slice(0, seq)), 0);
      expect(captionType(state)).toBe(fact.type);
    }
  });

  it('keeps the outcome when the run is paused, or opened, after it', () => {
    const feed = [item(1, COMMITTED), item(2, SAVED), item(3, APPLIED)];
    const running = updateCaption(
      EMPTY_CAPTION,
      seen(feed.slice(0, 1), { messages: [heartbeat] }),
      0,
    );
    const paused = seen(feed, { playing: false, now: 20 });
    for (const before of [running, EMPTY_CAPTION])
      expect(captionType(updateCaption(before, paused, 5_000))).toBe('committed');
  });

  it('replaces an older commit without waiting for it to be read', () => {
    const feed = [item(1, COMMITTED), item(2, { ...COMMITTED, index: 10 })];
    const first = updateCaption(EMPTY_CAPTION, seen(feed.slice(0, 1)), 0);
    expect(updateCaption(first, seen(feed), 300).event).toMatchObject({ item: feed[1] });
  });

  it('tells a commit before the success that comes in the same frame', () => {
    const answered = { type: 'answered', client: 'you', label: 'put a 1', ok: true } as const;
    const feed = [
      item(1, APPENDED),
      item(2, COMMITTED),
      item(3, { ...answered, error: '', revision: 2, isKeyWrite: true }, 2),
    ];
    let state = updateCaption(EMPTY_CAPTION, seen(feed.slice(0, 1)), 0);
    const told = [500, 1_000, 2_500, 9_000].map((wall) => {
      state = updateCaption(state, seen(feed), wall);
      return captionType(state);
    });
    expect(told).toEqual(['committed', 'committed', 'answered', 'answered']);
  });

  it('keeps a result while generated traffic commits', () => {
    const feed = [
      item(1, { type: 'killed', powerLoss: false }),
      item(2, { type: 'command', line: 'play traffic start' }),
      item(3, { type: 'request', client: LOAD_CLIENT, label: 'put a 1' }, 1e6),
      item(4, APPENDED, 1e6),
      item(5, COMMITTED, 2e6),
    ];
    const first = updateCaption(EMPTY_CAPTION, seen(feed.slice(0, 1)), 0);
    expect(updateCaption(first, seen(feed), 5_000).event).toBe(first.event);
  });

  it('follows a rewind and resets for a new run', () => {
    const feed = [item(1, APPENDED), item(2, COMMITTED)];
    const end = updateCaption(EMPTY_CAPTION, seen(feed), 0);
    expect(captionType(updateCaption(end, seen(feed.slice(0, 1), { playing: false }), 1))).toBe(
      'appended',
    );
    expect(captionType(updateCaption(end, seen([], { generation: 2 }), 1))).toBeUndefined();
  });
});

describe('after a write that an isolated member missed', () => {
  const write = { index: 9, term: 2, kind: 'normal', label: 'fruit=fig' } as const;
  const cells = [{ ...write, committed: true, applied: true, stable: true }];
  const member = (name: string, hasWrite: boolean): MemberView => ({
    ...DEFAULT_MEMBER_VIEW,
    name,
    role: name === 'etcd-2' ? 'leader' : 'follower',
    lastIndex: hasWrite ? 9 : 8,
    log: { compactedTo: 0, bootstrapTo: 8, cells: hasWrite ? cells : [] },
  });
  const voters = ['etcd-1', 'etcd-2', 'etcd-3'];
  const cluster = (isHealed: boolean): Partial<CaptionInput> => ({
    members: voters.map((name) => member(name, isHealed || name !== 'etcd-1')),
    membership: { voters, learners: [], quorum: 2, unstarted: [], removed: [], voterCounts: {} },
    headline: { type: 'leader', leader: 'etcd-2', term: 2, commit: 9, stale: [] },
  });
  const lost: FeedEvent = {
    type: 'message-lost',
    from: 'etcd-2',
    to: 'etcd-1',
    kind: 'MsgHeartbeat',
    reason: 'cut',
  };
  const facts: readonly FeedEvent[] = [
    COMMITTED,
    {
      type: 'answered',
      client: 'you',
      label: 'put fruit fig',
      ok: true,
      error: '',
      revision: 2,
      isKeyWrite: true,
    },
    lost,
    lost,
    { type: 'became-candidate' },
    lost,
    { type: 'healed' },
    { type: 'replicated', index: 9, count: 1, to: ['etcd-1'] },
    APPLIED,
  ];
  const feed = facts.map((fact, at) => item(at + 1, fact, (at + 1) * 1e6));

  it('the caption rests on the outcome, and follows it after the partition heals', () => {
    let state = EMPTY_CAPTION;
    const told = [1, 2, 3, 4, 5, 6, 7, 9, 9].map((count, at) => {
      state = updateCaption(state, seen(feed.slice(0, count), cluster(count > 7)), at * 2_000);
      return state.event?.type === 'outcome' ? state.event.lacking : captionType(state);
    });
    const missed = Array.from({ length: 4 }, () => ['etcd-1']);
    expect(told).toEqual(['committed', 'answered', ...missed, 'healed', 'applied', []]);
  });

  it('the caption does not present a write that failed to apply as a plain commit', () => {
    const label = 'put fruit fig';
    const error = 'etcdserver: requested lease not found';
    const failed = [
      item(1, { type: 'applied', index: 9, label, revision: 1 }, 1e6),
      item(2, { type: 'answered', client: 'you', label, ok: false, error, revision: 1 }, 1e6),
      ...feed.slice(2, 6),
    ].map((each) => ({ ...each, term: 2 }));
    const input = seen(failed, { ...cluster(false), playing: false, now: 6_500_000 });
    expect(updateCaption(EMPTY_CAPTION, input, 0).event?.type).not.toBe('outcome');
  });

  it('a write of the cluster, such as a lease expiry, replaces a failure', () => {
    const stopped = {
      type: 'request-failed',
      label: 'lease keep-alive 1',
      kind: 'stopped',
      reason: undefined,
    } as const;
    const expiry = [
      item(1, stopped),
      item(2, { ...APPENDED, label: '' }, 3e6),
      item(3, COMMITTED, 3e6),
    ];
    const input = seen(expiry, { ...cluster(true), now: 4e6 });
    expect(captionType(updateCaption(EMPTY_CAPTION, input, 0))).toBe('outcome');
  });

  it('the entry that a restarted member publishes does not interrupt its caption', () => {
    const restart = [
      item(1, { type: 'started', incarnation: 2 }),
      item(2, { ...APPENDED, index: 10, label: '' }),
      item(3, { ...COMMITTED, index: 10 }),
    ];
    const first = updateCaption(EMPTY_CAPTION, seen(restart.slice(0, 1), cluster(true)), 0);
    expect(updateCaption(first, seen(restart, cluster(true)), 2_000).event).toBe(first.event);
  });

  it('a paused page opens on the outcome', () => {
    const input = seen(feed.slice(0, 6), { ...cluster(false), playing: false, now: 6_500_000 });
    expect(updateCaption(EMPTY_CAPTION, input, 0).event).toMatchObject({
      entry: { label: 'fruit=fig' },
      isCommitted: true,
      lacking: ['etcd-1'],
    });
  });

  describe('an idle page', () => {
    const opened = seen(feed.slice(0, 2), { ...cluster(false), now: 3e6 });

    it('does not reread the feed while only time and election timers advance', () => {
      let reads = 0;
      const counted = new Proxy(opened.feed, {
        get: (target, key) => {
          if (key === '0') reads++;
          return Reflect.get(target, key) as unknown;
        },
      });
      const frame = (at: number): CaptionInput => ({
        ...opened,
        feed: counted,
        now: opened.now + at,
        members: opened.members.map((each) => ({
          ...each,
          timer: { startedAt: at, firesAt: at + 1e6, ticks: 10 },
        })),
      });
      const resting = updateCaption(updateCaption(EMPTY_CAPTION, frame(0), 0), frame(1), 2_000);
      reads = 0;
      expect(updateCaption(resting, frame(2), 2_016).event).toBe(resting.event);
      expect(reads).toBe(0);
    });

    it('shows the same captions as a page that rereads the feed on every frame', async () => {
      type Change = (input: CaptionInput) => Partial<CaptionInput>;
      const property = 'election-safety';
      const broken: SafetyView = {
        property,
        group: 'raft',
        state: 'violated',
        since: 0,
        checks: 1,
        violation: undefined,
      };
      const added: readonly FeedEvent[] = [
        ...facts,
        APPENDED,
        {
          type: 'answered',
          client: 'you',
          label: 'get a',
          ok: false,
          error: 'no leader',
          revision: 0,
        },
        { type: 'violated', property, detail: '' },
      ];
      const changes: readonly Change[] = [
        ...added.map((fact): Change => ({ feed: old, now }) => ({
          feed: [...old, item(old.length + 1, fact, now)],
        })),
        () => ({ members: cluster(true).members ?? [] }),
        () => ({ members: opened.members }),
        ({ members }) => ({ members: members.slice(0, -1) }),
        ({ membership }) =>
          membership
            ? {
                membership: {
                  ...membership,
                  removed: membership.removed.length > 0 ? [] : ['etcd-1'],
                },
              }
            : {},
        ({ headline }) => ({
          headline: headline.type === 'leader' ? { type: 'booting' } : opened.headline,
        }),
        ({ safety }) => ({ safety: safety.length === 0 ? [broken] : [] }),
        ({ playing }) => ({ playing: !playing }),
        ({ messages }) => ({ messages: messages.length === 0 ? [heartbeat] : [] }),
        ({ generation }) => ({ generation: generation + 1 }),
        ({ feed: old, now }) => ({ now: old.at(-1)?.at ?? now }),
      ];
      /** A change, followed by frames in which only wall-clock and virtual time pass. */
      const step = fc.tuple(
        fc.constantFrom(...changes),
        fc.array(fc.tuple(fc.constantFrom(16, 900, 2_000), fc.constantFrom(0, 90_000, 1e6)), {
          maxLength: 6,
        }),
      );
      let rests = 0;
      const compare = fc.property(fc.array(step, { minLength: 20, maxLength: 30 }), (steps) => {
        let [input, wall, state, reference] = [opened, 0, EMPTY_CAPTION, EMPTY_CAPTION];
        for (const [change, frames] of steps) {
          input = { ...input, ...change(input) };
          for (const [millis, micros] of [[16, 0] as const, ...frames]) {
            [input, wall] = [{ ...input, now: input.now + micros }, wall + millis];
            state = updateCaption(state, input, wall);
            reference = updateCaption({ ...reference, restsOn: undefined }, input, wall);
            if (state.restsOn !== undefined) rests++;
            const [actual, expected] = [state, reference].map((each) =>
              JSON.stringify([each.event, each.since, each.seen]),
            );
            if (actual !== expected) expect(actual).toBe(expected);
          }
        }
      });
      await fc.assert(compare, { seed: 1, numRuns: 60, endOnFailure: true });
      expect(rests).toBeGreaterThan(500);
    });
  });
});
