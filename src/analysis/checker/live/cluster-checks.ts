/**
 * The live checks of one cluster. Revisions, terms and leases of different clusters are unrelated.
 */

import { isRunning } from '#base/process-status.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { Shortener } from '#analysis/checker/history/short-value.ts';
import { ClientChecks, type SavedClientChecks } from '#analysis/checker/live/client-checks.ts';
import { V2Checks, type SavedV2Checks } from '#analysis/checker/live/v2.ts';
import type { SavedBlock, SavedMap } from '#analysis/checker/report/block-queue.ts';
import { BoundedMap } from '#analysis/checker/report/bounded-map.ts';
import type { PropertyTracker } from '#analysis/checker/report/property-tracker.ts';

/** Maximum number of applied indexes whose revision is remembered. The oldest are evicted. */
const REVISIONS_MAX = 5000;

/** How long a proposal may wait (etcd's ReqTimeout with default settings), µs. */
const REQUEST_MICROS = 7_000_000;

export interface SavedClusterChecks {
  readonly clients: SavedClientChecks;
  readonly v2: SavedV2Checks;
  readonly revisions: SavedMap;
  readonly ledTerm: number;
  readonly deposedAt: number;
}

export class ClusterChecks {
  readonly clients: ClientChecks;
  readonly v2: V2Checks;
  readonly #tracker: PropertyTracker;
  /** The revision after each applied index, and the first member to report it. */
  readonly #revisions = new BoundedMap<number, readonly [revision: number, by: string]>(
    REVISIONS_MAX,
  );
  /** The latest term that had a leader. */
  #ledTerm = 0;
  /** When a member was last seen leading an older term, virtual µs. */
  #deposedAt = -Infinity;

  constructor(tracker: PropertyTracker, clockRateMax: () => number, shortener?: Shortener) {
    this.#tracker = tracker;
    this.clients = new ClientChecks(tracker, clockRateMax, shortener);
    this.v2 = new V2Checks(tracker);
  }

  /** Starts a new history, as after a restore or `--force-new-cluster`. */
  forget(): void {
    this.clients.forget();
    this.v2.forget();
    this.#revisions.clear();
    this.#ledTerm = 0;
  }

  /**
   * Returns whether a lease renewed in `term` must live for its whole TTL. A deposed leader can
   * revoke it early, until that leader has stepped down and its proposals have timed out.
   */
  isRenewalBinding(term: number, now: number): boolean {
    return term >= this.#ledTerm && now >= this.#deposedAt + REQUEST_MICROS;
  }

  /**
   * Checks a member after a step.
   * @param slots all members of the run
   */
  look(
    at: number,
    { name, cluster }: SimMember,
    status: NonNullable<SimMember['status']>,
    slots: readonly SimMember[],
  ): void {
    if (status.role === 'leader') this.#ledTerm = Math.max(this.#ledTerm, status.term);
    const isDeposed = (slot: SimMember): boolean =>
      slot.status?.role === 'leader' &&
      slot.status.term < this.#ledTerm &&
      isRunning(slot) &&
      slot.cluster?.id === cluster?.id;
    if (slots.some(isDeposed)) this.#deposedAt = at;
    // Members that applied the same entries have the same revision.
    const { applied, revision } = status;
    this.#tracker.checked('state-machine-safety', at);
    const known = this.#revisions.get(applied);
    if (known === undefined) return this.#revisions.set(applied, [revision, name]);
    const [expected, by] = known;
    if (expected === revision) return;
    this.clients.report(
      'state-machine-safety',
      at,
      [by, name],
      {
        kind: 'revisionsDiffer',
        values: { index: applied, expected, first: by, revision, second: name },
      },
      [],
    );
  }

  save(blocks: SavedBlock[]): SavedClusterChecks {
    return {
      clients: this.clients.save(blocks),
      v2: this.v2.save(blocks),
      revisions: this.#revisions.save(blocks),
      ledTerm: this.#ledTerm,
      deposedAt: this.#deposedAt,
    };
  }

  load(saved: SavedClusterChecks, blocks: readonly SavedBlock[]): void {
    this.clients.load(saved.clients, blocks);
    this.v2.load(saved.v2, blocks);
    this.#revisions.load(saved.revisions, blocks);
    this.#ledTerm = saved.ledTerm;
    this.#deposedAt = saved.deposedAt;
  }
}
