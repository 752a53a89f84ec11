/**
 * Inexpensive checks that run during a simulation: in the page, and alongside the complete checks
 * in chaos runs. They cover every cluster and read member traces, each member's status after a
 * step, and every response to a client.
 *
 * Results must depend only on the run and the virtual time. Schedule new checks by virtual time,
 * never by frames, and include their state in `save` and `load`. Keep long histories in a
 * `BoundedMap`, which shares unchanged blocks between checkpoints.
 */

import { forProfile } from '#base/etcd-version.ts';
import { isRunning } from '#base/process-status.ts';
import { SERVER_RULES } from '#etcd/api/releases/rules.ts';
import { fastestRate, isStartingUp, type SimMember } from '#sim/state/sim-member.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { SimListener } from '#sim/state/sim-state.ts';
import { ClusterChecks, type SavedClusterChecks } from '#analysis/checker/live/cluster-checks.ts';
import { GatewayRecorder, revokedLease } from '#analysis/checker/history/gateway-recorder.ts';
import {
  HistoryRecorder,
  type HistoryHooks,
  type MemberRules,
  type SavedRecorder,
} from '#analysis/checker/history/recorder.ts';
import { operationName, type History } from '#analysis/checker/history/operations.ts';
import { STORED_SHORTENER, type Shortener } from '#analysis/checker/history/short-value.ts';
import type { SavedBlock } from '#analysis/checker/report/block-queue.ts';
import { PropertyTracker } from '#analysis/checker/report/property-tracker.ts';
import { TraceChecks, type SavedTraceChecks } from '#analysis/checker/raft/trace-checks.ts';
import { WatchChecks, type SavedWatchChecks } from '#analysis/checker/live/watch.ts';

export interface LiveRules {
  /** Whether to keep the client history for the complete checks. */
  readonly keeps: boolean;
  /** Checks that are saved must use the default. */
  readonly shortener?: Shortener | undefined;
}

/** Identifies the data that a member serves. */
interface Store {
  readonly folder: string | undefined;
  readonly restores: number;
  readonly cluster: string;
}

/**
 * All state that later verdicts depend on, except for the property tracker. This is persisted; see
 * docs/internals/storage.md.
 */
export interface SavedLiveChecks {
  readonly trace: SavedTraceChecks;
  readonly recorder: SavedRecorder;
  readonly watches: SavedWatchChecks;
  readonly clusters: readonly (readonly [string, SavedClusterChecks])[];
  readonly stores: readonly (readonly [number, Store])[];
}

const NO_HOOKS: HistoryHooks = { opened() {}, closed() {}, watched() {} };

/** The live checks for one run. */
export class LiveChecks {
  readonly tracker = new PropertyTracker();
  readonly #trace: TraceChecks;
  readonly #recorder: HistoryRecorder;
  /** Only the complete checks judge calls to the JSON gateway. */
  readonly #gateway: GatewayRecorder | undefined;
  readonly #watches: WatchChecks;
  /** Keyed by cluster ID. */
  readonly #clusters = new Map<string, ClusterChecks>();
  /** Each member's last observed store. */
  readonly #stores = new Map<number, Store>();
  /**
   * The cluster that {@link history} covers: the run's first cluster, or its successor once none of
   * its members is running.
   */
  #recorded: string | undefined;
  /** Calls to any other cluster. */
  readonly #unrecorded = new Set<string>();
  readonly #sim: () => Simulator | undefined;
  readonly #rules: LiveRules;

  /**
   * @param sim returns undefined before the first step
   * @param also additional hooks notified of requests and responses
   */
  constructor(
    sim: () => Simulator | undefined,
    profile: string,
    rules: LiveRules,
    also?: HistoryHooks,
  ) {
    this.#sim = sim;
    this.#rules = rules;
    this.#trace = new TraceChecks(
      this.tracker,
      (actor) => {
        const slot = sim()?.core.slots[actor - 1];
        return {
          name: slot?.name ?? `member ${actor}`,
          folder: slot?.config.folder ?? '',
          restores: slot?.restores ?? 0,
          cluster: slot?.cluster?.id ?? '',
        };
      },
      rules.keeps,
    );
    this.#watches = new WatchChecks(this.tracker, forProfile(SERVER_RULES, profile));
    const members: MemberRules = {
      isRenewalBinding: (term, member) =>
        this.#clusterOf(member)?.isRenewalBinding(term, sim()?.now ?? 0) ?? true,
      keysOnlyOmitsLeases: (member) =>
        forProfile(SERVER_RULES, sim()?.core.slots[member - 1]?.config.profile ?? profile)
          .keysOnlyOmitsLeases,
    };
    this.#gateway = rules.keeps
      ? new GatewayRecorder(NO_HOOKS, undefined, true, members)
      : undefined;
    this.#recorder = new HistoryRecorder(
      {
        shortener: also === undefined ? (rules.shortener ?? STORED_SHORTENER) : undefined,
        opened: (operation) => {
          this.#clusterOf(operation.member)?.clients.opened(operation);
          also?.opened(operation);
        },
        closed: (operation) => {
          this.#clusterOf(operation.member)?.clients.closed(operation);
          also?.closed(operation);
        },
        watched: (watch, answer) => {
          const known = this.#clusterOf(watch.member)?.clients.known;
          if (known !== undefined) this.#watches.watched(watch, answer, known);
          also?.watched(watch, answer);
        },
        watchEnded: (watch, reason) => also?.watchEnded?.(watch, reason),
      },
      rules.keeps,
      members,
    );
  }

  /** The listener to pass to the simulator. */
  readonly listener: Pick<Required<SimListener>, 'call' | 'member'> = {
    call: (client, number, event, at) => {
      this.#recorder.hear(client, number, event, at);
      this.#gateway?.record(client.name, number, event, at);
      if (event.type !== 'open') {
        for (const { v2 } of this.#clusters.values()) v2.hear(client.name, number, event, at);
        return;
      }
      this.#clusterOf(event.member)?.v2.hear(client.name, number, event, at);
      const revoked = event.target === undefined ? undefined : revokedLease(event);
      if (revoked !== undefined) this.#clusterOf(event.member)?.clients.revoking(revoked);
      if (this.#rules.keeps && this.#isUnrecorded(this.#sim()?.core.slots[event.member - 1]))
        this.#unrecorded.add(operationName({ client: client.name, call: number }));
    },
    member: (actor, trace) => this.#trace.hear(actor, trace, this.#sim()?.now ?? 0),
  };

  /** Returns the fastest clock rate of any member so far. Leases expire by the leader's clock. */
  readonly clockRateMax = (): number =>
    Math.max(1, ...(this.#sim()?.core.slots ?? []).map(fastestRate));

  /** See {@link TraceChecks.reachedAt}. */
  reachedAt(revision: number): number | undefined {
    return this.#trace.reachedAt(revision);
  }

  /** Returns the client history for the complete checks, which model a single cluster. */
  history(): History {
    const parts = [this.#recorder, this.#gateway].flatMap((one) => one?.history() ?? []);
    const operations = parts
      .flatMap((part) => part.operations)
      .sort((a, b) => a.invokedAt - b.invokedAt);
    const watches = parts.flatMap((part) => part.watches);
    const isRecorded = (call: Parameters<typeof operationName>[0]): boolean =>
      !this.#unrecorded.has(operationName(call));
    return { operations: operations.filter(isRecorded), watches: watches.filter(isRecorded) };
  }

  #isUnrecorded(slot: SimMember | undefined): boolean {
    return (
      this.#recorded !== undefined &&
      slot?.cluster !== undefined &&
      slot.cluster.id !== this.#recorded
    );
  }

  /** Returns the checks of a member's cluster, or undefined if the member has never been in one. */
  #clusterOf(actor: number): ClusterChecks | undefined {
    const id = this.#sim()?.core.slots[actor - 1]?.cluster?.id ?? this.#stores.get(actor)?.cluster;
    return id === undefined ? undefined : this.#cluster(id);
  }

  #cluster(id: string): ClusterChecks {
    let checks = this.#clusters.get(id);
    if (checks === undefined) {
      checks = new ClusterChecks(this.tracker, this.clockRateMax, this.#rules.shortener);
      this.#clusters.set(id, checks);
    }
    return checks;
  }

  /**
   * Checks a member after a step.
   * @param at virtual time in µs
   */
  look(at: number, slot: SimMember): void {
    const { status, actor, config, restores = 0 } = slot;
    if (status === undefined || status.term === 0 || isStartingUp(slot)) return;
    const known = this.#stores.get(actor);
    const id = slot.cluster?.id ?? known?.cluster ?? '';
    const cluster = this.#cluster(id);
    if (
      known === undefined ||
      known.folder !== config.folder ||
      known.restores !== restores ||
      known.cluster !== id
    ) {
      // A process that ended before it had loaded this store leaves the status of the old one.
      if (known !== undefined && !isRunning(slot)) return;
      this.#stores.set(actor, { folder: config.folder, restores, cluster: id });
      if (known !== undefined) cluster.forget();
    }
    const slots = this.#sim()?.core.slots ?? [];
    const isSuccessor =
      this.#isUnrecorded(slot) &&
      !slots.some((other) => isRunning(other) && other.cluster?.id === this.#recorded);
    if (this.#recorded === undefined || isSuccessor) this.#recorded = slot.cluster?.id;
    this.#trace.look(actor, status);
    cluster.look(at, slot, status, slots);
  }

  /**
   * Returns the state for a checkpoint, without {@link history}. It shares mutable objects, so
   * encode it immediately.
   */
  save(blocks: SavedBlock[]): SavedLiveChecks {
    return {
      trace: this.#trace.save(blocks),
      recorder: this.#recorder.save(),
      watches: this.#watches.save(this.#recorder.openWatches()),
      clusters: [...this.#clusters].map(([id, checks]) => [id, checks.save(blocks)]),
      stores: [...this.#stores],
    };
  }

  /** Loads saved state into checks that have not seen anything yet. */
  load(saved: SavedLiveChecks, blocks: readonly SavedBlock[]): void {
    this.#trace.load(saved.trace, blocks);
    this.#recorder.load(saved.recorder);
    this.#watches.load(saved.watches, this.#recorder.openWatches());
    for (const [id, checks] of saved.clusters) this.#cluster(id).load(checks, blocks);
    for (const [actor, store] of saved.stores) this.#stores.set(actor, store);
  }
}
