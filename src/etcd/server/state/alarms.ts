/** Replicated cluster alarms (NOSPACE and CORRUPT), each with the ID of the affected member. */

import { AlarmType } from '#etcd/api/gen/rpc.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { compareIds } from '#etcd/server/contract/ids.ts';

export interface Alarm {
  readonly memberId: bigint;
  readonly type: AlarmType;
}

const ALARMS: ReadonlySet<AlarmType> = new Set([AlarmType.NOSPACE, AlarmType.CORRUPT]);

/**
 * Which requests are rejected at apply time: none, those that can grow the database (NOSPACE), or
 * all changes (CORRUPT). etcd has only one such applier. A new alarm type replaces it, and clearing
 * either type removes it until the next start.
 */
export type AlarmRestriction = 'nothing' | 'growth' | 'changes';
/** Flag added to the encoded `refusing` value in a checkpoint. */
const PAST_AUTH = 8;
const REFUSING: readonly AlarmRestriction[] = ['nothing', 'growth', 'changes'];

/** Mutable and owned by the state machine. Holds at most one alarm of each type per member. */
export class Alarms {
  #alarms: Alarm[] = [];
  #refusing: AlarmRestriction = 'nothing';
  #isPastAuth = false;

  /** Not replicated. A restart recomputes it from the alarms. */
  get refusing(): AlarmRestriction {
    return this.#refusing;
  }

  /**
   * Whether permission checks are bypassed at apply time. In 3.4 and 3.5, the applier for an alarm
   * raised at runtime wraps the backend applier instead of the auth applier. The applier for an
   * alarm found at startup or in a snapshot wraps both.
   */
  get isPastAuth(): boolean {
    return this.#isPastAuth;
  }

  /** Returns alarms of one type (all for NONE), sorted by type and member. */
  list(type: AlarmType = AlarmType.NONE): readonly Alarm[] {
    return this.#alarms.filter((a) => type === AlarmType.NONE || a.type === type);
  }

  has(type: AlarmType): boolean {
    return this.#alarms.some((a) => a.type === type);
  }

  /** @returns false if the alarm was already active */
  raise(alarm: Alarm): boolean {
    if (this.#alarms.some((a) => a.type === alarm.type && a.memberId === alarm.memberId))
      return false;
    if (!this.has(alarm.type)) {
      if (alarm.type === AlarmType.NOSPACE) this.#refusing = 'growth';
      else if (alarm.type === AlarmType.CORRUPT) this.#refusing = 'changes';
      this.#isPastAuth ||= ALARMS.has(alarm.type);
    }
    this.#alarms = [...this.#alarms, alarm].sort(
      (a, b) => a.type - b.type || compareIds(a.memberId, b.memberId),
    );
    return true;
  }

  /** @returns the removed alarm, if it was active */
  disarm(alarm: Alarm): Alarm | undefined {
    const found = this.#alarms.find((a) => a.type === alarm.type && a.memberId === alarm.memberId);
    this.#alarms = this.#alarms.filter((a) => a !== found);
    if (found !== undefined && ALARMS.has(alarm.type) && !this.has(alarm.type)) {
      this.#refusing = 'nothing';
      this.#isPastAuth = false;
    }
    return found;
  }

  /** @param what `replicated` writes the state shared by all members; `all` is for checkpoints */
  save(w: Writer, what: 'replicated' | 'all'): void {
    w.varint(this.#alarms.length);
    for (const { memberId, type } of this.#alarms) w.u64(memberId).varint(type);
    w.u8(
      what === 'all'
        ? REFUSING.indexOf(this.#refusing) + 1 + (this.#isPastAuth ? PAST_AUTH : 0)
        : 0,
    );
  }

  /** @throws DecodeError */
  static restore(r: Reader): Alarms {
    const alarms = new Alarms();
    for (let n = r.varint(); n > 0; n--)
      // A client can raise an alarm with any type number.
      alarms.raise({ memberId: r.u64(), type: r.varint() as AlarmType });
    alarms.#refusing = alarms.has(AlarmType.CORRUPT)
      ? 'changes'
      : alarms.has(AlarmType.NOSPACE)
        ? 'growth'
        : 'nothing';
    const kept = r.u8();
    alarms.#isPastAuth = kept >= PAST_AUTH;
    alarms.#refusing = REFUSING[(kept % PAST_AUTH) - 1] ?? alarms.#refusing;
    return alarms;
  }
}
