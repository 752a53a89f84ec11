/**
 * The cheap checks of a run that is being played, for the page and beside the complete ones in chaos runs: what members
 * write into the trace, what they show after each step, and each answer that a client gets. Looks on only.
 */

import type { Slot } from '#sim/state/slot.ts';
import type { World } from '#sim/world/world.ts';
import { isRunning, type WorldListener } from '#sim/state/world-core.ts';
import { ClientChecks } from '#checker/live/answers.ts';
import { HistoryRecorder, type HistoryHooks } from '#checker/history/recorder.ts';
import type { History } from '#checker/history/operations.ts';
import { rememberIn } from '#checker/report/remember.ts';
import { Scoreboard } from '#checker/report/scoreboard.ts';
import { TraceChecks } from '#checker/raft/trace-checks.ts';
import { V2Checks } from '#checker/live/v2.ts';
import { WatchChecks } from '#checker/live/watch.ts';

/** Applied indexes whose revision is remembered; the oldest are forgotten. */
const REVISIONS_MAX = 5000;

/** How long a proposal may wait (etcd's ReqTimeout of usual settings), µs. */
const REQUEST_MICROS = 7_000_000;

interface Shown {
  readonly revision: number;
  readonly by: string;
}
type Revisions = Map<number, Shown>;

export interface LiveRules {
  /** The history of clients is kept for the complete checks. */
  readonly keeps: boolean;
  /** The fastest clock: leases end by their leader's. */
  readonly clockRateMax: number;
}

/** Mutable; one for each run. */
export class LiveChecks {
  readonly board = new Scoreboard();
  readonly #trace: TraceChecks;
  readonly #clients: ClientChecks;
  readonly #recorder: HistoryRecorder;
  readonly #v2 = new V2Checks(this.board);
  /** Revision after an applied entry, by cluster. */
  readonly #revisions = new Map<string, Revisions>();
  /** Where each member's data lies. */
  readonly #stores = new Map<number, { readonly folder: string | undefined; readonly restores: number }>();
  /** Id of the cluster whose clients are checked: the first of the run, and another when none of its members runs. */
  #cluster: string | undefined;
  /** The newest term that anybody was seen to lead. */
  #ledTerm = 0;
  /** When somebody was last seen to lead in an older term, virtual µs. */
  #deposedAt = -Infinity;
  readonly #world: () => World | undefined;

  /**
   * @param world undefined before its first instant
   * @param also told of what clients ask and hear
   */
  constructor(world: () => World | undefined, profile: string, { keeps, clockRateMax }: LiveRules, also?: HistoryHooks) {
    this.#world = world;
    this.#trace = new TraceChecks(this.board, (actor) => {
      const slot = world()?.core.slots[actor - 1];
      return {
        name: slot?.name ?? `member ${actor}`,
        folder: slot?.config.folder ?? '',
        restores: slot?.restores ?? 0,
        cluster: slot?.cluster?.id ?? '',
      };
    });
    this.#clients = new ClientChecks(this.board, clockRateMax);
    const watches = new WatchChecks(this.board, this.#clients, profile === '3.4.23');
    this.#recorder = new HistoryRecorder(
      {
        opened: (operation) => {
          this.#clients.opened(operation);
          also?.opened(operation);
        },
        closed: (operation) => {
          this.#clients.closed(operation);
          also?.closed(operation);
        },
        watched: (watch, answer) => {
          watches.watched(watch, answer);
          also?.watched(watch, answer);
        },
      },
      keeps,
      (term) => term >= this.#ledTerm && !this.#isDeposedAbout(),
    );
  }

  /** What the world must tell. */
  readonly listener: Pick<Required<WorldListener>, 'call' | 'member'> = {
    call: (client, number, event, at) => {
      if (event.type === 'open' && this.#isOfOtherCluster(this.#world()?.core.slots[event.member - 1])) return;
      this.#recorder.hear(client, number, event, at);
      this.#v2.hear(client.name, number, event, at);
    },
    member: (actor, trace) => this.#trace.hear(actor, trace, this.#world()?.now ?? 0),
  };

  /** See {@link TraceChecks.reachedAt}. */
  reachedAt(revision: number): number | undefined {
    return this.#trace.reachedAt(revision);
  }

  history(): History {
    return this.#recorder.history();
  }

  /**
   * Whether a deposed leader may still end leases: it does not know better, or its proposals are still on their way.
   */
  #isDeposedAbout(): boolean {
    return (this.#world()?.now ?? 0) < this.#deposedAt + REQUEST_MICROS;
  }

  #isOfOtherCluster(slot: Slot | undefined): boolean {
    return this.#cluster !== undefined && slot?.cluster !== undefined && slot.cluster.id !== this.#cluster;
  }

  /** Looks at a member that did something. @param at virtual µs */
  look(at: number, slot: Slot): void {
    const { status, actor, config, restores = 0 } = slot;
    if (status === undefined || status.term === 0) return;
    const known = this.#stores.get(actor);
    const isOtherStore = known === undefined || known.folder !== config.folder || known.restores !== restores;
    if (isOtherStore) this.#stores.set(actor, { folder: config.folder, restores });
    const slots = this.#world()?.core.slots ?? [];
    const isSuccessor = this.#isOfOtherCluster(slot) && !slots.some((other) => isRunning(other) && other.cluster?.id === this.#cluster);
    if (this.#cluster === undefined || isSuccessor) this.#cluster = slot.cluster?.id;
    // A store that was restored, or made to go on alone, begins a history of its own.
    if ((known !== undefined && isOtherStore) || isSuccessor) {
      this.#clients.forget();
      this.#v2.forget();
      this.#revisions.clear();
      this.#ledTerm = 0;
    }
    if (status.role === 'leader') this.#ledTerm = Math.max(this.#ledTerm, status.term);
    if (slots.some(({ life, status: s }) => (life === 'up' || life === 'frozen') && s?.role === 'leader' && s.term < this.#ledTerm))
      this.#deposedAt = at;
    this.#trace.look(actor, status);
    this.#checkRevision(at, slot, status);
  }

  /** Members of one cluster that applied the same entries have the same revision. */
  #checkRevision(at: number, { name, cluster }: Slot, { applied, revision }: NonNullable<Slot['status']>): void {
    const id = cluster?.id ?? '';
    let revisions = this.#revisions.get(id);
    if (revisions === undefined) this.#revisions.set(id, (revisions = new Map<number, Shown>()));
    this.board.checked('state-machine-safety', at);
    const known = revisions.get(applied);
    if (known === undefined) rememberIn(revisions, applied, { revision, by: name }, REVISIONS_MAX);
    else if (known.revision !== revision)
      this.#clients.report(
        'state-machine-safety',
        at,
        [known.by, name],
        `after entry ${applied}: revision ${known.revision} on ${known.by}, ${revision} on ${name}`,
        [],
      );
  }
}
