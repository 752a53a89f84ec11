/** State of automatic compaction (backend/auto-compaction.ts). */

import type { AutoCompaction } from '#etcd/api/settings/definition.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { MICROS_PER_SECOND, simTime, type SimTime } from '#base/brand.ts';

const REVISION_INTERVAL_MICROS = 300 * MICROS_PER_SECOND;

export const HOUR_MICROS = 3600 * MICROS_PER_SECOND;

/** Number of revision samples per period. */
const SAMPLES_PER_PERIOD = 10;

/** Mutable and owned by the member. Holds one revision per sample in the retention period. */
export class AutoCompactor {
  /** Time of the next sample, or 0 if disabled. */
  at: SimTime;
  /** Sampled revisions, oldest first. The first is the next compaction target. */
  notes: number[];
  /** The last revision that was compacted. */
  lastRevision = 0;
  lastSuccess: SimTime;
  /** The first compaction waits a full retention period. Later ones wait at most an hour. */
  isFirst = true;
  /** The revision being compacted (0 if none), and when it was requested. */
  asked = 0;
  askedAt: SimTime = simTime(0);

  /** @param revision the store's current revision */
  constructor(now: SimTime, settings: AutoCompaction, revision: number) {
    this.notes = [revision];
    this.at = settings.mode === 'off' ? simTime(0) : simTime(now + sampleIntervalOf(settings));
    this.lastSuccess = now;
  }

  save(w: Writer): void {
    w.varint(this.at)
      .varint(this.lastRevision)
      .varint(this.lastSuccess)
      .bool(this.isFirst)
      .varint(this.asked)
      .varint(this.askedAt);
    w.varint(this.notes.length);
    for (const note of this.notes) w.varint(note);
  }

  /** @throws DecodeError */
  static restore(r: Reader): AutoCompactor {
    const compactor = new AutoCompactor(simTime(0), { mode: 'off' }, 0);
    compactor.at = simTime(r.varint());
    compactor.lastRevision = r.varint();
    compactor.lastSuccess = simTime(r.varint());
    compactor.isFirst = r.bool();
    compactor.asked = r.varint();
    compactor.askedAt = simTime(r.varint());
    compactor.notes = Array.from({ length: r.varint() }, () => r.varint());
    return compactor;
  }
}

/** Returns the sampling interval in µs. */
export function sampleIntervalOf(settings: AutoCompaction): number {
  if (settings.mode !== 'periodic') return REVISION_INTERVAL_MICROS;
  return Math.max(
    1,
    Math.floor(Math.min(settings.retentionMicros, HOUR_MICROS) / SAMPLES_PER_PERIOD),
  );
}
