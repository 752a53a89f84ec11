/**
 * What the page shows of each member besides its status. A member is asked again when something may have changed it,
 * and for the last time before it is killed.
 */

import { askDetail } from '#runtime/frame/ask-detail.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import type { MemberDetail } from '#runtime/frame/member-detail.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { MemberWork } from '#sim/state/member-host.ts';

/** What it needs of the run that it belongs to (live-run.ts). */
interface Run extends ReadableRun {
  readonly feed: { readonly seq: number };
}

/** Mutable; one for each run. */
export class MemberDetails {
  readonly #run: Run;
  readonly #known = new Map<number, MemberDetail>();
  /** What each member was like when it was asked last: it is asked again when that changes. */
  readonly #askedAt = new Map<number, string>();

  constructor(run: Run) {
    this.#run = run;
  }

  get known(): ReadonlyMap<number, MemberDetail> {
    return this.#known;
  }

  /** What was known of members that do not run, after a reload. */
  resume(details: readonly (readonly [actor: number, detail: MemberDetail])[]): void {
    for (const [actor, detail] of details) this.#known.set(actor, detail);
  }

  /**
   * A member that is about to be killed is looked at for the last time: it answers no more, and its log is still shown.
   */
  async beforeKills(work: readonly MemberWork[]): Promise<void> {
    for (const { actor, ops } of work) {
      if (!ops.some((op) => op.type === 'kill')) continue;
      const detail = await askDetail(this.#run, actor, this.#run.actorNames);
      if (detail !== undefined) this.#known.set(actor, detail);
    }
  }

  /** Asks the members of which something changed what the page shows of them. */
  async refresh(): Promise<void> {
    const { sim, feed } = this.#run;
    const asked = sim.core.slots.filter((slot) => {
      if (slot.life !== 'up' && slot.life !== 'frozen') return false;
      const now = fingerprint(slot, feed.seq);
      const changed = this.#askedAt.get(slot.actor) !== now;
      this.#askedAt.set(slot.actor, now);
      return changed;
    });
    await Promise.all(asked.map(({ actor }) => this.#ask(actor)));
  }

  async #ask(actor: number): Promise<void> {
    const detail = await askDetail(this.#run, actor, this.#run.actorNames);
    if (detail !== undefined) this.#known.set(actor, detail);
  }
}

/** Changes when a member's log, votes or bookkeeping may have; heartbeats alone change nothing of it. */
function fingerprint({ incarnation, status }: SimMember, facts: number): string {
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
  return role === 'follower' ? own : `${own}/${facts}`;
}
