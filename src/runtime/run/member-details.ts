/**
 * Caches member details for the UI. A member is queried again whenever its details may have
 * changed, and one last time when it is killed or exits.
 */

import { elementAt } from '#base/assert.ts';
import { queryMemberDetail } from '#runtime/frame/query-detail.ts';
import { withSavedLog } from '#runtime/frame/saved-log.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { EMPTY_DETAIL, type MemberDetail } from '#runtime/frame/member-detail.ts';
import { isReading } from '#runtime/frame/tallies.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { MemberResult, MemberWork } from '#sim/state/member-host.ts';

/** As both ends of a range, a zero byte selects all keys. */
const ZERO = Uint8Array.of(0);
const FIRST_KEYS = { type: 'keys', key: ZERO, rangeEnd: ZERO, revision: 0, limit: 16 } as const;
/** More than the UI shows of a value. */
const VALUE_BYTES = 64;

/** The parts of the owning run that this class needs (see live-run.ts). */
interface Run extends ReadableRun {
  readonly feed: { readonly seq: number };
}

export const kills = ({ ops }: MemberWork): boolean => ops.some((op) => op.type === 'kill');

/** Returns whether a member exited by itself after it had started. */
export function halts({ outputs }: MemberResult): boolean {
  const type = outputs.at(-1)?.halt?.type;
  return type !== undefined && type !== 'start';
}

/** Mutable. One per run. */
export class MemberDetails {
  readonly #run: Run;
  readonly #known = new Map<number, MemberDetail>();
  /** Each member's fingerprint at its last query. A change triggers a new query. */
  readonly #askedAt = new Map<number, string>();

  constructor(run: Run) {
    this.#run = run;
  }

  get known(): ReadonlyMap<number, MemberDetail> {
    return this.#known;
  }

  /** Restores the details of stopped members after a reload. */
  resume(details: readonly (readonly [actor: number, detail: MemberDetail])[]): void {
    for (const [actor, detail] of details) this.#known.set(actor, detail);
  }

  /**
   * Queries members that are about to be killed, so that the UI can still show their logs
   * and values afterward.
   */
  async beforeKills(work: readonly MemberWork[]): Promise<void> {
    for (const { actor, ops } of work) {
      const kill = ops.find((op) => op.type === 'kill');
      if (kill === undefined) continue;
      const [detail, found] = await Promise.all([
        queryMemberDetail(this.#run, actor, this.#run.actorNames),
        this.#run.ask(actor, FIRST_KEYS),
      ]);
      if (detail === undefined || found === undefined) continue;
      const keys = found.keys.map(({ key, value }) => [key, value.slice(0, VALUE_BYTES)] as const);
      // These details are stored, and a pending read ends with the process.
      const { readAcks: _, ...lasting } = await withSavedLog(this.#run, actor, detail, kill.disk);
      this.#known.set(actor, { ...lasting, lastKeys: { keys, more: found.more } });
    }
  }

  /** Queries members that have just exited, so that their logs do not depend on earlier frames. */
  async afterHalts(results: readonly MemberResult[]): Promise<void> {
    for (const { actor } of results.filter(halts)) {
      const { ended, fate } = elementAt(this.#run.sim.core.slots, actor - 1);
      // After a failed assertion, only the disk can be read.
      const detail =
        ended === 'assertion'
          ? { ...EMPTY_DETAIL, bootstrapTo: this.#known.get(actor)?.bootstrapTo ?? 0 }
          : await queryMemberDetail(this.#run, actor, this.#run.actorNames);
      if (detail !== undefined)
        this.#known.set(
          actor,
          await withSavedLog(this.#run, actor, detail, fate ?? { type: 'keep' }),
        );
    }
  }

  /**
   * Re-queries the members whose fingerprint changed.
   * @param isExact whether to also catch a heartbeat's effect on the leader's progress, which would
   *   cost a query in most frames of a running cluster
   */
  async refresh(isExact: boolean): Promise<void> {
    const { sim, feed } = this.#run;
    // The confirmations of a read are not items in the feed, or even events of the leader.
    const followsTrace = isExact || isReading(sim.core);
    const asked = sim.core.slots.filter((slot) => {
      if (slot.life !== 'up' && slot.life !== 'frozen') return false;
      const now = fingerprint(slot, followsTrace ? `trace ${sim.traceBytes}` : String(feed.seq));
      const changed = this.#askedAt.get(slot.actor) !== now;
      this.#askedAt.set(slot.actor, now);
      return changed;
    });
    await Promise.all(asked.map(({ actor }) => this.#ask(actor)));
  }

  async #ask(actor: number): Promise<void> {
    const detail = await queryMemberDetail(this.#run, actor, this.#run.actorNames);
    if (detail !== undefined) this.#known.set(actor, detail);
  }
}

/**
 * Returns a string that changes whenever a member's log, votes or progress may have changed.
 * Heartbeats alone do not affect it.
 */
function fingerprint({ incarnation, status, nextEvent }: SimMember, facts: string): string {
  if (status === undefined) return '';
  const { role, term, commit, applied, firstIndex, lastIndex, lastTerm, saving } = status;
  const own = [
    incarnation,
    role,
    term,
    commit,
    applied,
    firstIndex,
    lastIndex,
    lastTerm,
    saving,
  ].join('/');
  if (role === 'follower') return own;
  // Counting a vote is a trace event, but not an item in the feed.
  return `${own}/${role === 'leader' ? facts : nextEvent}`;
}
