/** Where a member stands with comparing its data to its peers' (corruption-check.ts). Plain data in an encoding. */

import { type NodeId, simTime, type SimTime } from '#base/brand.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { decodePlain, encodePlain, type Serializable } from '#base/serializable.ts';

/** A comparison under way. */
export interface CheckRound {
  /** `compaction`: of a hash that a compaction made. */
  readonly kind: 'initial' | 'periodic' | 'compaction';
  /** When it began; its peers' answers carry it. */
  readonly since: SimTime;
  /** When nobody is waited for any more. */
  readonly deadline: SimTime;
  /** This member's hash, and at which revision it was taken. */
  readonly own: {
    readonly hash: number;
    readonly revision: number;
    readonly compactRevision: number;
  };
  readonly waitsFor: readonly NodeId[];
  /** At most one of each peer. */
  readonly answers: readonly CheckAnswer[];
}

/** The hash that a compaction made on its way: of what was there up to its revision. */
interface StoredHash {
  readonly revision: number;
  readonly hash: number;
  /** The compaction before it, -1 for none. */
  readonly compactRevision: number;
}

/** What was written before there were hashes is the round alone. */
type Saved =
  | CheckRound
  | null
  | {
      readonly round: CheckRound | null;
      readonly hashes: readonly StoredHash[];
      readonly compactAt?: SimTime;
      readonly checked?: number;
    };

/** So many are kept. */
const HASHES_MAX = 10;

/** Mutable; owned by the member. */
export class CorruptionChecks {
  /** The check before the start is wanted and has not begun. */
  isInitialDue = false;
  /** When the leader's next check is due; 0: never. */
  at: SimTime = simTime(0);
  round: CheckRound | undefined = undefined;
  /** Of the newest compactions of this process, the oldest first. */
  hashes: readonly StoredHash[] = [];

  /** When the hashes are compared next; 0: never. */
  compactAt: SimTime = simTime(0);
  /** The newest revision whose hash is the same everywhere. */
  checked = 0;

  /** A compaction has ended whose hash stands for everything since the one before. */
  keepHash(hash: StoredHash): void {
    this.hashes = [...this.hashes, hash].slice(-HASHES_MAX);
  }

  save(w: Writer): void {
    w.bool(this.isInitialDue).varint(this.at);
    const isPlain = this.hashes.length === 0 && this.compactAt === 0;
    const { hashes, compactAt, checked } = this;
    const more = compactAt === 0 ? {} : { compactAt, checked };
    const state = isPlain ? (this.round ?? null) : { round: this.round ?? null, hashes, ...more };
    w.bytes(encodePlain(state as unknown as Serializable)); // plain data; its types have no index signature
  }

  /** @throws DecodeError */
  static restore(r: Reader): CorruptionChecks {
    const checks = new CorruptionChecks();
    checks.isInitialDue = r.bool();
    checks.at = simTime(r.varint());
    const state = decodePlain(r.copy()) as unknown as Saved; // what save wrote
    const isWhole = state !== null && 'hashes' in state;
    checks.round = (isWhole ? state.round : state) ?? undefined;
    checks.hashes = isWhole ? state.hashes : [];
    checks.compactAt = isWhole ? (state.compactAt ?? simTime(0)) : simTime(0);
    checks.checked = isWhole ? (state.checked ?? 0) : 0;
    return checks;
  }
}

export interface CheckQuestion {
  readonly type: 'question';
  readonly from: NodeId;
  /** When the round began, by the asker's clock: its name. */
  readonly since: SimTime;
  /** Up to which the hash is wanted. */
  readonly revision: number;
}

export interface CheckAnswer {
  readonly type: 'answer';
  readonly from: NodeId;
  readonly since: SimTime;
  /** `future`: it is not that far; `compacted`: the revision is gone; `unsettled`: its compaction is not finished. */
  readonly outcome: 'hash' | 'future' | 'compacted' | 'unsettled';
  /** Unsigned 32-bit; 0 where there is none. */
  readonly hash: number;
  /** Of its store when it answered. */
  readonly revision: number;
  readonly compactRevision: number;
  /** Its applied index when it answered. */
  readonly applied: number;
}
