/**
 * All checks over one run, whoever drives it: what members show after each step (Raft's safety, one history for all),
 * and at the end what clients were promised. Looks on only; a run with checks has the same trace as one without.
 */

import { FORCED_FAILURE } from '#etcd/server/member/halt.ts';
import type { ChangesAnswer } from '#etcd/server/contract/inspection.ts';
import { describeEntry } from '#etcd/server/member/entry-label.ts';
import { equalBytes } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import type { Entry } from '#etcd/raft/log/entry.ts';
import { checkHistory } from '#analysis/checker/guarantees/all.ts';
import type { History } from '#analysis/checker/history/operations.ts';
import { LivenessMonitor } from '#analysis/checker/raft/liveness.ts';
import { ReplayRecorder } from '#analysis/checker/history/replay-recorder.ts';
import type { ChangeLog } from '#analysis/checker/history/change-log.ts';
import { LiveChecks } from '#analysis/checker/live/all.ts';
import { SafetyChecker, type LogCellProbe } from '#analysis/checker/raft/safety.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import { isBegun, type SimMember } from '#sim/state/sim-member.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';
import type { StepBatch, Simulator } from '#sim/simulator/simulator.ts';
import type { SimListener } from '#sim/state/sim-state.ts';

/** Entries whose digest is remembered; a later one takes the place of an earlier one. */
const DIGESTS_MAX = 1024;
/** A longer entry is decoded faster than it is compared. */
const COMPARED_BYTES_MAX = 1024;

/** Mutable; one for each run. */
export class RunChecks {
  readonly #safety: SafetyChecker;
  readonly #replay: ReplayRecorder;
  readonly #liveness: LivenessMonitor;
  readonly #crashes: Violation[] = [];
  /** Incarnation of each member whose end was looked at. */
  readonly #judged = new Map<number, number>();
  readonly #digests = new Map<number, { readonly entry: Entry; readonly digest: number }>();
  readonly #live: LiveChecks;
  readonly #profile: string;
  readonly #clockRateMax: number;
  #sim: Simulator | undefined;

  /**
   * @param names members in the order of their numbers
   * @param profile the modelled release
   * @param faults what the run's faults allow for
   */
  constructor(
    names: readonly string[],
    host: SyncNodeHost,
    profile: string,
    faults: CheckedFaults = { disruption: false, clockRateMax: 1 },
  ) {
    this.#profile = profile;
    this.#clockRateMax = faults.clockRateMax;
    this.#live = new LiveChecks(() => this.#sim, profile, {
      keeps: true,
      clockRateMax: faults.clockRateMax,
    });
    this.listener = this.#live.listener;
    this.#liveness = new LivenessMonitor(faults);
    this.#safety = new SafetyChecker(names, {
      cells: (actor, from, to) =>
        entriesOf(host.inspect(actor, { type: 'entries', from, to })).map((entry) =>
          this.#cellOf(entry),
        ),
    });
    this.#replay = new ReplayRecorder(
      (actor, from, to) => changesOf(host.inspect(actor, { type: 'changes', from, to })),
      (revision) => this.#live.reachedAt(revision),
    );
  }

  /** What the world must tell. */
  readonly listener: Pick<Required<SimListener>, 'call' | 'member'>;

  /** Tells of which world it is, before its first instant. */
  attach(sim: Simulator): void {
    this.#sim = sim;
  }

  get commitMax(): number {
    return this.#safety.commitMax;
  }

  get replay(): ChangeLog {
    return this.#replay.replay;
  }

  history(): History {
    return this.#live.history();
  }

  /** Found so far, without what {@link checkClients} finds. */
  get violations(): readonly Violation[] {
    return [
      ...this.#safety.violations,
      ...this.#replay.violations,
      ...this.#liveness.violations,
      ...this.#crashes,
      ...this.#live.board.violations,
    ];
  }

  get isClean(): boolean {
    return (
      this.#safety.violations.length === 0 &&
      this.#replay.violations.length === 0 &&
      this.#liveness.violations.length === 0 &&
      this.#crashes.length === 0 &&
      this.#live.board.isClean
    );
  }

  /**
   * Looks at every member that took part in an instant that was just played.
   * @param begun members that began anew since: what is known of them is of their life before, and what answers is not
   */
  look(sim: Simulator, instant: StepBatch, begun: readonly number[] = []): void {
    this.#liveness.look(sim);
    for (const { actor } of instant.work) {
      if (begun.includes(actor)) continue;
      const slot = sim.core.slots[actor - 1];
      if (slot === undefined) continue;
      if (slot.life === 'crashed' && this.#judged.get(actor) !== slot.incarnation && isDefect(slot))
        this.#crashes.push({
          property: 'crash',
          members: [slot.name],
          index: 0,
          at: sim.now,
          detail: slot.crash ?? '',
        });
      if (slot.life === 'crashed') this.#judged.set(actor, slot.incarnation);
      else if (slot.life !== 'dead' && slot.status !== undefined) {
        this.#live.look(sim.now, slot);
        this.#safety.observe(sim.now, actor, slot.incarnation, slot.status, slot.name);
        this.#replay.observe(sim.now, actor, slot.name, slot.incarnation, slot.status);
      }
    }
  }

  /** Each member shows an entry, and again after each start: the same bytes are decoded once. */
  #cellOf(entry: Entry): LogCellProbe {
    const { index, term, type, data } = entry;
    let known = this.#digests.get(index % DIGESTS_MAX);
    if (
      known?.entry.type !== type ||
      data.length > COMPARED_BYTES_MAX ||
      !equalBytes(known.entry.data, data)
    ) {
      const { kind, label } = describeEntry(entry, () => '');
      known = { entry, digest: digestOf(kind === 'normal' ? label : kind) }; // other labels name members
      this.#digests.set(index % DIGESTS_MAX, known);
    }
    return { index, term, digest: known.digest };
  }

  /** What clients were promised, over the whole run. */
  checkClients(): readonly Violation[] {
    return checkHistory(this.history(), this.replay, this.#profile, this.#clockRateMax);
  }
}

/** What the faults of a run allow for. */
export interface CheckedFaults {
  /** See {@link LivenessMonitor}. */
  readonly disruption: boolean;
  /** The fastest clock: leases end by their leader's. */
  readonly clockRateMax: number;
}

/**
 * Whether a member must not have stopped: not for an assertion that was made to fail, not for a disk that fails or was
 * damaged on purpose, and not where it joins and is refused since the cluster changes meanwhile: it has no data yet.
 */
function isDefect(slot: SimMember): boolean {
  const { disk, ended } = slot;
  if (ended === 'assertion' && slot.crash?.startsWith(FORCED_FAILURE) === true) return false;
  if (ended === 'disk' && (disk.full || disk.failFsync)) return false;
  if (ended === 'start' && disk.isCorrupt) return false;
  return isBegun(slot);
}

const entriesOf = (answer: Serializable): readonly Entry[] =>
  (answer as unknown as readonly Entry[] | undefined) ?? []; // the member's answer

const changesOf = (answer: Serializable): ChangesAnswer =>
  (answer as unknown as ChangesAnswer | undefined) ?? { changes: [] }; // the member's answer

/** FNV-1a. */
function digestOf(text: string): number {
  let h = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  return h >>> 0;
}
