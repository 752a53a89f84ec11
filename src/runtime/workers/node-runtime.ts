/** Runs one member inside its worker, handling requests one at a time in order. */

import { unreachable } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import { describeError } from '#base/error-message.ts';
import type {
  NodeReply,
  NodeRequest,
  SentBlock,
  SentCheckpoint,
} from '#runtime/workers/node-message.ts';
import { InProcessHost, type MemberKind, type MemberMachine } from '#sim/hosts/in-process-host.ts';
import { performWork, type MemberCheckpoint } from '#sim/state/member-host.ts';
import type { MemoryDisk } from '#etcd/wal/memory-disk.ts';

/** Mutable. Owned by the worker. */
export class NodeRuntime {
  readonly #host: InProcessHost<MemberMachine, MemoryDisk>;
  #actor = 0;
  /** Index of each block in the last checkpoint sent or received. */
  #known: ReadonlyMap<Bytes, number> = new Map();

  constructor(kind: MemberKind<MemberMachine, MemoryDisk>) {
    this.#host = new InProcessHost(kind);
  }

  /** Never throws. */
  handle(request: NodeRequest): NodeReply {
    try {
      return this.#answer(request);
    } catch (error) {
      return {
        type: 'failed',
        message: describeError(error),
      };
    }
  }

  #answer(request: NodeRequest): NodeReply {
    switch (request.type) {
      case 'perform':
        return {
          type: 'performed',
          outputs: performWork(this.#host, { actor: this.#actor, ops: request.ops }).outputs,
        };
      case 'inspect':
        return { type: 'answer', answer: this.#host.inspect(this.#actor, request.question) };
      case 'checkpoint':
        return {
          type: 'checkpoint',
          checkpoint: this.#shorten(this.#host.checkpoint(this.#actor)),
        };
      case 'restore':
        this.#actor = request.checkpoint.actor;
        this.#host.restore(request.checkpoint, request.startup);
        this.#know(request.checkpoint);
        return { type: 'done' };
      default:
        return unreachable(request, 'node request');
    }
  }

  #know({ stateBlocks, diskBlocks }: MemberCheckpoint): void {
    this.#known = new Map([...stateBlocks, ...diskBlocks].map((block, i) => [block, i]));
  }

  /** Replaces blocks that the simulation worker already has with their indexes. */
  #shorten(checkpoint: MemberCheckpoint): SentCheckpoint {
    const before = this.#known;
    this.#know(checkpoint);
    const short = (blocks: readonly Bytes[]): readonly SentBlock[] =>
      blocks.map((block) => before.get(block) ?? block);
    return {
      ...checkpoint,
      stateBlocks: short(checkpoint.stateBlocks),
      diskBlocks: short(checkpoint.diskBlocks),
    };
  }
}
