/**
 * Hosts a run's members, each in its own worker or in this thread. Members start here and move to
 * their workers once those have loaded. At the fastest speed and under overload, they all run here.
 * Location never affects behavior, because a member's state, including its disk, depends only on
 * its inputs.
 *
 * If a worker crashes, its member is restored from the last checkpoint and its inputs are replayed.
 */

import type { InspectResult } from '#etcd/server/contract/inspection.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import { assert, assertDefined } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { fromSerializable } from '#base/serializable.ts';
import {
  NodeClient,
  NodeError,
  type After,
  type WorkerPort,
} from '#runtime/workers/node-client.ts';
import type { NodeReply, NodeRequest, SentBlock } from '#runtime/workers/node-message.ts';
import { InProcessHost, type MemberKind, type MemberMachine } from '#sim/hosts/in-process-host.ts';
import {
  performWork,
  type MemberCheckpoint,
  type MemberResult,
  type MemberWork,
  type MemberHost,
  type RestoreInfo,
} from '#sim/state/member-host.ts';
import type { MemoryDisk } from '#etcd/wal/memory-disk.ts';

export interface MembersSetup {
  readonly memberKind: MemberKind<MemberMachine, MemoryDisk>;
  /** Creates a worker. Members stay in this thread while it is undefined or returns undefined. */
  readonly spawn?: (() => WorkerPort | undefined) | undefined;
  readonly after: After;
}

/** Data needed to rebuild a member that is running in a worker. */
interface RecoveryLog {
  readonly checkpoint: MemberCheckpoint;
  readonly startup: RestoreInfo | undefined;
  /** Inputs since the checkpoint. */
  readonly since: MemberWork[];
  /** Total size of the messages and requests in `since`, in bytes. */
  size: number;
}

interface MemberLocation {
  readonly actor: number;
  /** Hosts the member unless {@link recovery} is set. */
  readonly here: InProcessHost<MemberMachine, MemoryDisk>;
  recovery: RecoveryLog | undefined;
  /** Parameters of the member's last start. */
  startup: RestoreInfo | undefined;
  worker: NodeClient | undefined;
  isLoaded: boolean;
  losses: number;
}

/** After this many worker crashes, a member stays in this thread. */
const WORKER_CRASHES_MAX = 3;
/** After moving this many blocks, the other members wait, so that the user's input gets a turn. */
const SPREAD_BLOCKS_MAX = 256;
/** A checkpoint is forced when the inputs since the last one exceed either limit. */
const SINCE_MAX = 4096;
const SINCE_BYTES_MAX = 8 << 20;

/**
 * Mutable. Lives as long as its run. Calls must be serialized, except for the work items of a
 * single step.
 */
export class WorkerMemberHost implements MemberHost {
  readonly #setup: MembersSetup;
  readonly #places = new Map<number, MemberLocation>();

  constructor(setup: MembersSetup) {
    this.#setup = setup;
  }

  /**
   * Moves members to workers that have loaded, and starts loading the others.
   * @returns whether all members are in workers
   */
  async spread(): Promise<boolean> {
    let isDone = true;
    let blocks = 0;
    for (const place of this.#places.values()) {
      if (place.recovery !== undefined) continue;
      if (place.worker === undefined) this.#load(place);
      else if (place.isLoaded && blocks < SPREAD_BLOCKS_MAX)
        blocks += await this.#send(place, place.worker);
      isDone &&= place.recovery !== undefined; // Re-read, because `#send` may have set it.
    }
    return isDone;
  }

  /** Moves all members to this thread and terminates their workers. */
  async gather(): Promise<void> {
    for (const place of this.#places.values()) {
      if (place.recovery !== undefined) await this.checkpoint(place.actor);
      if (place.worker !== undefined) this.#end(place);
    }
  }

  /** Performs a step without the cost of promises, unless one of its members is in a worker. */
  performHere(step: readonly MemberWork[]): readonly MemberResult[] | undefined {
    if (step.some(({ actor }) => this.#place(actor).recovery !== undefined)) return undefined;
    return step.map((work) => performWork(this.#prepare(work).here, work));
  }

  #prepare({ actor, ops }: MemberWork): MemberLocation {
    const place = this.#place(actor);
    for (const op of ops)
      if (op.type === 'start') place.startup = { config: op.config, info: op.info };
    return place;
  }

  perform(work: MemberWork): Promise<MemberResult> {
    const place = this.#prepare(work);
    return place.recovery === undefined
      ? Promise.resolve(performWork(place.here, work))
      : this.#performInWorker(place, place.recovery, work);
  }

  async #performInWorker(
    place: MemberLocation,
    recovery: RecoveryLog,
    work: MemberWork,
  ): Promise<MemberResult> {
    const reply = await this.#ask(place, { type: 'perform', ops: work.ops }, 'performed');
    if (reply === undefined) return performWork(place.here, work);
    recovery.since.push(work);
    recovery.size += sizeOf(work);
    if (recovery.since.length > SINCE_MAX || recovery.size > SINCE_BYTES_MAX)
      await this.checkpoint(work.actor);
    return { actor: work.actor, outputs: reply.outputs };
  }

  async inspect<Query extends InspectQuery>(
    actor: number,
    question: Query,
  ): Promise<InspectResult<Query>> {
    const place = this.#place(actor);
    const reply = await this.#ask(place, { type: 'inspect', question }, 'answer');
    return reply === undefined
      ? place.here.inspect(actor, question)
      : fromSerializable<InspectResult<Query>>(reply.answer);
  }

  /** Calls {@link MemoryDisk.encodeAhead} for the members in this thread, until one has work. */
  encodeAhead(): readonly Bytes[] | undefined {
    for (const { actor, here, recovery } of this.#places.values()) {
      const blocks = recovery === undefined ? here.disk(actor).encodeAhead() : undefined;
      if (blocks !== undefined) return blocks;
    }
    return undefined;
  }

  async checkpoint(actor: number): Promise<MemberCheckpoint> {
    const place = this.#place(actor);
    const { startup, recovery } = place;
    const reply = await this.#ask(place, { type: 'checkpoint' }, 'checkpoint');
    if (reply === undefined || recovery === undefined) return place.here.checkpoint(actor);
    const before = [...recovery.checkpoint.stateBlocks, ...recovery.checkpoint.diskBlocks];
    const whole = (blocks: readonly SentBlock[]): readonly Bytes[] =>
      blocks.map((block) =>
        typeof block === 'number'
          ? assertDefined(before[block], () => `block ${block} of the checkpoint before`)
          : block,
      );
    const { stateBlocks, diskBlocks, ...own } = reply.checkpoint;
    const checkpoint = { ...own, stateBlocks: whole(stateBlocks), diskBlocks: whole(diskBlocks) };
    place.recovery = { checkpoint, startup, since: [], size: 0 };
    return checkpoint;
  }

  restore(checkpoint: MemberCheckpoint, startup: RestoreInfo): Promise<void> {
    const place = this.#place(checkpoint.actor);
    place.here.restore(checkpoint, startup);
    place.startup = startup;
    place.recovery = undefined;
    return Promise.resolve();
  }

  dispose(): Promise<void> {
    for (const { worker } of this.#places.values()) worker?.terminate();
    this.#places.clear();
    return Promise.resolve();
  }

  /**
   * Sends a request to a member's worker. Returns undefined if the member is in this thread,
   * including after a crash during the request.
   */
  async #ask<T extends NodeReply['type']>(
    place: MemberLocation,
    request: NodeRequest,
    type: T,
  ): Promise<ReplyOf<T> | undefined> {
    const { recovery, worker } = place;
    if (recovery === undefined || worker === undefined) return undefined;
    try {
      const reply = await worker.request(request);
      assert(reply.type === type, () => `a worker answered ${reply.type} instead of ${type}`);
      return reply as ReplyOf<T>; // Asserted above.
    } catch (error) {
      if (!(error instanceof NodeError)) throw error;
      this.#lose(place, worker);
      return undefined;
    }
  }

  #load(place: MemberLocation): void {
    const { spawn, after } = this.#setup;
    const port = place.losses < WORKER_CRASHES_MAX ? spawn?.() : undefined;
    if (port === undefined) return;
    const worker = new NodeClient(port, after);
    place.worker = worker;
    // The worker has no member yet, so the reply only signals that it has loaded.
    worker.request({ type: 'inspect', question: { type: 'raft' } }).then(
      () => (place.isLoaded = true),
      () => this.#lose(place, worker),
    );
  }

  /** @returns the number of checkpoint blocks that moved */
  async #send(place: MemberLocation, worker: NodeClient): Promise<number> {
    const { here, startup, actor } = place;
    const checkpoint = here.checkpoint(actor);
    try {
      await worker.request({ type: 'restore', checkpoint, startup });
    } catch (error) {
      if (!(error instanceof NodeError)) throw error;
      this.#lose(place, worker);
      return 0;
    }
    place.recovery = { checkpoint, startup, since: [], size: 0 };
    here.dispose();
    return checkpoint.stateBlocks.length + checkpoint.diskBlocks.length;
  }

  #lose(place: MemberLocation, worker: NodeClient): void {
    if (place.worker !== worker) return;
    place.losses++;
    this.#end(place);
  }

  /** Terminates a member's worker and restores the member in this thread. */
  #end(place: MemberLocation): void {
    const { recovery, here, worker } = place;
    place.worker = undefined;
    place.isLoaded = false;
    worker?.terminate();
    if (recovery === undefined) return;
    place.recovery = undefined;
    here.restore(recovery.checkpoint, recovery.startup);
    for (const work of recovery.since) performWork(here, work);
  }

  #place(actor: number): MemberLocation {
    const found = this.#places.get(actor);
    if (found !== undefined) return found;
    const here = new InProcessHost(this.#setup.memberKind);
    const place: MemberLocation = {
      actor,
      here,
      recovery: undefined,
      startup: undefined,
      worker: undefined,
      isLoaded: false,
      losses: 0,
    };
    this.#places.set(actor, place);
    return place;
  }
}

type ReplyOf<T extends NodeReply['type']> = Extract<NodeReply, { readonly type: T }>;

/** Estimates the size of a work item from its payloads. */
function sizeOf({ ops }: MemberWork): number {
  let bytes = 0;
  for (const op of ops) {
    if (op.type === 'files') for (const file of op.files) bytes += file.bytes.length;
    if (op.type !== 'step') continue;
    for (const item of op.input.items)
      bytes += 'message' in item ? item.message.length : 'body' in item ? item.body.length : 0;
  }
  return bytes;
}
