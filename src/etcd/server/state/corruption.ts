/** State of a member's corruption checks (corruption-check.ts), encoded as plain data. */

import { type NodeId, simTime, type SimTime } from '#base/brand.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { decodeAs, type PlainEncoder } from '#base/serializable.ts';

/** A hash comparison in progress. */
export interface CheckRound {
  /** `compaction` compares a hash stored by a compaction. */
  readonly kind: 'initial' | 'periodic' | 'compaction';
  /** Start time, which peers echo in their responses. */
  readonly since: SimTime;
  /** When to stop waiting for responses. */
  readonly deadline: SimTime;
  /** This member's hash and the revision at which it was computed. */
  readonly own: {
    readonly hash: number;
    readonly revision: number;
    readonly compactRevision: number;
  };
  readonly waitsFor: readonly NodeId[];
  /** At most one per peer. */
  readonly answers: readonly HashCheckResponse[];
}

/** Hash of the data up to a compaction's revision, computed during that compaction. */
interface StoredHash {
  readonly revision: number;
  readonly hash: number;
  /** Revision of the previous compaction, or -1 if none. */
  readonly compactRevision: number;
}

/** Serialized state. The format from before stored hashes contains only the round. */
type Saved =
  | CheckRound
  | null
  | {
      readonly round: CheckRound | null;
      readonly hashes: readonly StoredHash[];
      readonly compactAt?: SimTime;
      readonly checked?: number;
    };

/** Number of compaction hashes retained. */
const HASHES_MAX = 10;

/** Mutable and owned by the member. */
export class CorruptionChecks {
  /** Whether the initial check is enabled and has not asked the peers yet. */
  isInitialDue = false;
  /** Time of the leader's next periodic check, or 0 if disabled. */
  at: SimTime = simTime(0);
  round: CheckRound | undefined = undefined;
  /** Hashes of this process's most recent compactions, oldest first. */
  hashes: readonly StoredHash[] = [];

  /** Time of the next compaction hash check, or 0 if disabled. */
  compactAt: SimTime = simTime(0);
  /** The newest revision whose hash matched on all members. */
  checked = 0;

  /** Stores the hash of a finished compaction, which covers everything since the previous one. */
  keepHash(hash: StoredHash): void {
    this.hashes = [...this.hashes, hash].slice(-HASHES_MAX);
  }

  save(w: Writer, encode: PlainEncoder): void {
    w.bool(this.isInitialDue).varint(this.at);
    const isPlain = this.hashes.length === 0 && this.compactAt === 0;
    const { hashes, compactAt, checked } = this;
    const more = compactAt === 0 ? {} : { compactAt, checked };
    const state = isPlain ? (this.round ?? null) : { round: this.round ?? null, hashes, ...more };
    w.bytes(encode(state));
  }

  /** @throws DecodeError */
  static restore(r: Reader): CorruptionChecks {
    const checks = new CorruptionChecks();
    checks.isInitialDue = r.bool();
    checks.at = simTime(r.varint());
    const state = decodeAs<Saved>(r.copy()); // Written by `save`.
    const isWhole = state !== null && 'hashes' in state;
    checks.round = (isWhole ? state.round : state) ?? undefined;
    checks.hashes = isWhole ? state.hashes : [];
    checks.compactAt = isWhole ? (state.compactAt ?? simTime(0)) : simTime(0);
    checks.checked = isWhole ? (state.checked ?? 0) : 0;
    return checks;
  }
}

export interface HashCheckRequest {
  readonly type: 'question';
  readonly from: NodeId;
  /** The round's start time on the requester's clock, which identifies the round. */
  readonly since: SimTime;
  /** The revision to hash up to. */
  readonly revision: number;
}

export interface HashCheckResponse {
  readonly type: 'answer';
  readonly from: NodeId;
  readonly since: SimTime;
  /**
   * `future`: the revision has not been reached. `compacted`: it was compacted. `unsettled`:
   * physical compaction is still running.
   */
  readonly outcome: 'hash' | 'future' | 'compacted' | 'unsettled';
  /** Unsigned 32-bit hash, or 0 if there is none. */
  readonly hash: number;
  /** The responder's current revision. */
  readonly revision: number;
  readonly compactRevision: number;
  /** The responder's applied index. */
  readonly applied: number;
}
