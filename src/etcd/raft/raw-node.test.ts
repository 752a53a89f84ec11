/**
 * Tests RawNode's contract with the application: Ready, advance, asynchronous storage and input
 * validation.
 */

import { describe, expect, it } from 'vitest';
import { logIndex, NO_NODE, term } from '#base/brand.ts';
import { EMPTY_BYTES, utf8 } from '#base/bytes.ts';
import { createPrng } from '#base/prng.ts';
import { describeReady } from '#etcd/raft/text/describe.ts';
import { formatRaftError } from '#etcd/raft/error.ts';
import { MemoryStorage } from '#etcd/raft/log/memory-storage.ts';
import { APPEND_THREAD, APPLY_THREAD, type Message, type MessageType } from '#etcd/raft/message.ts';
import { RawNode } from '#etcd/raft/raw-node.ts';
import { settingsOf } from '#etcd/raft/start.ts';
import { progressOf } from '#etcd/raft/status.ts';
import {
  entriesOf,
  entry,
  TestNode,
  msgApp,
  msgAppResp,
  msgHeartbeat,
  msgReject,
  msgSnap,
  msgVote,
  msgVoteResp,
  snapshotAt,
} from '#etcd/raft/testing/build.ts';
import type { ConfState } from '#etcd/raft/state.ts';
import { id } from '#etcd/raft/testing/network.ts';

const TO_1 = { from: id(2), to: id(1), term: term(0) };

describe('a single voter', () => {
  it('commits its own entries within three Readys of campaigning', () => {
    const lone = new TestNode({ voters: [1] });
    lone.node.campaign();
    const types: string[] = [];
    while (lone.node.hasReady()) {
      const ready = lone.node.ready();
      types.push(
        `${ready.softState?.role ?? '-'} ${ready.entries.length} ${ready.committedEntries.length} ${ready.mustSync}`,
      );
      if (ready.hardState !== undefined) lone.storage.setHardState(ready.hardState);
      lone.storage.append(ready.entries);
      lone.node.advance();
    }
    expect(types).toEqual(['candidate 0 0 true', 'leader 1 0 true', '- 0 1 false']);
    lone.node.propose(utf8('x'));
    lone.flush();
    expect(lone.status).toMatchObject({ role: 'leader', commit: 2, applied: 2 });
  });
});

describe('a Ready', () => {
  it('reports each change once', () => {
    const lone = new TestNode({ log: [1] });
    expect(lone.node.hasReady()).toBe(false);
    lone.node.step(msgApp({ from: 2, term: 1 }, 1, 1, entriesOf(2, [1, 1]), 2));
    const ready = lone.node.ready();
    expect(ready).toMatchObject({
      softState: { lead: id(2), role: 'follower' },
      hardState: { term: 1, commit: 2 },
      entries: entriesOf(2, [1, 1]),
      mustSync: true,
    });
    expect(ready.committedEntries.map(({ index }) => index)).toEqual([1, 2]);
    lone.storage.append(ready.entries);
    lone.node.advance();
    expect(lone.node.hasReady()).toBe(false);
    expect(describeReady(lone.node.ready())).toBe('<empty Ready>');
  });

  it('cannot be taken again before advance', () => {
    const lone = new TestNode({ log: [1] });
    lone.node.step(msgApp({ from: 2, term: 1 }, 1, 1, entriesOf(2, [1])));
    lone.node.ready();
    expect(() => lone.node.ready()).toThrow('a second Ready was taken without advance');
  });

  it('does not require a sync for a commit index change alone', () => {
    const lone = new TestNode({ log: [1, 1] });
    lone.step(msgApp({ from: 2, term: 1 }, 1, 2));
    lone.node.step(msgApp({ from: 2, term: 1 }, 1, 2, [], 2));
    expect(lone.node.ready()).toMatchObject({ mustSync: false, hardState: { commit: 2 } });
  });

  it('requires a sync for a vote in the current term', () => {
    const lone = new TestNode({ log: [1], term: 2 });
    lone.node.step(msgVote('MsgVote', { from: 3, term: 2 }, 1, 1));
    expect(lone.node.ready()).toMatchObject({
      mustSync: true,
      hardState: { term: 2, vote: id(3) },
      entries: [],
    });
  });

  it('requires a sync for a new term without a vote', () => {
    const lone = new TestNode({ log: [1], term: 2 });
    lone.node.step(msgHeartbeat({ from: 3, term: 3 }));
    expect(lone.node.ready()).toMatchObject({
      mustSync: true,
      hardState: { term: 3, vote: NO_NODE },
      entries: [],
    });
  });

  it('reports entries from an earlier term as durable with their own term', () => {
    const lone = new TestNode({ log: [1], term: 5 });
    lone.step(msgApp({ from: 2, term: 5 }, 1, 1, entriesOf(2, [3, 4])));
    expect(lone.node.state().core.log.unstable.entries).toEqual([]);
    expect(lone.eventsOf('entries-durable')).toEqual([
      { type: 'entries-durable', index: 3, term: 4 },
    ]);
  });

  it('can be peeked without being consumed', () => {
    const lone = new TestNode({ log: [1] });
    lone.node.step(msgApp({ from: 2, term: 1 }, 1, 1, entriesOf(2, [1])));
    const peeked = lone.node.peekReady();
    expect(lone.node.ready()).toEqual(peeked);
  });
});

describe('asynchronous storage', () => {
  const start = (): TestNode =>
    new TestNode({ log: [1], commit: 1, applied: 1, config: { asyncStorageWrites: true } });

  it('sends work to the storage threads with the responses attached', () => {
    const lone = start();
    lone.node.step(msgApp({ from: 2, term: 1 }, 1, 1, entriesOf(2, [1]), 2));
    const first = lone.node.ready();
    expect(first.messages).toHaveLength(1);
    const [work] = first.messages;
    expect(work).toMatchObject({
      type: 'MsgStorageAppend',
      to: APPEND_THREAD,
      entries: entriesOf(2, [1]),
      hardState: { commit: 2 },
    });
    if (work?.type !== 'MsgStorageAppend') throw new Error('work');
    expect(work.responses.map(({ type, to }) => [type, to])).toEqual([
      ['MsgAppResp', id(2)],
      ['MsgStorageAppendResp', id(1)],
    ]);
    expect(first.committedEntries).toEqual([]); // committed, but not yet durable locally
    lone.storage.append(work.entries);
    for (const response of work.responses) if (response.to === id(1)) lone.node.step(response);
    const [apply] = lone.node.ready().messages;
    expect(apply).toMatchObject({
      type: 'MsgStorageApply',
      to: APPLY_THREAD,
      entries: entriesOf(2, [1]),
    });
    if (apply?.type !== 'MsgStorageApply') throw new Error('work');
    for (const response of apply.responses) lone.node.step(response);
    expect(lone.status.applied).toBe(2);
    expect(lone.node.hasReady()).toBe(false);
    expect(() => lone.node.advance()).toThrow('not used with asynchronous storage writes');
  });

  it('routes responses through the append thread even when there is nothing to write', () => {
    const lone = start();
    lone.node.step(msgVote('MsgPreVote', { from: 2, term: 2 }, 1, 1));
    const { messages } = lone.node.ready();
    expect(messages).toMatchObject([
      {
        type: 'MsgStorageAppend',
        entries: [],
        hardState: undefined,
        responses: [{ type: 'MsgPreVoteResp', to: id(2) }],
      },
    ]);
  });

  it('hands out a snapshot for writing only once', () => {
    const lone = start();
    lone.node.step({
      type: 'MsgSnap',
      from: id(2),
      to: id(1),
      term: term(1),
      snapshot: snapshotAt(7, 1, [1, 2, 3]),
    });
    expect(lone.node.ready().snapshot?.index).toBe(7);
    lone.node.step(msgApp({ from: 2, term: 1 }, 1, 7, entriesOf(8, [1])));
    const next = lone.node.ready();
    expect([next.snapshot, next.entries.length]).toEqual([undefined, 1]);
  });

  it('ignores an append response from an older term, because the entry may have been rewritten', () => {
    const lone = start();
    lone.node.step(msgApp({ from: 2, term: 1 }, 1, 1, entriesOf(2, [1])));
    lone.node.ready();
    lone.node.step(msgVote('MsgVote', { from: 3, term: 5 }, 9, 9));
    lone.node.step({
      type: 'MsgStorageAppendResp',
      from: APPEND_THREAD,
      to: id(1),
      term: term(1),
      logTerm: term(1),
      index: logIndex(2),
      snapshot: undefined,
    });
    expect(lone.eventsOf('lower-term-append-ignored')).toMatchObject([{ term: 5, messageTerm: 1 }]);
    expect(lone.node.state().core.log.unstable.entries).toHaveLength(1);
  });

  it('accepts a durable snapshot reported in an older term', () => {
    const lone = start();
    lone.node.step({
      type: 'MsgSnap',
      from: id(2),
      to: id(1),
      term: term(1),
      snapshot: snapshotAt(7, 1, [1, 2, 3]),
    });
    const [work] = lone.node.ready().messages;
    if (work?.type !== 'MsgStorageAppend' || work.snapshot === undefined) throw new Error('work');
    lone.storage.applySnapshot(work.snapshot);
    lone.node.step(msgVote('MsgVote', { from: 3, term: 5 }, 9, 9));
    for (const response of work.responses) if (response.to === id(1)) lone.node.step(response);
    expect(lone.status).toMatchObject({ applied: 7, term: 5 });
    // The response refers to no entry.
    expect(lone.eventsOf('lower-term-append-ignored')).toEqual([]);
    expect(lone.node.state().core.log.hasPendingSnapshot()).toBe(false);
  });
});

describe('input validation', () => {
  const LOCAL: readonly MessageType[] = [
    'MsgHup',
    'MsgBeat',
    'MsgUnreachable',
    'MsgSnapStatus',
    'MsgCheckQuorum',
  ];
  it.each(LOCAL)('rejects %s from another node', (type) => {
    const error = new TestNode().node.step({
      type,
      from: id(2),
      to: id(1),
      term: term(0),
      reject: false,
    } as Message);
    expect(error).toEqual({ type: 'step-local-message', message: type });
    expect(error && formatRaftError(error)).toBe('raft: cannot step raft local message');
  });

  it('rejects responses from an untracked node', () => {
    const error = new TestNode().node.step(msgAppResp({ from: 9, term: 1 }, 1));
    expect(error).toEqual({ type: 'peer-not-found', peer: id(9) });
    expect(error && formatRaftError(error)).toBe('raft: cannot step as peer not found');
  });

  it('rejects an unknown message type', () => {
    const error = new TestNode().node.step({
      type: 'MsgWhat',
      from: id(2),
      to: id(1),
      term: term(1),
    } as unknown as Message);
    expect(error).toEqual({ type: 'unknown-message', message: 'MsgWhat' });
    expect(error && formatRaftError(error)).toBe('raft: unknown message type MsgWhat');
  });

  it.each<readonly [string, Message, string]>([
    [
      'a gap',
      msgApp({ from: 2, term: 2 }, 0, 0, [entry(1, 2)]),
      'malformed MsgApp: index of an entry is 2, expected 1',
    ],
    [
      'terms that go down',
      msgApp({ from: 2, term: 3 }, 2, 0, [entry(1, 1)]),
      'malformed MsgApp: term of an entry is 1, expected 2',
    ],
    [
      'entries from the future',
      msgApp({ from: 2, term: 2 }, 0, 0, [entry(3, 1)]),
      'malformed MsgApp: term of the last entry is 3, expected 2',
    ],
    [
      'a vote without a term',
      msgVote('MsgVote', { from: 2, term: 0 }, 0, 0),
      'malformed MsgVote: term is 0, expected 1',
    ],
    [
      'an empty proposal',
      { type: 'MsgProp', from: id(2), to: id(1), term: term(0), entries: [] },
      'malformed MsgProp: number of entries is 0, expected 1',
    ],
    [
      'a read without a name',
      { type: 'MsgReadIndex', from: id(2), to: id(1), term: term(0), context: EMPTY_BYTES },
      'malformed MsgReadIndex: length of the context is 0, expected 1',
    ],
  ])('%s', (_name, message, text) => {
    const lone = new TestNode();
    const before = lone.status;
    const error = lone.node.step(message);
    expect(error && formatRaftError(error)).toBe(`raft: ${text}`);
    expect(lone.status).toEqual(before);
  });

  const TERMLESS: readonly Message[] = [
    msgApp({ from: 2, term: 0 }, 0, 0),
    msgAppResp({ from: 2, term: 0 }, 0),
    msgVote('MsgPreVote', { from: 2, term: 0 }, 0, 0),
    msgVoteResp('MsgVoteResp', { from: 2, term: 0 }),
    msgHeartbeat({ from: 2, term: 0 }),
    { ...TO_1, type: 'MsgHeartbeatResp', context: EMPTY_BYTES },
    { ...TO_1, type: 'MsgTimeoutNow' },
    { ...TO_1, type: 'MsgReadIndexResp', index: logIndex(1), context: utf8('r') },
    msgSnap({ from: 2, term: 0 }, snapshotAt(9, 0, [1, 2, 3])),
  ];
  it.each(TERMLESS)(
    'rejects $type without a term, which would pass as the current term',
    (message) => {
      const lone = new TestNode({ log: [1] });
      const before = lone.status;
      expect(lone.node.step(message)).toEqual({
        type: 'malformed-message',
        message: message.type,
        what: 'term',
        expected: 1,
        actual: 0,
      });
      expect([lone.status, lone.node.hasReady()]).toEqual([before, false]);
    },
  );

  it('accepts term 0 from nodes that have never seen an election', () => {
    const lone = new TestNode();
    lone.node.step(msgSnap({ from: 2, term: 0 }, snapshotAt(9, 0, [1, 2, 3])));
    expect(lone.status.commit).toBe(9);
    expect(
      lone.node.step(msgVoteResp('MsgPreVoteResp', { from: 2, term: 0 }, true)),
    ).toBeUndefined();
    expect(lone.node.step({ ...TO_1, type: 'MsgReadIndex', context: utf8('r') })).toBeUndefined();
    expect(lone.node.step({ ...TO_1, type: 'MsgTransferLeader' })).toBeUndefined();
  });

  it.each<readonly [string, Partial<ConfState>, string]>([
    [
      'learners that are voters',
      { learners: [id(2)] },
      'number of learners that are voters is 1, expected 0',
    ],
    [
      'learners that are leaving voters',
      { votersOutgoing: [id(4)], learners: [id(4)] },
      'number of learners that are voters is 1, expected 0',
    ],
    [
      'next learners that do not vote',
      { votersOutgoing: [id(1)], learnersNext: [id(4)] },
      'number of next learners outside of the outgoing half is 1, expected 0',
    ],
    [
      'a voter twice',
      { voters: [id(1), id(1)] },
      'number of different ids in a list is 1, expected 2',
    ],
    [
      'a next learner twice',
      { votersOutgoing: [id(4)], learnersNext: [id(4), id(4)] },
      'number of different ids in a list is 1, expected 2',
    ],
  ])('rejects a snapshot with %s without changing state', (_name, changed, text) => {
    const lone = new TestNode({ log: [1] });
    const before = lone.status;
    const snapshot = snapshotAt(9, 1, [1, 2, 3]);
    const error = lone.node.step(
      msgSnap(
        { from: 2, term: 1 },
        { ...snapshot, confState: { ...snapshot.confState, ...changed } },
      ),
    );
    expect(error && formatRaftError(error)).toBe(`raft: malformed MsgSnap: ${text}`);
    expect([lone.status, lone.node.hasReady()]).toEqual([before, false]);
  });

  it("rejects a snapshot whose term exceeds the message's", () => {
    const error = new TestNode().node.step(
      msgSnap({ from: 2, term: 2 }, snapshotAt(9, 3, [1, 2, 3])),
    );
    expect(error && formatRaftError(error)).toBe(
      'raft: malformed MsgSnap: term of the snapshot is 3, expected 2',
    );
    expect(
      new TestNode().node.step(msgSnap({ from: 2, term: 3 }, snapshotAt(9, 3, [1, 2, 3]))),
    ).toBeUndefined();
  });

  it("rejects an acknowledgment beyond the leader's last index", () => {
    const lone = new TestNode({ log: [1] }).lead();
    const error = lone.node.step(msgAppResp({ from: 2, term: 2 }, 9));
    expect(error).toEqual({
      type: 'malformed-message',
      message: 'MsgAppResp',
      what: 'acknowledged index',
      expected: 2,
      actual: 9,
    });
    expect(lone.status.progressById.get(id(2))).toMatchObject({ match: 0 });
    expect(lone.node.step(msgAppResp({ from: 2, term: 2 }, 2))).toBeUndefined();
    expect(
      new TestNode({ log: [1] }).node.step(msgAppResp({ from: 2, term: 1 }, 9)),
    ).toBeUndefined(); // non-leaders ignore it
  });

  it('ignores a stale acknowledgment of entries that the leader no longer has', () => {
    const lone = new TestNode({ log: [1], term: 4 }).lead();
    const before = lone.status.progressById.get(id(2));
    expect(lone.node.step(msgAppResp({ from: 2, term: 3 }, 9))).toBeUndefined();
    expect(lone.status.progressById.get(id(2))).toEqual(before);
  });

  it('rejects a rejection of an index that the leader never sent', () => {
    const lone = new TestNode({ log: [1] }).lead();
    const before = lone.status;
    const error = lone.node.step(msgReject({ from: 2, term: 2 }, 3, 1, 1));
    expect(error).toEqual({
      type: 'malformed-message',
      message: 'MsgAppResp',
      what: 'rejected index',
      expected: 2,
      actual: 3,
    });
    expect(lone.status).toEqual(before);
  });

  it('rejects an undecodable configuration change', () => {
    const lone = new TestNode().lead();
    const error = lone.node.proposeBatch([{ type: 'EntryConfChange', data: Uint8Array.of(7) }]);
    expect(error?.type).toBe('malformed-conf-change');
    expect(error && formatRaftError(error)).toBe(
      'raft: malformed configuration change: field number 0 at offset 1',
    );
    expect(
      lone.node.proposeBatch([{ type: 'EntryConfChange', data: Uint8Array.of(9) }]),
    ).toMatchObject({ type: 'malformed-conf-change' });
    expect(lone.status.role).toBe('leader');
  });

  it('drops proposals without a leader or when forwarding is disabled', () => {
    const lone = new TestNode();
    expect(lone.node.propose(utf8('x'))).toEqual({ type: 'proposal-dropped', reason: 'no-leader' });
    const off = new TestNode({ config: { disableProposalForwarding: true } });
    off.step(msgApp({ from: 2, term: 1 }, 0, 0));
    expect(off.node.propose(utf8('x'))).toEqual({
      type: 'proposal-dropped',
      reason: 'forwarding-disabled',
    });
    const on = new TestNode();
    on.step(msgApp({ from: 2, term: 1 }, 0, 0));
    on.node.propose(utf8('x'));
    expect(on.flush()).toEqual([
      {
        type: 'MsgProp',
        from: id(1),
        to: id(2),
        term: 0,
        entries: [{ type: 'EntryNormal', data: utf8('x') }],
      },
    ]);
  });

  it.each([
    [{ electionTicks: 1 }, 'election ticks 1 must be above heartbeat ticks 1'],
    [{ heartbeatTicks: 0 }, 'heartbeat ticks must be above 0, are 0'],
    [{ maxInflightMessages: 0 }, 'inflight messages must be above 0, are 0'],
    [
      { maxInflightBytes: 5, maxSizePerMessage: 10 },
      'inflight bytes 5 must not be below the message size 10',
    ],
    [{ readOnly: 'lease-based' as const }, 'lease-based reads need CheckQuorum'],
    [{ id: id(0) }, "0 cannot be a node's id"],
    [{ id: APPEND_THREAD }, `${APPEND_THREAD} cannot be a node's id`],
  ])('throws on inconsistent settings: %o', (config, text) => {
    const base = {
      id: id(1),
      electionTicks: 10,
      heartbeatTicks: 1,
      storage: new MemoryStorage(),
      prng: createPrng(1, 'x'),
    };
    expect(() => RawNode.start({ ...base, ...config })).toThrow(text);
  });
});

describe('status', () => {
  it("includes a candidate's votes and a leader's progress", () => {
    const lone = new TestNode();
    lone.node.campaign();
    lone.flush();
    lone.step({ type: 'MsgVoteResp', from: id(3), to: id(1), term: term(1), reject: true });
    expect([...lone.status.votesById]).toEqual([
      [id(1), true],
      [id(3), false],
    ]);
    lone.step({ type: 'MsgVoteResp', from: id(2), to: id(1), term: term(1), reject: false });
    expect([...lone.status.progressById.keys()]).toEqual([id(1), id(2), id(3)]);
    expect(lone.status.votesById.size).toBe(0);
  });

  it("includes a pre-candidate's votes, and no votes or progress for a follower", () => {
    const lone = new TestNode({ log: [1], config: { preVote: true } });
    expect(lone.status).toMatchObject({
      role: 'follower',
      transferee: NO_NODE,
      progressById: new Map(),
      votesById: new Map(),
    });
    lone.node.campaign();
    lone.flush();
    expect(lone.status).toMatchObject({
      role: 'pre-candidate',
      transferee: NO_NODE,
      progressById: new Map(),
    });
    expect([...lone.status.votesById]).toEqual([[id(1), true]]);
    const { votesById } = lone.status;
    lone.step(msgVoteResp('MsgPreVoteResp', { from: 3, term: 1 }, true));
    expect([...lone.status.votesById.values()]).toEqual([true, false]);
    expect(votesById.size).toBe(1); // an earlier status does not change
    expect(progressOf(lone.node.state().core)).toEqual(new Map());
  });
});

describe('API preconditions', () => {
  it('throw on an empty read context or a zero election timeout', () => {
    const lone = new TestNode({ log: [1] });
    expect(() => lone.node.readIndex(EMPTY_BYTES)).toThrow('a read request needs a context');
    expect(() => lone.node.setRandomizedElectionTimeout(0)).toThrow(
      'an election timeout of 0 ticks',
    );
    lone.node.setRandomizedElectionTimeout(1);
    expect(lone.status.randomizedElectionTimeout).toBe(1);
  });
});

describe('with asynchronous storage', () => {
  it('committed entries are not ready until they are durable locally', () => {
    const lone = new TestNode({
      log: [1],
      commit: 1,
      applied: 1,
      config: { asyncStorageWrites: true },
    });
    lone.node.step(msgApp({ from: 2, term: 1 }, 1, 1, entriesOf(2, [1]), 2));
    expect(lone.node.ready().committedEntries).toEqual([]);
    expect(lone.node.hasReady()).toBe(false);
  });
});

describe('startup', () => {
  it('emits events that describe the loaded state', () => {
    const lone = new TestNode({ log: [1, 2], term: 3, commit: 1, applied: 1 });
    expect(lone.eventsOf('became-follower')).toEqual([
      { type: 'became-follower', term: 3, lead: NO_NODE, reason: 'started' },
    ]);
    expect(lone.eventsOf('raft-started')).toEqual([
      {
        type: 'raft-started',
        peers: [1, 2, 3].map(id),
        term: 3,
        commit: 1,
        applied: 1,
        lastIndex: 2,
        lastTerm: 2,
      },
    ]);
  });

  it('throws if the commit index precedes the snapshot', () => {
    const storage = new MemoryStorage();
    storage.applySnapshot(snapshotAt(5, 1, [1, 2, 3]));
    storage.setHardState({ term: term(1), vote: NO_NODE, commit: logIndex(4) });
    const settings = {
      id: id(10),
      electionTicks: 10,
      heartbeatTicks: 1,
      storage,
      prng: createPrng(1, 'x'),
    };
    expect(() => RawNode.start(settings)).toThrow('a state.commit 4 is out of range [5, 5]');
  });

  it('uses etcd-io/raft’s defaults for omitted settings', () => {
    const given = {
      id: id(1),
      electionTicks: 10,
      heartbeatTicks: 1,
      storage: new MemoryStorage(),
      prng: createPrng(1, 'x'),
    };
    expect(settingsOf(given)).toMatchObject({
      asyncStorageWrites: false,
      maxInflightMessages: 2_147_483_647,
      checkQuorum: false,
      preVote: false,
      readOnly: 'safe',
      disableProposalForwarding: false,
      disableConfChangeValidation: false,
      stepDownOnRemoval: false,
    });
    expect(settingsOf({ ...given, maxSizePerMessage: 9 }).maxCommittedSizePerReady).toBe(9);
  });
});
