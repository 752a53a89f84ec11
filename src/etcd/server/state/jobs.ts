/**
 * Work on the whole store that continues while the member serves, as it does in etcd's goroutines.
 * A job reads the store as it was when the job started.
 */

import type { EventId, NodeId } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { decodeAs, type PlainEncoder } from '#base/serializable.ts';
import type { Work } from '#base/work.ts';
import type { MvccError } from '#etcd/mvcc/errors.ts';
import type { HashKvResult } from '#etcd/mvcc/hash.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import type { CheckRound, HashCheckResponse } from '#etcd/server/state/corruption.ts';
import { PacedWork, type SavedWork } from '#etcd/server/state/paced-work.ts';

type Hashed = HashKvResult | MvccError;

/** A job's result and what to do with it. Checkpoints store these field names. */
export type JobResult = { readonly cause: EventId } & (
  | {
      readonly type: 'hash-kv';
      readonly call: CallId;
      readonly asked: number;
      readonly hashed: Hashed;
    }
  | {
      readonly type: 'peer-port-hash';
      readonly call: CallId;
      readonly asked: number;
      readonly hashed: Hashed;
    }
  | {
      readonly type: 'backend-hash';
      readonly call: CallId;
      readonly revision: number;
      readonly hash: number;
    }
  | { readonly type: 'snapshot-file'; readonly call: CallId; readonly file: Bytes }
  | { readonly type: 'snapshot-message'; readonly sealed: Bytes }
  | { readonly type: 'check-start'; readonly kind: CheckRound['kind']; readonly hashed: Hashed }
  | { readonly type: 'check-answer'; readonly to: NodeId; readonly answer: HashCheckResponse }
  | {
      readonly type: 'check-end';
      readonly round: CheckRound;
      readonly hashed: Hashed;
      readonly isCompacting: boolean;
    }
);

export type ResultOf<Type extends JobResult['type']> = Extract<JobResult, { readonly type: Type }>;

/** A call's key or a name. Each owner has at most one job, which limits their number. */
type Owner = number | string;

/** Mutable and owned by the member. */
export class Jobs {
  readonly #running = new Map<Owner, PacedWork<JobResult>>();

  get size(): number {
    return this.#running.size;
  }

  /**
   * Starts a job, in place of the owner's previous one.
   * @returns its result, if it took no time
   */
  start<T extends JobResult>(owner: Owner, work: Work<T>): T | undefined {
    const job = new PacedWork(work);
    this.cancel(owner);
    if (job.result === undefined) this.#running.set(owner, job);
    return job.result;
  }

  has(owner: Owner): boolean {
    return this.#running.has(owner);
  }

  cancel(owner: Owner): void {
    this.#running.delete(owner);
  }

  /**
   * Runs a slice of one job. The jobs take turns.
   * @returns its result, if it has ended
   */
  runSlice(): JobResult | undefined {
    const [next] = this.#running;
    if (next === undefined) return undefined;
    const [owner, job] = next;
    job.runSlice();
    this.#running.delete(owner);
    if (job.result === undefined) this.#running.set(owner, job);
    return job.result;
  }

  save(w: Writer, encode: PlainEncoder): void {
    w.bytes(encode(Array.from(this.#running, ([owner, job]) => [owner, job.save()] as const)));
  }

  /** @throws DecodeError */
  load(r: Reader): void {
    for (const [owner, saved] of decodeAs<[Owner, SavedWork<JobResult>][]>(r.bytes()))
      this.#running.set(owner, PacedWork.restore(saved));
  }
}
