/**
 * The members of a run, each in a worker of its own or in this thread. They begin here and go to their workers when
 * these are loaded; while nobody could follow them they are all played here. Neither changes anything: a member is what
 * it was given, and its disk is a part of it.
 *
 * So a worker that is lost is a lost place, not a lost member: the member comes again from its last checkpoint and from
 * what it was given since.
 */

import type { InspectQuery } from '#etcd/server/contract/step.ts';
import { assert, assertDefined } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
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
  /** Makes a worker; undefined: all members stay in this thread. */
  readonly spawn?: (() => WorkerPort) | undefined;
  readonly after: After;
}

/** What leads to a member that is in its worker. */
interface Known {
  readonly checkpoint: MemberCheckpoint;
  readonly how: RestoreInfo | undefined;
  /** What it was given after the checkpoint. */
  readonly since: MemberWork[];
  /** Bytes of messages and requests in that. */
  size: number;
}

interface Place {
  readonly actor: number;
  /** Has the member unless {@link known} is there. */
  readonly here: InProcessHost<MemberMachine, MemoryDisk>;
  known: Known | undefined;
  /** How the member was started last. */
  how: RestoreInfo | undefined;
  worker: NodeClient | undefined;
  isLoaded: boolean;
  losses: number;
}

/** A member whose workers were lost so often gets no other. */
const LOSSES_MAX = 3;
/** After so much a checkpoint is taken, if nobody else has wanted one. */
const SINCE_MAX = 4096;
const SINCE_BYTES_MAX = 8 << 20;

/**
 * Mutable; as long as the run that it carries. What is asked of it is asked in turn, but for the work of one instant.
 */
export class WorkerMemberHost implements MemberHost {
  readonly #setup: MembersSetup;
  readonly #places = new Map<number, Place>();

  constructor(setup: MembersSetup) {
    this.#setup = setup;
  }

  /**
   * Members go to their workers where these are loaded; for the others they are being loaded from now on.
   * @returns whether all are in workers
   */
  async spread(): Promise<boolean> {
    let isDone = true;
    for (const place of this.#places.values()) {
      if (place.known !== undefined) continue;
      if (place.worker === undefined) this.#load(place);
      else if (place.isLoaded) await this.#send(place, place.worker);
      isDone &&= place.known !== undefined; // as it is now
    }
    return isDone;
  }

  /** All members come to this thread, and their workers end. */
  async gather(): Promise<void> {
    for (const place of this.#places.values()) {
      if (place.known !== undefined) await this.checkpoint(place.actor);
      if (place.worker !== undefined) this.#end(place);
    }
  }

  perform(work: MemberWork): Promise<MemberResult> {
    const place = this.#place(work.actor);
    for (const op of work.ops)
      if (op.type === 'start') place.how = { config: op.config, info: op.info };
    return place.known === undefined
      ? Promise.resolve(performWork(place.here, work))
      : this.#performThere(place, place.known, work);
  }

  async #performThere(place: Place, known: Known, work: MemberWork): Promise<MemberResult> {
    const reply = await this.#ask(place, { type: 'perform', ops: work.ops }, 'performed');
    if (reply === undefined) return performWork(place.here, work);
    known.since.push(work);
    known.size += sizeOf(work);
    if (known.since.length > SINCE_MAX || known.size > SINCE_BYTES_MAX)
      await this.checkpoint(work.actor);
    return { actor: work.actor, outputs: reply.outputs };
  }

  async inspect(actor: number, question: InspectQuery): Promise<Serializable> {
    const place = this.#place(actor);
    const reply = await this.#ask(place, { type: 'inspect', question }, 'answer');
    return reply === undefined ? place.here.inspect(actor, question) : reply.answer;
  }

  async checkpoint(actor: number): Promise<MemberCheckpoint> {
    const place = this.#place(actor);
    const { how, known } = place;
    const reply = await this.#ask(place, { type: 'checkpoint' }, 'checkpoint');
    if (reply === undefined || known === undefined) return place.here.checkpoint(actor);
    const before = [...known.checkpoint.stateBlocks, ...known.checkpoint.diskBlocks];
    const whole = (blocks: readonly SentBlock[]): readonly Bytes[] =>
      blocks.map((block) =>
        typeof block === 'number'
          ? assertDefined(before[block], () => `block ${block} of the checkpoint before`)
          : block,
      );
    const { stateBlocks, diskBlocks, ...own } = reply.checkpoint;
    const checkpoint = { ...own, stateBlocks: whole(stateBlocks), diskBlocks: whole(diskBlocks) };
    place.known = { checkpoint, how, since: [], size: 0 };
    return checkpoint;
  }

  restore(checkpoint: MemberCheckpoint, how: RestoreInfo): Promise<void> {
    const place = this.#place(checkpoint.actor);
    place.here.restore(checkpoint, how);
    place.how = how;
    place.known = undefined;
    return Promise.resolve();
  }

  dispose(): Promise<void> {
    for (const { worker } of this.#places.values()) worker?.terminate();
    this.#places.clear();
    return Promise.resolve();
  }

  /** Asks the worker that has a member; undefined if none has it, perhaps because it was lost over this. */
  async #ask<T extends NodeReply['type']>(
    place: Place,
    request: NodeRequest,
    type: T,
  ): Promise<ReplyOf<T> | undefined> {
    const { known, worker } = place;
    if (known === undefined || worker === undefined) return undefined;
    try {
      const reply = await worker.request(request);
      assert(reply.type === type, () => `a worker answered ${reply.type} instead of ${type}`);
      return reply as ReplyOf<T>; // asserted just above
    } catch (error) {
      if (!(error instanceof NodeError)) throw error;
      this.#lose(place, worker);
      return undefined;
    }
  }

  #load(place: Place): void {
    const { spawn, after } = this.#setup;
    if (spawn === undefined || place.losses >= LOSSES_MAX) return;
    const worker = new NodeClient(spawn(), after);
    place.worker = worker;
    // It has nothing to say about a member yet, but says so when it is loaded.
    worker.request({ type: 'inspect', question: { type: 'raft' } }).then(
      () => (place.isLoaded = true),
      () => this.#lose(place, worker),
    );
  }

  async #send(place: Place, worker: NodeClient): Promise<void> {
    const { here, how, actor } = place;
    const checkpoint = here.checkpoint(actor);
    try {
      await worker.request({ type: 'restore', checkpoint, how });
    } catch (error) {
      if (!(error instanceof NodeError)) throw error;
      this.#lose(place, worker);
      return;
    }
    place.known = { checkpoint, how, since: [], size: 0 };
    here.dispose();
  }

  #lose(place: Place, worker: NodeClient): void {
    if (place.worker !== worker) return;
    place.losses++;
    this.#end(place);
  }

  /** Ends a place's worker. A member that it has is here then. */
  #end(place: Place): void {
    const { known, here, worker } = place;
    place.worker = undefined;
    place.isLoaded = false;
    worker?.terminate();
    if (known === undefined) return;
    place.known = undefined;
    here.restore(known.checkpoint, known.how);
    for (const work of known.since) performWork(here, work);
  }

  #place(actor: number): Place {
    const found = this.#places.get(actor);
    if (found !== undefined) return found;
    const here = new InProcessHost(this.#setup.memberKind);
    const place: Place = {
      actor,
      here,
      known: undefined,
      how: undefined,
      worker: undefined,
      isLoaded: false,
      losses: 0,
    };
    this.#places.set(actor, place);
    return place;
  }
}

type ReplyOf<T extends NodeReply['type']> = Extract<NodeReply, { readonly type: T }>;

/** About how much it is: what messages and requests carry. */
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
