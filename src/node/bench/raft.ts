/**
 * Benchmarks the speed and allocations of the Raft core: committing proposals, computing the commit
 * index and reading the status.
 */

import { logIndex, nodeId, term, type NodeId } from '#base/brand.ts';
import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { createPrng } from '#base/prng.ts';
import type { Proposal } from '#etcd/raft/log/entry.ts';
import { MemoryStorage } from '#etcd/raft/log/memory-storage.ts';
import type { Message } from '#etcd/raft/message.ts';
import { majorityCommitted } from '#etcd/raft/membership/quorum.ts';
import { RawNode } from '#etcd/raft/raw-node.ts';
import { rowOf, type Row } from '#node/bench/measure/bench-row.ts';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const REPETITIONS = 7;
const PAYLOAD_BYTES = 16;
/** Number of entries retained when compacting the log, as a member does. */
const KEEP = 5000;

interface Member {
  readonly node: RawNode;
  readonly storage: MemoryStorage;
  applied: number;
}

function startMembers(count: number): Member[] {
  const voters = Array.from({ length: count }, (_, i) => nodeId(BigInt(i + 1)));
  return voters.map((id) => {
    const storage = new MemoryStorage();
    const confState = {
      voters,
      votersOutgoing: [],
      learners: [],
      learnersNext: [],
      autoLeave: false,
    };
    storage.applySnapshot({ index: logIndex(1), term: term(1), confState, data: EMPTY_BYTES });
    storage.setHardState({ term: term(1), vote: nodeId(0n), commit: logIndex(1) });
    const config = {
      id,
      storage,
      electionTicks: 10,
      heartbeatTicks: 1,
      applied: logIndex(1),
      prng: createPrng(1, `election/${id}`),
    };
    return {
      node: RawNode.start({ ...config, maxInflightMessages: 512, maxSizePerMessage: 1 << 20 }),
      storage,
      applied: 1,
    };
  });
}

/** Processes Readys and messages until all members are idle. */
function settle(members: readonly Member[]): void {
  const queue: Message[] = [];
  for (let isBusy = true; isBusy;) {
    isBusy = false;
    for (const member of members) {
      if (!member.node.hasReady()) continue;
      isBusy = true;
      const ready = member.node.ready();
      if (ready.hardState !== undefined) member.storage.setHardState(ready.hardState);
      member.storage.append(ready.entries);
      member.applied = ready.committedEntries.at(-1)?.index ?? member.applied;
      queue.push(...ready.messages);
      member.node.advance();
      if (member.applied - member.storage.firstIndex() > 2 * KEEP)
        member.storage.compact(logIndex(member.applied - KEEP));
    }
    for (const message of queue) members[Number(message.to) - 1]?.node.step(message);
    queue.length = 0;
  }
}

interface Cluster {
  readonly members: readonly Member[];
  readonly leader: Member;
}

/** Starts a cluster and elects its first member. */
function startCluster(count: number): Cluster {
  const members = startMembers(count);
  const [leader] = members;
  if (leader === undefined) throw new Error('no member');
  leader.node.campaign();
  settle(members);
  return { members, leader };
}

const proposalsOf = (batch: number): Proposal[] => {
  const data: Bytes = new Uint8Array(PAYLOAD_BYTES);
  return Array.from({ length: batch }, () => ({ type: 'EntryNormal', data }));
};

/**
 * Commits `total` proposals in batches and returns the number applied on all members per second.
 */
function commitRate(count: number, batch: number, total: number): number {
  const { members, leader } = startCluster(count);
  const before = leader.applied;
  const entries = proposalsOf(batch);
  const began = performance.now();
  for (let done = 0; done < total; done += batch) {
    leader.node.proposeBatch(entries);
    settle(members);
  }
  const seconds = (performance.now() - began) / 1000;
  const committed = Math.min(...members.map(({ applied }) => applied)) - before;
  if (committed < total) throw new Error(`committed ${committed} of ${total} proposals`);
  return committed / seconds;
}

/**
 * Number of proposals per {@link allocatedBytes} sample. Each allocates a few hundred bytes on
 * every member.
 */
const COMMITS_PER_SAMPLE = 64;

const SAMPLES = 15;

function exposedGc(): () => void {
  setFlagsFromString('--expose-gc');
  const gc: unknown = runInNewContext('gc');
  if (typeof gc !== 'function')
    throw new Error('this version of Node cannot trigger garbage collection');
  return gc as () => void; // V8's `gc` function has no type declaration.
}

/** Returns the heap growth over `calls` calls, starting after a GC. */
function growthOf(gc: () => void, calls: number, run: () => void): number {
  gc();
  const before = process.memoryUsage().heapUsed;
  for (let i = 0; i < calls; i++) run();
  return process.memoryUsage().heapUsed - before;
}

/**
 * Returns samples of the bytes allocated per call of `run`, minus the overhead of an empty loop.
 * Node has no allocation counter, so this reads heap growth over a few calls right after a GC. The
 * calls must be few enough that the young generation (initially 1 MiB) is not collected in between.
 * @param calls calls per sample; together they must allocate less than 256 KiB, a quarter of the
 * smallest young generation
 * @throws Error if a GC interrupted every sample
 */
function allocatedBytes(calls: number, run: () => void): number[] {
  const gc = exposedGc();
  const idle = Math.min(
    ...Array.from({ length: SAMPLES }, () => growthOf(gc, calls, () => {})).filter(
      (bytes) => bytes >= 0,
    ),
  );
  const samples = Array.from({ length: SAMPLES }, () => growthOf(gc, calls, run)).filter(
    (bytes) => bytes >= 0,
  );
  if (samples.length === 0)
    throw new Error('the heap shrank in every sample; reduce the number of calls');
  return samples.map((bytes) => Math.max(0, bytes - idle) / calls);
}

/** Measures the bytes allocated per proposal, until it is applied on every member. */
function commitBytes(count: number, batch: number): number[] {
  const { members, leader } = startCluster(count);
  const entries = proposalsOf(batch);
  const commit = (): void => {
    leader.node.proposeBatch(entries);
    settle(members);
  };
  for (let i = 0; i < 2000; i++) commit(); // Warm up, since optimized code allocates less.
  return allocatedBytes(COMMITS_PER_SAMPLE / batch, commit).map((bytes) => bytes / batch);
}

const repeat = (run: () => number): number[] => Array.from({ length: REPETITIONS }, run);

/** Returns the mean duration of `calls` calls, in nanoseconds. */
function nanosOf(calls: number, run: () => void): number {
  const began = performance.now();
  for (let i = 0; i < calls; i++) run();
  return ((performance.now() - began) * 1e6) / calls;
}

/** Returns rows for the duration and allocations of one call. */
function timeAndBytes(name: string, unit: 'ns' | 'µs', calls: number, run: () => void): Row[] {
  const times = repeat(() => nanosOf(calls, run) / (unit === 'ns' ? 1 : 1000));
  return [rowOf(name, unit, times), rowOf(`${name}, allocated`, 'bytes', allocatedBytes(8, run))];
}

function commitIndexRows(voters: number): Row[] {
  const ids = Array.from({ length: voters }, (_, i) => nodeId(BigInt(i + 1)));
  const acked = new Map<NodeId, number>(ids.map((id, i) => [id, 1000 + ((i * 7) % voters)]));
  const lookup = (id: NodeId): number | undefined => acked.get(id);
  return timeAndBytes(
    `raft: commit index of ${voters} voters`,
    'ns',
    100_000,
    () => void majorityCommitted(ids, lookup),
  );
}

function statusRows(count: number): Row[] {
  const { leader } = startCluster(count);
  return timeAndBytes(
    `raft: status of ${count} members`,
    'µs',
    2000,
    () => void leader.node.status(),
  );
}

/** Returns rows for commit throughput and allocations per commit. */
function commitRows(count: number, batch: number, total: number): Row[] {
  const name = `raft: ${count} ${count === 1 ? 'voter' : 'voters'}, batches of ${batch}`;
  const note = `${PAYLOAD_BYTES} bytes each, committed and applied on every member`;
  return [
    rowOf(
      name,
      'commits/s',
      repeat(() => commitRate(count, batch, total)),
      note,
    ),
    rowOf(
      `${name}, allocated`,
      'bytes/commit',
      commitBytes(count, batch),
      'total across all members',
    ),
  ];
}

export function rows(): readonly Row[] {
  commitRate(3, 64, 64_000); // Warm up the JIT.
  return [
    ...commitRows(1, 1, 30_000),
    ...commitRows(2, 1, 20_000),
    ...commitRows(3, 1, 20_000),
    ...commitRows(3, 64, 256_000),
    ...commitRows(5, 64, 128_000),
    ...[1, 3, 5, 7, 9, 11].flatMap(commitIndexRows),
    ...[1, 3, 10, 100].flatMap(statusRows),
  ];
}
