/**
 * A minimal cluster for member tests, with fixed latencies, in-memory disks and directly connected
 * clients. Lets members be tested without the full simulator (src/sim).
 */

import { nodeId, NO_EVENT, simTime, type NodeId } from '#base/brand.ts';
import { utf8, type Bytes } from '#base/bytes.ts';
import { MemoryDisk } from '#etcd/wal/memory-disk.ts';
import type { Method } from '#etcd/api/rpc.ts';
import type {
  CallId,
  Halt,
  InboxItem,
  MemberConfig,
  MemberStatus,
  RemoteCluster,
  StartInfo,
  StepOutput,
  StoredBackend,
} from '#etcd/server/contract/step.ts';
import { Member } from '#etcd/server/member/member.ts';
import { memberIdOf } from '#etcd/server/contract/ids.ts';
import { HEALTH_MICROS } from '#etcd/server/state/peers.ts';
import { CORE_DEFAULTS } from '#etcd/api/settings/values.ts';

export const MS = 1000;

export interface ClusterOptions {
  readonly nodes: number;
  readonly config?: Partial<MemberConfig>;
  /** µs. */
  readonly latency?: number;
}

/** Everything a client has received on a call. */
export interface CallRecord {
  /** Messages, or chunks of an HTTP body. */
  readonly messages: Bytes[];
  /** Status and headers of an HTTP response. */
  head?: { readonly status: number; readonly headers: readonly (readonly [string, string])[] };
  end: { readonly code: number; readonly message: string } | undefined;
  /** End time in µs. */
  endedAt: number;
  /** Response bytes not yet acknowledged to the member. */
  untaken: number;
}

interface Slot {
  readonly config: MemberConfig;
  readonly id: NodeId;
  disk: MemoryDisk;
  member: Member | undefined;
  wakeAt: number | undefined;
  nextEvent: number;
  incarnation: number;
  /** Start info of the latest incarnation. */
  info: StartInfo | undefined;
  status: MemberStatus | undefined;
  busy?: StepOutput['busy'];
  halt: Halt | undefined;
  /** Duration of a save, in µs. */
  saveMicros: number;
  /** Duration of a backend commit, in µs. */
  backendMicros: number;
  backend?: StoredBackend;
}

interface Event {
  readonly at: number;
  readonly seq: number;
  readonly slot: number;
  readonly item: InboxItem;
  readonly incarnation: number;
}

const DEFAULTS = {
  profile: '3.5',
  initialClusterToken: 'etcd-cluster-my',
  initialClusterState: 'new',
  forceNewCluster: false,
  dataDir: 'member.etcd',
  folder: '',
  ...CORE_DEFAULTS,
  preVote: true,
  checkQuorum: true,
  storage: 'sync',
  snapshotCount: 100_000,
  walSegmentBytes: 64 * 1024 * 1024,
  epochMillis: 1_704_067_200_000,
  seed: 7,
  broken: [],
} as const satisfies Partial<MemberConfig>;

export class TestCluster {
  readonly slots: Slot[] = [];
  readonly calls = new Map<string, CallRecord>();
  /** Every member's trace blocks, in order. */
  readonly trace: Bytes[] = [];
  now = 0;
  readonly #latency: number;
  #events: Event[] = [];
  #seq = 0;
  #nextCall = 1;
  /** The cluster information that starting members get from their peers. */
  remote: RemoteCluster | undefined = undefined;
  /** Whether messages from one member to another are dropped. */
  isCut: (from: number, to: number) => boolean = () => false;
  /** Whether clients read their streams. */
  isReading = true;

  constructor({ nodes, config = {}, latency = 2 * MS }: ClusterOptions) {
    this.#latency = latency;
    const initialCluster = Array.from({ length: nodes }, (_, i) => ({
      name: `etcd-${i + 1}`,
      peerUrls: [`http://127.0.0.1:${2380 + 100 * i}`],
    }));
    const single =
      nodes === 1
        ? {
            initialClusterToken: 'etcd-cluster',
            initialCluster: [{ name: 'default', peerUrls: ['http://localhost:2380'] }],
          }
        : {};
    const shared = { ...DEFAULTS, initialCluster, ...single, ...config };
    for (const [i, { name, peerUrls }] of shared.initialCluster.entries()) {
      const clientUrls = [
        nodes === 1 ? 'http://localhost:2379' : `http://127.0.0.1:${2379 + 100 * i}`,
      ];
      const own = {
        ...shared,
        name,
        peerUrls,
        listenPeerUrls: peerUrls,
        clientUrls,
        listenClientUrls: clientUrls,
      };
      const id = memberIdOf(peerUrls, shared.initialClusterToken);
      this.slots.push({
        config: own,
        id,
        disk: new MemoryDisk(),
        member: undefined,
        wakeAt: undefined,
        nextEvent: 1,
        incarnation: 0,
        info: undefined,
        status: undefined,
        halt: undefined,
        saveMicros: 1 * MS,
        backendMicros: 1 * MS,
      });
    }
    for (let i = 0; i < nodes; i++) this.start(i);
  }

  start(i: number): void {
    const slot = this.#slot(i);
    slot.incarnation++;
    slot.halt = undefined;
    const info = {
      actor: i + 1,
      nextEvent: slot.nextEvent,
      incarnation: slot.incarnation,
      now: simTime(this.now),
      cause: NO_EVENT,
      remote: this.remote,
      ...(slot.backend === undefined ? {} : { backend: slot.backend }),
    };
    slot.info = info;
    const { member, output } = Member.start(slot.config, info, slot.disk);
    slot.member = member;
    this.#take(i, output);
  }

  kill(i: number, { powerLoss = false } = {}): void {
    const slot = this.#slot(i);
    slot.member = undefined;
    slot.wakeAt = undefined;
    if (powerLoss) slot.disk.losePower();
    else slot.disk.flush();
  }

  /**
   * Replaces a member with a copy restored from its checkpoint.
   * @param stored a checkpoint in an older format to restore instead
   */
  swap(i: number, stored?: Bytes): void {
    const slot = this.#slot(i);
    if (slot.member === undefined || slot.info === undefined) return;
    const bytes = stored ?? slot.member.save();
    slot.disk = MemoryDisk.restore(slot.disk.save());
    slot.member = Member.restore(slot.config, slot.info, slot.disk, bytes);
  }

  #slot(i: number): Slot {
    const slot = this.slots[i];
    if (slot === undefined) throw new Error(`no slot ${i}`);
    return slot;
  }

  member(i: number): Member {
    const { member, halt } = this.#slot(i);
    if (member === undefined) throw new Error(`member ${i} does not run: ${halt?.message}`);
    return member;
  }

  status(i: number): MemberStatus {
    const { status } = this.#slot(i);
    if (status === undefined) throw new Error(`member ${i} never started`);
    return status;
  }

  get leader(): number {
    const leads = this.slots.flatMap((slot, i) =>
      slot.member !== undefined && slot.status?.role === 'leader'
        ? [{ i, term: slot.status.term }]
        : [],
    );
    return leads.sort((a, b) => b.term - a.term)[0]?.i ?? -1;
  }

  #post(slot: number, at: number, item: InboxItem): void {
    this.#events.push({
      at,
      seq: this.#seq++,
      slot,
      item,
      incarnation: this.#slot(slot).incarnation,
    });
  }

  #take(i: number, output: StepOutput): void {
    const slot = this.#slot(i);
    slot.wakeAt = output.wakeAt;
    slot.nextEvent = output.nextEvent;
    slot.status = output.status;
    slot.busy = output.busy;
    if (output.backend !== undefined) slot.backend = output.backend;
    this.trace.push(output.trace);
    for (const { to, message } of output.messages) {
      const target = this.slots.findIndex((other) => other.id === to);
      if (target < 0 || this.isCut(i, target)) continue;
      if (this.#slot(target).member === undefined)
        this.#post(i, this.now + this.#latency, {
          type: 'unreachable',
          peer: nodeId(to),
          cause: NO_EVENT,
        });
      else this.#post(target, this.now + this.#latency, { type: 'peer', message, cause: NO_EVENT });
    }
    for (const { op, target } of output.saves)
      this.#post(i, this.now + (target === 'backend' ? slot.backendMicros : slot.saveMicros), {
        type: 'saved',
        op,
        cause: NO_EVENT,
      });
    for (const reply of output.replies) {
      const record = this.calls.get(`${reply.id.client}/${reply.id.call}`);
      if (record === undefined) continue;
      if (reply.type === 'message' || reply.type === 'http-body') {
        record.messages.push(reply.body);
        record.untaken += reply.body.length;
      }
      this.#ack(i, reply.id, record);
      if (reply.type === 'http-head')
        record.head = { status: reply.status, headers: reply.headers };
      if (reply.type === 'http-body' && reply.last) {
        record.end = { code: 0, message: '' };
        record.endedAt = this.now;
      }
      if (reply.type === 'end') {
        record.end = { code: reply.code, message: reply.message };
        record.endedAt = this.now;
      }
    }
    if (output.halt !== undefined) {
      slot.halt = output.halt;
      slot.member = undefined;
      slot.wakeAt = undefined;
    }
  }

  /** Runs one step. */
  instant(): void {
    const times = [...this.#events.map((e) => e.at), ...this.slots.flatMap((s) => s.wakeAt ?? [])];
    if (times.length === 0) return;
    this.now = Math.max(this.now, Math.min(...times));
    const due = this.#events
      .filter((e) => e.at <= this.now)
      .sort((a, b) => a.at - b.at || a.seq - b.seq);
    this.#events = this.#events.filter((e) => e.at > this.now);
    for (const [i, slot] of this.slots.entries()) {
      const items = due
        .filter((e) => e.slot === i && e.incarnation === slot.incarnation)
        .map((e) => e.item);
      if (slot.wakeAt !== undefined && slot.wakeAt <= this.now)
        items.unshift({ type: 'wake', cause: NO_EVENT });
      if (slot.member === undefined || items.length === 0) continue;
      this.#take(i, slot.member.step({ now: simTime(this.now), items }));
    }
  }

  run(micros: number): void {
    const end = this.now + micros;
    for (;;) {
      const next = Math.min(
        ...this.#events.map((e) => e.at),
        ...this.slots.flatMap((s) => s.wakeAt ?? []),
        Infinity,
      );
      if (next > end) break;
      this.instant();
    }
    this.now = end;
  }

  /**
   * Runs until a condition holds.
   * @throws after `within` µs
   */
  until(holds: () => boolean, within = 20_000 * MS): void {
    const end = this.now + within;
    while (!holds()) {
      if (this.now > end) throw new Error(`not within ${within} µs: ${holds.toString()}`);
      this.instant();
    }
  }

  /** Runs until every member is serving. */
  boot(): this {
    const applied = this.slots.length === 1 ? 4 : 2 * this.slots.length + 2;
    this.until(() => this.slots.every((slot) => (slot.status?.applied ?? 0) >= applied));
    this.run(20 * MS);
    return this;
  }

  #ack(i: number, id: CallId, record: CallRecord): void {
    if (!this.isReading || record.untaken < 16_384) return;
    this.#post(i, this.now + this.#latency, {
      type: 'call-read',
      id,
      bytes: record.untaken,
      cause: NO_EVENT,
    });
    record.untaken = 0;
  }

  /** Makes clients resume reading their streams. */
  resumeReading(i: number): void {
    this.isReading = true;
    for (const [key, record] of this.calls) {
      const [client = 0, call = 0] = key.split('/').map(Number);
      this.#ack(i, { client, call }, record);
    }
  }

  /** Reports stopped and cut-off peers as disconnected, and newly started ones as recent. */
  #reportConnections(i: number): void {
    const isNew = ({ info }: Slot): boolean => this.now - (info?.now ?? 0) <= HEALTH_MICROS;
    const idsOf = (test: (slot: Slot, j: number) => boolean) =>
      this.slots.filter(test).map(({ id }) => nodeId(id));
    this.#post(i, this.now, {
      type: 'apart',
      peers: idsOf(({ member }, j) => member === undefined || this.isCut(i, j) || this.isCut(j, i)),
      recent: idsOf((slot) => isNew(slot) || isNew(this.#slot(i))),
      cause: NO_EVENT,
    });
  }

  /** Opens a call. */
  open<Request>(
    i: number,
    method:
      | Method<Request, unknown>
      | { readonly path: string; readonly request: Method<Request>['request'] },
    request: Request,
    { requireLeader = false, token = '' } = {},
  ): CallId {
    const id = { client: 1000, call: this.#nextCall++ };
    this.calls.set(`${id.client}/${id.call}`, {
      messages: [],
      end: undefined,
      endedAt: 0,
      untaken: 0,
    });
    if (method.path.includes('/Member')) this.#reportConnections(i);
    this.#post(i, this.now, {
      type: 'call',
      id,
      method: method.path,
      body: method.request.encode(request).finish(),
      token,
      ...(requireLeader ? { requireLeader } : {}),
      cause: NO_EVENT,
    });
    return id;
  }

  /** Sends an HTTP request. */
  http(
    i: number,
    method: string,
    target: string,
    body = '',
    headers: readonly (readonly [string, string])[] = [],
  ): CallId {
    const id = { client: 1000, call: this.#nextCall++ };
    this.calls.set(`${id.client}/${id.call}`, {
      messages: [],
      end: undefined,
      endedAt: 0,
      untaken: 0,
    });
    if (target.includes('member')) this.#reportConnections(i);
    this.#post(i, this.now, {
      type: 'http',
      id,
      method,
      target,
      headers,
      body: utf8(body),
      cause: NO_EVENT,
    });
    return id;
  }

  item(i: number, item: InboxItem): void {
    this.#post(i, this.now, item);
  }

  record(id: CallId): CallRecord {
    const record = this.calls.get(`${id.client}/${id.call}`);
    if (record === undefined) throw new Error(`no call ${id.call}`);
    return record;
  }

  /** Makes a unary call and waits for it to complete. */
  call<Request, Response>(
    i: number,
    method: {
      readonly path: string;
      readonly request: Method<Request>['request'];
      readonly response: Method<unknown, Response>['response'];
    },
    fields: Partial<Request>,
  ): { readonly code: number; readonly message: string; readonly response: Response | undefined } {
    const id = this.open(i, method, method.request.create(fields));
    const record = this.record(id);
    this.until(() => record.end !== undefined);
    const body = record.messages[0];
    return {
      code: record.end?.code ?? -1,
      message: record.end?.message ?? '',
      response: body === undefined ? undefined : method.response.decode(body),
    };
  }
}
