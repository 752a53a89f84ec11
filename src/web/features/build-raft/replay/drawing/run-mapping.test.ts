import { describe, expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import type {
  Effect,
  HandlerEvent,
  LogEntry,
  RaftMessage,
  RaftState,
} from '#protocol/build-raft/handler.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';
import { clientViews, memberViews } from '#web/features/build-raft/replay/drawing/member-views.ts';
import { flightsAt, messageViews } from '#web/features/build-raft/replay/drawing/message-views.ts';
import {
  driftAt,
  indexRun,
  lostFlights,
  positionAt,
  type RunIndex,
} from '#web/features/build-raft/replay/drawing/run-index.ts';
import { timelineItems } from '#web/features/build-raft/replay/drawing/timeline-items.ts';
import { fieldsOf, stateRows } from '#web/features/build-raft/replay/drawing/value-text.ts';
import {
  describeChanges,
  describeEvent,
} from '#web/features/build-raft/replay/events/describe-event.ts';
import {
  describeUnsaved,
  storageNotes,
} from '#web/features/build-raft/replay/events/describe-storage.ts';
import { timelineScene } from '#web/features/timeline/drawing/timeline-scene.ts';
import { englishRunViewer as text } from '#i18n/en/run-viewer.ts';

const members = ['s1', 's2', 's3'];
const request = {
  clientId: 'c1',
  seq: 1,
  operation: { type: 'put', key: 'x', value: '1' },
} as const;
const NO_OP: LogEntry = { term: 1, command: null };

function state(
  currentTerm: number,
  volatile: Partial<RaftState['volatile']> = {},
  votedFor: string | null = null,
  entries: readonly LogEntry[] = [],
): RaftState {
  const rest = { leaderId: null, nextIndex: {}, matchIndex: {}, extra: {} };
  return {
    persistent: { currentTerm, votedFor, log: [{ term: 0, command: null }, ...entries], extra: {} },
    volatile: { role: 'follower', commitIndex: 0, lastApplied: 0, ...rest, ...volatile },
  };
}

/** An event's time is ten times its ID. */
const ran = (
  id: number,
  member: string,
  event: HandlerEvent,
  rest: Partial<HandlerRan> = {},
): HandlerRan => ({
  type: 'handler',
  id,
  at: 10 * id,
  member,
  event,
  cause: undefined,
  before: state(0),
  after: state(0),
  effects: [],
  ...rest,
});
const send = (to: string, message: RaftMessage): Effect => ({ type: 'send', to, message });
const from = (sender: string, message: RaftMessage): HandlerEvent => ({
  type: 'message',
  from: sender,
  message: structuredClone(message),
});
const START = { type: 'start' } as const;
const ASK = { type: 'RequestVote', term: 1 };
const GRANT = { type: 'RequestVoteReply', term: 1, voteGranted: true };
const candidate = state(1, { role: 'candidate' }, 's1');
const leader = state(1, { role: 'leader', commitIndex: 1 }, 's1', [
  NO_OP,
  { term: 1, command: request },
]);

const events: readonly RunEvent[] = [
  ran(1, 's1', START, { effects: [{ type: 'setTimer', name: 'election', ms: 30 }] }),
  ran(2, 's2', START),
  ran(
    4,
    's1',
    { type: 'timer', name: 'election' },
    {
      after: candidate,
      effects: [
        { type: 'debug', text: 'go', line: 3 },
        { ...send('s2', ASK), line: 7 },
        send('s3', ASK),
      ],
    },
  ),
  ran(5, 's2', from('s1', ASK), {
    cause: 4,
    after: state(1, {}, 's1'),
    effects: [send('s1', GRANT)],
  }),
  { type: 'invoke', id: 6, at: 60, request },
  ran(7, 's1', from('s2', GRANT), { cause: 5, before: candidate, after: leader }),
  ran(8, 's1', { type: 'request', request }, { cause: 6, before: leader, after: leader }),
  { type: 'crash', id: 9, at: 90, member: 's1' },
];
const index = indexRun({ members, events });

const membersAt = (position: number) => memberViews(elementAt(index.records, position));
const messagesAt = (run: RunIndex, position: number) =>
  messageViews(run, flightsAt(run, position), elementAt(run.events, position).at);

describe('members', () => {
  it('shows a member that has not started as down', () => {
    expect(membersAt(0).map(({ life }) => life)).toEqual(['up', 'dead', 'dead']);
  });

  it('shows a timer until it fires', () => {
    expect(membersAt(1)[0]?.timer).toMatchObject({ startedAt: 10_000, firesAt: 40_000 });
    expect(membersAt(2)[0]?.timer).toBeUndefined();
  });

  it('counts only the votes that a candidate has received', () => {
    expect(membersAt(3)[0]?.votes.map(({ vote }) => vote)).toEqual([
      'granted',
      'pending',
      'pending',
    ]);
  });

  it('numbers entries from 1 and marks the committed ones', () => {
    expect(membersAt(5)[0]?.log.cells).toMatchObject([
      { index: 1, kind: 'empty', committed: true },
      { index: 2, label: 'x="1"', committed: false },
    ]);
  });

  it('keeps the term and log of a crashed leader, but not its role', () => {
    expect(membersAt(7)[0]).toMatchObject({
      life: 'dead',
      role: 'follower',
      term: 1,
      lastIndex: 2,
    });
  });

  it('shows a client’s request from the moment it begins', () => {
    const activity = (at: number) =>
      clientViews(index.clients, elementAt(index.records, at))[0]?.activity;
    expect([activity(3), activity(4)]).toEqual([undefined, 'x="1"']);
  });
});

describe('messages', () => {
  it('crosses out a message that no event receives', () => {
    expect(messagesAt(index, 2).map(({ to, lost }) => [to, lost !== undefined])).toEqual([
      ['s2', false],
      ['s3', true],
    ]);
    expect(lostFlights(index, 2).map(({ to }) => to)).toEqual(['s3']);
  });

  it('shows a message from the event that sends it to the one that receives it', () => {
    const has = (kind: string) =>
      events.flatMap((_, at) =>
        messagesAt(index, at).some((each) => each.kind === kind) ? at : [],
      );
    expect(has('vote-grant')).toEqual([3, 4, 5]);
    expect(has('call')).toEqual([4, 5, 6]);
  });

  it('does not call the messages of the last event lost', () => {
    expect(lostFlights(indexRun({ members, events: events.slice(0, 3) }), 2)).toEqual([]);
  });

  it('does not call a message lost if the recording stops before it could arrive', () => {
    const simultaneous = [...events.slice(0, 3), ran(10, 's3', START, { at: 40 })];
    expect(lostFlights(indexRun({ members, events: simultaneous }), 2)).toEqual([]);
    expect(lostFlights(indexRun({ members, events, gapsAfter: [4] }), 2)).toEqual([]);
  });

  it('calls a live run’s message lost only once the network has dropped it', () => {
    const live = indexRun({ members, events: events.slice(0, 3) }, [
      { sentBy: 4, to: 's2', arrivesAt: 50 },
    ]);
    expect(lostFlights(live, 2).map(({ to }) => to)).toEqual(['s3']);
    expect(indexRun({ members, events }, [], live)).toEqual(index);
  });

  it('tells apart reordered messages, and lists a duplicate twice', () => {
    const [a, b] = [{ type: 'A' }, { type: 'B' }];
    const run = [
      ran(1, 's1', START, { effects: [send('s2', a), send('s2', b)] }),
      ...[2, 3].map((id) => ran(id, 's2', from('s1', b), { cause: 1 })),
    ];
    const [flights] = indexRun({ members, events: run }).flights;
    expect(flights?.map(({ effect, received }) => [effect, received])).toEqual([
      [0, undefined],
      [1, 1],
      [1, 2],
    ]);
  });

  it.each([
    [{ type: 'AppendEntries', entries: [] }, { kind: 'heartbeat' }],
    [
      { type: 'AppendEntries', entries: [1, 2], prevLogIndex: 4 },
      { kind: 'append', entries: 2, fields: [['index', '4']] },
    ],
    [
      { type: 'AppendEntries', entries: 'many', prevLogIndex: {} },
      { kind: 'append', entries: 0, fields: [] },
    ],
    [{ type: 'RequestVoteReply', granted: true }, { name: 'RequestVoteReply' }],
    [{ type: 'constructor' }, { name: 'constructor' }],
    [{ type: 'x'.repeat(50) }, { name: `${'x'.repeat(23)}…` }],
  ])('draws %j', (message, expected) => {
    const run = indexRun({
      members,
      events: [ran(1, 's1', START, { effects: [send('s2', message)] })],
    });
    expect(messagesAt(run, 0)).toMatchObject([expected]);
  });
});

it('gives each term a band, with the time for which it had a leader', () => {
  expect(timelineItems(index)).toMatchObject([
    { term: 0, leader: undefined },
    { term: 1, from: 40_000, leader: 's1', leaderFrom: 70_000, leaderTo: 90_000 },
    { kind: 'crash', at: 90_000, label: 's1' },
  ]);
});

it('draws no band across a gap, or for the old term of a lagging member after it', () => {
  const inTerm = (id: number, term: number) => ran(id, 's1', START, { after: state(term) });
  const lagging = ran(300, 's2', START, { after: state(1) });
  const cut = [inTerm(0, 2), inTerm(100, 2), lagging, inTerm(400, 9), inTerm(500, 9)];
  const items = timelineItems({ members, events: cut, gapsAfter: [100] });
  const { bands, scale } = timelineScene(items, 5_000_000, 1016);
  expect(bands.map(({ term, x, width }) => [term, x, x + width])).toEqual([
    [2, 0, scale(1_000_000)],
    [9, scale(4_000_000), scale(5_000_000)],
  ]);
});

it('finds the last event at or before a time', () => {
  expect([-5, 39, 40, 1000].map((at) => positionAt(index, at))).toEqual([0, 1, 2, 7]);
});

describe('state', () => {
  it('lists changed fields first, including removed entries', () => {
    const rows = stateRows(
      state(1, { extra: { a: { b: 1, c: 2 } } }, null, [NO_OP]),
      state(1, { extra: { a: { c: 2, b: 5 } } }),
    );
    expect(rows.slice(0, 3)).toEqual([
      { path: 'volatile.extra.a.b', before: '1', after: '5' },
      { path: 'log[1]', before: 't1 null', after: undefined },
      { path: 'currentTerm', before: '1', after: '1' },
    ]);
  });

  it('shows arrays, empty objects and deep objects as JSON', () => {
    expect(fieldsOf({ a: [1], b: {}, c: { d: { e: { f: { g: { h: 1 } } } } } })).toEqual([
      ['a', '[1]'],
      ['b', '{}'],
      ['c.d.e.f.g', '{"h":1}'],
    ]);
  });
});

describe('wording', () => {
  it('names the member, the message and its sender', () => {
    expect(describeEvent(elementAt(events, 3), text)).toBe('s2 receives RequestVote from s1');
  });

  it('reports an overwritten entry as a truncation and an append', () => {
    const after = state(2, {}, null, [NO_OP, { term: 2, command: null }]);
    expect(describeChanges(ran(1, 's2', START, { before: leader, after }), text)).toEqual([
      'follower in term 2',
      'truncates from entry 2',
      'appends entry 2',
      'commit index 0',
    ]);
  });
});

it.each([
  [559, { member: 's1', clock: 'fast', setMs: 559, elapsedMs: 150 }],
  [50, { member: 's1', clock: 'slow', setMs: 50, elapsedMs: 150 }],
  [150.4, undefined],
])('compares a timer of %d ms with the 150 ms after which it fired', (ms, drift) => {
  const effects: Effect[] = [
    { type: 'setTimer', name: 'election', ms: 1 },
    { type: 'setTimer', name: 'election', ms },
    { type: 'setTimer', name: 'heartbeat', ms: 2 },
  ];
  const fired = ran(16, 's1', { type: 'timer', name: 'election' }, { cause: 1 });
  const events = [ran(1, 's1', START, { effects }), fired];
  expect(driftAt(indexRun({ members, events }), 1)).toEqual(drift);
  expect(driftAt(indexRun({ members, events: [fired] }), 0)).toBeUndefined();
});

describe('a snapshot', () => {
  const snapshot = { index: 2, term: 1, store: {}, extra: {} };
  const full = state(1, {}, null, [NO_OP, NO_OP, NO_OP]);
  const after = { ...full, persistent: { ...full.persistent, snapshot } };
  const event = ran(
    1,
    's1',
    { type: 'start' },
    { before: state(1), after, effects: [{ type: 'restore', snapshot }] },
  );

  it('replaces its entries in the drawing and the inspector', () => {
    const [view] = memberViews(elementAt(indexRun({ members, events: [event] }).records, 0));
    expect(view).toMatchObject({ lastIndex: 3, log: { compactedTo: 2, cells: [{ index: 3 }] } });
    const paths = stateRows(after, after).map(({ path }) => path);
    expect(paths.filter((path) => path.startsWith('log'))).toEqual(['log[3 - 2]']);
    expect(paths).toContain('snapshot.index');
  });

  it('is described as restored, and not as appended entries', () => {
    expect(describeChanges(event, text)).toEqual(['restores up to entry 2', 'appends entry 3']);
  });
});

describe('the manual disk', () => {
  const disk = state(1, {}, 's2', [NO_OP, NO_OP]).persistent;
  const after = state(2, { commitIndex: 2 }, 's2', [NO_OP, { term: 2, command: null }]);
  const crashWith = (saved: typeof disk): RunIndex =>
    indexRun({
      members,
      events: [
        ran(1, 's1', { type: 'start' }, { after, disk }),
        { type: 'crash', id: 2, at: 20, member: 's1', disk: saved },
      ],
    });
  const index = crashWith(disk);

  it('marks the vote and the entries that are only in memory', () => {
    const [view] = memberViews(elementAt(index.records, 0));
    expect(view?.log.cells.map(({ stable }) => stable)).toEqual([true, false]);
    expect(storageNotes(index, 0, text)['s1']).toEqual([
      { kind: 'note', text: 'unsaved: vote, entries' },
    ]);
  });

  it('shows the saved state after a crash, and what was lost', () => {
    expect(memberViews(elementAt(index.records, 1))[0]).toMatchObject({
      term: 1,
      log: {
        cells: [{ committed: true }, { term: 1, committed: false, stable: true }],
        overwritten: [{ index: 2, term: 2 }],
      },
    });
    expect(describeUnsaved(index, 1, text)).toBe('lost: vote for s2, entry 2, term 2');
  });

  it('reports no loss if a background write reached the disk before the crash', () => {
    expect(describeUnsaved(crashWith(after.persistent), 1, text)).toBeUndefined();
  });
});
