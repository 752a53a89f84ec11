/** Linearizable reads in every role (dissertation §6.4). */

import { describe, expect, it } from 'vitest';
import { EMPTY_BYTES, fromUtf8, utf8 } from '#base/bytes.ts';
import { ReadQueue } from '#etcd/raft/reads/read-only.ts';
import { logIndex, NO_NODE } from '#base/brand.ts';
import { TestNode, msgAppResp } from '#etcd/raft/testing/build.ts';
import { id, Network } from '#etcd/raft/testing/network.ts';

/** Returns the heartbeat context for a read number below 256. */
const numbered = (n: number): Uint8Array => Uint8Array.of(n, 0, 0, 0, 0, 0, 0, 0);

const answers = (net: Network, n: number): string[] =>
  net.peer(n).reads.map(({ index, context }) => `${fromUtf8(context)}@${index}`);

describe('ReadIndex', () => {
  it.each([1, 2, 3])('returns the leader’s commit index to requesting node %i', (asker) => {
    const net = new Network([1, 2, 3]);
    net.elect(1);
    net.propose(1, 'x');
    net.node(asker).readIndex(utf8('r'));
    net.settle();
    expect(answers(net, asker)).toEqual([`r@${net.node(1).basicStatus().commit}`]);
  });

  it('works on a learner', () => {
    const net = new Network([1, 2, 3], { voters: [1, 2], learners: [3] });
    net.elect(1);
    net.node(3).readIndex(utf8('r'));
    net.settle();
    expect(answers(net, 3)).toHaveLength(1);
  });

  it('is not served by a leader without a quorum', () => {
    const net = new Network([1, 2, 3]);
    net.elect(1);
    net.isolate(1);
    net.node(1).readIndex(utf8('r'));
    net.settle();
    expect(answers(net, 1)).toEqual([]);
  });

  it('is served immediately with lease-based reads or a single voter', () => {
    const lease = new Network([1, 2, 3], { readOnly: 'lease-based', checkQuorum: true });
    lease.elect(1);
    lease.isolate(1);
    lease.node(1).readIndex(utf8('r'));
    lease.settle();
    expect(answers(lease, 1)).toHaveLength(1);
    const single = new Network([1]);
    single.elect(1);
    single.node(1).readIndex(utf8('r'));
    single.settle();
    expect(answers(single, 1)).toHaveLength(1);
  });

  it('waits until a new leader commits in its term, then returns that index', () => {
    const net = new Network([1, 2, 3]);
    net.filter = ({ type }) => type !== 'MsgApp';
    net.elect(1);
    net.node(1).readIndex(utf8('early'));
    net.node(2).readIndex(utf8('lost'));
    net.settle();
    expect(
      net.peer(1).events.filter(({ type }) => type === 'read-postponed').length,
    ).toBeGreaterThanOrEqual(1);
    expect(answers(net, 1)).toEqual([]);
    net.heal();
    net.tick(1, 1);
    expect(answers(net, 1)).toEqual([`early@${net.node(1).basicStatus().commit}`]);
  });

  it('is dropped without a known leader', () => {
    const lone = new TestNode();
    lone.node.readIndex(utf8('r'));
    expect(lone.eventsOf('read-dropped-without-leader')).toHaveLength(1);
    expect(lone.flush()).toEqual([]);
    lone.node.campaign();
    lone.flush();
    lone.node.readIndex(utf8('r'));
    expect(lone.flush()).toEqual([]);
  });

  it('recovers from lost heartbeats, because the next ones carry the newest number', () => {
    const net = new Network([1, 2, 3]);
    net.elect(1);
    net.isolate(1);
    for (const name of ['a', 'b']) net.node(1).readIndex(utf8(name));
    net.settle();
    net.heal();
    expect(answers(net, 1)).toEqual([]);
    const contexts: Uint8Array[] = [];
    net.filter = (message) => {
      if (message.type === 'MsgHeartbeat') contexts.push(message.context);
      return true;
    };
    net.tick(1, 1);
    expect(contexts).toEqual([numbered(2), numbered(2)]);
    expect(answers(net, 1).map((answer) => answer[0])).toEqual(['a', 'b']);
    net.tick(1, 1);
    expect(contexts.slice(2)).toEqual([EMPTY_BYTES, EMPTY_BYTES]);
  });

  it('confirms earlier requests, in order, along with a later one', () => {
    const net = new Network([1, 2, 3]);
    net.elect(1);
    for (const name of ['a', 'b', 'c']) net.node(1).readIndex(utf8(name));
    net.filter = (message) => message.type !== 'MsgHeartbeat' || message.context[0] === 3;
    net.settle();
    expect(answers(net, 1).map((answer) => answer[0])).toEqual(['a', 'b', 'c']);
  });

  it.each([
    // The outgoing half is {1 2 3} and the incoming half is {1 3 4}. Each response completes one of
    // the quorums.
    [2, 4],
    [4, 2],
  ])(
    'requires both halves of a joint configuration, with node %i responding first',
    (first, second) => {
      const lone = new TestNode({ voters: [1, 2, 3], log: [1], commit: 1, applied: 1 }).lead();
      lone.step(msgAppResp({ from: 2, term: 2 }, 2));
      lone.node.applyConfChange({
        version: 2,
        transition: 'joint-explicit',
        changes: [
          { type: 'remove-node', nodeId: id(2) },
          { type: 'add-node', nodeId: id(4) },
        ],
        context: utf8(''),
      });
      lone.node.readIndex(utf8('r'));
      lone.flush();
      const answer = (from: number) =>
        ({
          type: 'MsgHeartbeatResp',
          from: id(from),
          to: id(1),
          term: lone.status.term,
          context: numbered(1),
        }) as const;
      const reads = (): number => lone.eventsOf('read-confirmed').length;
      lone.step(answer(first));
      expect(reads()).toBe(0);
      lone.step(answer(second));
      expect(reads()).toBe(1);
      expect(lone.eventsOf('read-confirmed')[0]).toMatchObject({
        index: 2,
        acks: [id(1), id(2), id(4)],
      });
    },
  );

  it.each([
    ['the only voter', { voters: [1] }, [id(1)]],
    ['a leader under leases', { config: { readOnly: 'lease-based', checkQuorum: true } }, []],
  ] as const)('reports which nodes confirmed it: %s', (_who, start, acks) => {
    const lone = new TestNode({ log: [1], commit: 1, applied: 1, ...start }).lead();
    if (lone.status.commit < 2) lone.step(msgAppResp({ from: 2, term: 2 }, 2));
    lone.node.readIndex(utf8('r'));
    expect(lone.eventsOf('read-confirmed')).toEqual([{ type: 'read-confirmed', index: 2, acks }]);
    expect(lone.node.peekReady().readStates).toEqual([{ index: 2, context: utf8('r') }]);
  });

  it('is served locally, without a message, when forwarded back to the requester', () => {
    const lone = new TestNode({ voters: [1], log: [1], commit: 1, applied: 1 }).lead();
    lone.flush();
    lone.node.stepLocal({
      type: 'MsgReadIndex',
      from: id(1),
      to: id(1),
      term: lone.status.term,
      context: utf8('r'),
    });
    expect(lone.node.peekReady().readStates).toEqual([{ index: 2, context: utf8('r') }]);
    expect(lone.flush()).toEqual([]);
  });

  it('starts a postponed read only once', () => {
    const lone = new TestNode({
      log: [1],
      commit: 1,
      applied: 1,
      config: { readOnly: 'lease-based', checkQuorum: true },
    }).lead();
    lone.node.readIndex(utf8('r'));
    expect(lone.eventsOf('read-confirmed')).toEqual([]);
    lone.step(msgAppResp({ from: 2, term: 2 }, 2));
    lone.node.propose(utf8('x'));
    lone.flush();
    lone.step(msgAppResp({ from: 2, term: 2 }, 3));
    expect(lone.status.commit).toBe(3);
    expect(lone.eventsOf('read-confirmed')).toEqual([
      { type: 'read-confirmed', index: 2, acks: [] },
    ]);
  });

  it('can be stale when the quorum check is deliberately broken', () => {
    const net = new Network([1, 2, 3], { broken: { readWithoutQuorum: true } });
    net.elect(1);
    net.isolate(1);
    net.elect(2);
    net.propose(2, 'new');
    net.node(1).readIndex(utf8('r'));
    net.settle();
    expect(net.peer(1).reads[0]?.index).toBeLessThan(net.node(2).basicStatus().commit);
  });

  it.each([
    ['does not confirm', false, []],
    ['confirms, if reads are identified by their contexts,', true, ['later']],
  ])('a late response to a retried read %s a read that started after it', (_, isBroken, served) => {
    const broken = { confirmReadsByContext: isBroken };
    const lone = new TestNode({ log: [1], commit: 1, applied: 1, config: { broken } }).lead();
    lone.step(msgAppResp({ from: 2, term: 2 }, 2));
    lone.flush();
    const envelope = (from: number) => ({ from: id(from), to: id(1), term: lone.status.term });
    const request = { type: 'MsgReadIndex', ...envelope(2), context: utf8('first') } as const;
    lone.node.step(request);
    const heartbeat = lone.flush().find((message) => message.type === 'MsgHeartbeat');
    const context = heartbeat?.context ?? EMPTY_BYTES;
    lone.step({ type: 'MsgHeartbeatResp', ...envelope(3), context });
    expect(lone.eventsOf('read-confirmed')).toHaveLength(1);
    lone.node.readIndex(utf8('later'));
    lone.node.step(request);
    lone.node.step({ type: 'MsgHeartbeatResp', ...envelope(2), context });
    expect(lone.node.peekReady().readStates.map((read) => fromUtf8(read.context))).toEqual(served);
  });

  it('is dropped when leadership is lost', () => {
    const net = new Network([1, 2, 3]);
    net.elect(1);
    net.isolate(1);
    net.node(1).readIndex(utf8('r'));
    net.settle();
    net.elect(2);
    net.heal();
    net.tick(2, 2);
    expect(net.node(1).basicStatus().role).toBe('follower');
    expect(answers(net, 1)).toEqual([]);
  });
});

describe('ReadQueue', () => {
  const THREE = { voters: [id(1), id(2), id(3)], outgoing: [] };
  function queueOf(...names: string[]): ReadQueue {
    const queue = new ReadQueue();
    for (const [i, name] of names.entries())
      queue.add({ from: NO_NODE, context: utf8(name) }, logIndex(i + 1));
    queue.acknowledge(id(1), queue.newest);
    return queue;
  }
  const confirm = (queue: ReadQueue) => queue.confirm(THREE).map(({ index }) => index);

  it('treats requests with equal contexts as separate reads', () => {
    const queue = queueOf('a', 'a', 'b');
    expect(confirm(queue)).toEqual([]);
    queue.acknowledge(id(2), 1);
    expect(confirm(queue)).toEqual([1]);
    queue.acknowledge(id(3), 3);
    expect(confirm(queue)).toEqual([2, 3]);
    expect(confirm(queue)).toEqual([]);
  });

  it('keeps each node’s highest number, and reports who acknowledged each read', () => {
    const queue = queueOf('a', 'b');
    queue.acknowledge(id(3), 2);
    queue.acknowledge(id(3), 1);
    queue.acknowledge(id(2), 1);
    expect(queue.confirm(THREE).map(({ acks }) => acks)).toEqual([
      [id(1), id(2), id(3)],
      [id(1), id(3)],
    ]);
  });

  it('ignores a number that it has not issued', () => {
    const queue = queueOf('a');
    queue.acknowledge(id(2), 2);
    expect(confirm(queue)).toEqual([]);
  });
});
