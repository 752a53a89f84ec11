/**
 * Checks safety properties while a run plays in the browser, using member statuses after each step
 * and every client response. Only the cheap checks run here. The thorough ones, which read whole
 * logs and histories, run from the command line (`npm run chaos`).
 *
 * The result depends only on the run and the time. Checks follow virtual time, never UI frames, and
 * checkpoints carry all of their state.
 */

import type { Bytes } from '#base/bytes.ts';
import { isRunning } from '#base/process-status.ts';
import {
  asSerializable,
  decodeAs,
  encodePlain,
  fromSerializable,
  isPlainRecord,
  type Serializable,
} from '#base/serializable.ts';
import type { LogInspection } from '#etcd/server/contract/inspection.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import { WatchLog, type LoggedWatch } from '#runtime/data/watch-log.ts';
import { OperationLog } from '#runtime/feed/operations.ts';
import { CELLS_MAX } from '#runtime/frame/member-detail.ts';
import type { SavedBlock, SavedMap } from '#analysis/checker/report/block-queue.ts';
import { LiveChecks, type SavedLiveChecks } from '#analysis/checker/live/all.ts';
import { LogCells, type LogCellView } from '#analysis/checker/raft/log-cells.ts';
import type { Violation } from '#analysis/checker/report/violation.ts';
import { isStartingUp, type SimMember } from '#sim/state/sim-member.ts';
import { findClient } from '#sim/state/sim-state.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import {
  SAFETY_GROUPS,
  type SafetyGroup,
  type SafetyProperty,
  type SafetyView,
} from '#protocol/safety.ts';
import type { Operations } from '#protocol/explain/operations.ts';
import { ClientKnowledge, type Knowledge } from '#runtime/objects/client-knowledge.ts';
import { GatewayRecorder, type SavedGateway } from '#analysis/checker/history/gateway-recorder.ts';
import type { HistoryHooks } from '#analysis/checker/history/recorder.ts';

const GROUPS = Object.entries(SAFETY_GROUPS) as readonly (readonly [
  SafetyGroup,
  readonly SafetyProperty[],
])[]; // Object.entries widens the keys to string.
const WATCHED = GROUPS.flatMap(([group, properties]) =>
  properties.map((property) => [group, property] as const),
);

/**
 * Logs are compared at most once in this many virtual µs, because reading one is a round trip to a
 * worker.
 */
const LOG_INTERVAL_MICROS = 100_000;

/**
 * The version of {@link Memory}. A checkpoint with another version is treated as one without
 * memory.
 */
const MEMORY_VERSION = 1;

/** The parts of a checkpoint's view that belong to the checks. */
export interface SavedSafety {
  /** The verdicts so far (property-tracker.ts). */
  readonly safety: Serializable;
  /** A {@link Memory}. Checkpoints of earlier releases and the state in a run file have none. */
  readonly safetyMemory: Serializable;
}

interface Memory {
  readonly form: number;
  /** An encoded {@link State}. */
  readonly state: Bytes;
  readonly blocks: readonly SavedBlock[];
  readonly operations: Operations;
  /** An encoded {@link Knowledge}. Absent in older checkpoints. */
  readonly knowledge?: Bytes;
  /** An encoded {@link SavedGateway}. Absent in older checkpoints. */
  readonly gateway?: Bytes;
  /** An encoded list of {@link LoggedWatch}. Absent in older checkpoints. */
  readonly watchLog?: Bytes;
}

interface LogEnd {
  readonly incarnation: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
}

interface State {
  readonly checks: SavedLiveChecks;
  readonly logs: SavedMap;
  readonly logEnds: readonly (readonly [number, LogEnd])[];
  readonly nextLogsAt: number;
}

/** A request to read the tail of a member's log. */
export interface LogRead {
  readonly actor: number;
  readonly question: Extract<InspectQuery, { type: 'log' }>;
  readonly check: (log: LogInspection | undefined) => void;
}

/** Mutable. One per run. */
export class SafetyMonitor {
  readonly operations: OperationLog;
  readonly clients: ClientKnowledge;
  readonly watchLog: WatchLog;
  readonly #checks: LiveChecks;
  readonly #gateway: GatewayRecorder;
  readonly #logs: LogCells;
  readonly #sim: () => Simulator | undefined;
  /** The end of each member's log when it was last read. */
  readonly #logEnds = new Map<number, LogEnd>();
  #nextLogsAt = 0;

  /** @param from the result of {@link save}, and the virtual µs of its checkpoint */
  constructor(
    sim: () => Simulator | undefined,
    profile: string,
    from?: SavedSafety & { readonly played: number },
  ) {
    const memory = memoryOf(from?.safetyMemory);
    this.operations = new OperationLog(
      memory?.operations ?? { since: Math.max(0, from?.played ?? 0), operations: [] },
    );
    this.clients = new ClientKnowledge(memory?.knowledge && decodeAs<Knowledge>(memory.knowledge));
    this.watchLog = new WatchLog(
      (name) => {
        const core = sim()?.core;
        return core && findClient(core, name);
      },
      memory?.watchLog && decodeAs<readonly LoggedWatch[]>(memory.watchLog),
    );
    const hooks: HistoryHooks = {
      opened: (operation) => this.clients.opened(operation),
      closed: (operation) =>
        this.clients.closed(operation, sim()?.core.slots[operation.member - 1]),
      watched: (watch, answer) => {
        this.clients.watched(watch, answer);
        this.watchLog.watched(watch, answer);
      },
      watchEnded: (watch, reason) => {
        this.clients.watchEnded(watch, reason);
        this.watchLog.ended(watch);
      },
    };
    this.#gateway = new GatewayRecorder(
      hooks,
      memory?.gateway && decodeAs<SavedGateway>(memory.gateway),
    );
    this.#checks = new LiveChecks(
      sim,
      profile,
      { keeps: false },
      {
        ...hooks,
        opened: (operation) => {
          this.operations.opened(operation, sim()?.core.slots[operation.member - 1]?.name);
          hooks.opened(operation);
        },
        closed: (operation) => {
          this.operations.closed(operation);
          hooks.closed(operation);
        },
      },
    );
    this.#sim = sim;
    this.#checks.tracker.load(from?.safety);
    this.#logs = new LogCells(this.#checks.tracker);
    if (memory === undefined) return;
    // Written by `save` and protected by a CRC.
    const state = decodeAs<State>(memory.state);
    this.#checks.load(state.checks, memory.blocks);
    this.#logs.load(state.logs, memory.blocks);
    for (const [actor, end] of state.logEnds) this.#logEnds.set(actor, end);
    this.#nextLogsAt = state.nextLogsAt;
  }

  /** The listener to attach to the simulator. */
  readonly listener: LiveChecks['listener'] = {
    member: (actor, trace) => this.#checks.listener.member(actor, trace),
    call: (client, call, event, at) => {
      this.#checks.listener.call(client, call, event, at);
      this.#gateway.record(client.name, call, event, at);
    },
  };

  save(): SavedSafety {
    const blocks: SavedBlock[] = [];
    const state: State = {
      checks: this.#checks.save(blocks),
      logs: this.#logs.save(blocks),
      logEnds: [...this.#logEnds],
      nextLogsAt: this.#nextLogsAt,
    };
    const memory: Memory = {
      form: MEMORY_VERSION,
      state: encodePlain(state),
      blocks,
      operations: this.operations.save(),
      knowledge: encodePlain(this.clients.known),
      gateway: encodePlain(this.#gateway.save()),
      watchLog: encodePlain(this.watchLog.save()),
    };
    return { safety: this.#checks.tracker.save(), safetyMemory: asSerializable(memory) };
  }

  /** Properties violated since the run started. */
  get violated(): readonly string[] {
    return this.#checks.tracker.violations.map(({ property }) => property);
  }

  /** Returns the first-time violations found since the last call. */
  take(): readonly Violation[] {
    return this.#checks.tracker.take();
  }

  view(): readonly SafetyView[] {
    return WATCHED.map(([group, property]): SafetyView => {
      const standing = this.#checks.tracker.standing(property);
      const found = standing?.violation;
      return {
        property,
        group,
        state: standing === undefined ? 'unchecked' : found === undefined ? 'holds' : 'violated',
        since: found?.at ?? standing?.since,
        checks: standing?.checks ?? 0,
        violation: found === undefined ? undefined : { ...found, events: found.events ?? [] },
      };
    });
  }

  /** Checks the members that ran in the step at `at` (virtual µs). */
  look(at: number, slots: readonly SimMember[]): void {
    for (const slot of slots) this.#checks.look(at, slot);
  }

  /**
   * Returns the logs to read after the step at `at` (virtual µs). The caller must pass the results
   * to `check` in this order.
   */
  logsDue(at: number): readonly LogRead[] {
    if (at < this.#nextLogsAt) return NO_READS;
    this.#nextLogsAt = at + LOG_INTERVAL_MICROS;
    return (this.#sim()?.core.slots ?? []).flatMap((slot): readonly LogRead[] => {
      const { actor, name, cluster, incarnation, status } = slot;
      if (status === undefined || !isRunning(slot) || isStartingUp(slot)) return [];
      const { firstIndex, lastIndex, lastTerm } = status;
      const known = this.#logEnds.get(actor);
      // Within a term, a log only grows, so entries before its previous end do not need rechecking.
      const hasOnlyGrown =
        known?.incarnation === incarnation &&
        known.lastTerm === lastTerm &&
        known.lastIndex <= lastIndex;
      if (hasOnlyGrown && known.lastIndex === lastIndex) return [];
      this.#logEnds.set(actor, { incarnation, lastIndex, lastTerm });
      const from = Math.max(
        firstIndex,
        lastIndex - CELLS_MAX + 1,
        hasOnlyGrown ? known.lastIndex : 0,
      );
      const check = (log: LogInspection | undefined): void => {
        if (log !== undefined) this.checkLogTail(at, name, cluster?.id ?? '', log.cells);
      };
      return [{ actor, question: { type: 'log', from, to: lastIndex }, check }];
    });
  }

  /**
   * Checks the tail of a member's log.
   * @param cluster cluster ID in hex
   */
  checkLogTail(at: number, name: string, cluster: string, cells: readonly LogCellView[]): void {
    // A restored cluster may have the same ID as the original.
    const restores =
      this.#sim()?.core.slots.reduce((sum, slot) => sum + (slot.restores ?? 0), 0) ?? 0;
    this.#logs.look(at, name, `${cluster} ${restores}`, cells);
  }
}

const NO_READS: readonly LogRead[] = [];

function memoryOf(saved: Serializable): Memory | undefined {
  return isPlainRecord(saved) && saved['form'] === MEMORY_VERSION
    ? fromSerializable<Memory>(saved)
    : undefined; // Written by `save` and protected by a CRC.
}
