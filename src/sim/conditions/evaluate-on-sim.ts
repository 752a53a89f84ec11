/**
 * Evaluates conditions against a simulator. Member statuses are available directly, but other data,
 * such as keys and log terms, requires querying a member, possibly in a worker. Evaluation
 * therefore runs in rounds: it collects missing queries, the driver resolves them, and the
 * condition is evaluated again.
 */

import {
  evaluate,
  findQuorumLeader,
  type PredicateMember,
  type PredicateSim,
} from '#terminal/predicate/predicate-eval.ts';
import type { JobStatus, Predicate } from '#terminal/predicate/predicate.ts';
import type { InspectQuery } from '#etcd/server/contract/step.ts';
import { encodeLossless, EMPTY_BYTES, decodeLossless, prefixEnd } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import { activeFaults } from '#sim/faults/registry.ts';
import { momentOf, type MomentEvents } from '#sim/conditions/moment-events.ts';
import { clientOfProcess, type ProcessEnd } from '#sim/state/sim-state.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { isStartingUp } from '#sim/state/sim-member.ts';
import { NO_STATUS } from '#etcd/server/member/status.ts';

/** Maximum number of keys scanned to find a prefix's owner. */
const OWNER_KEYS_MAX = 1000;

/** A member query that a condition needs. */
export interface ConditionQuery {
  readonly actor: number;
  readonly inspection: InspectQuery;
}

export type ConditionQueryResults = Pick<ReadonlyMap<string, Serializable>, 'get' | 'has'>;

/** Returns a query's key in {@link Answers}. */
export const conditionQueryKey = ({ actor, inspection }: ConditionQuery): string => {
  switch (inspection.type) {
    case 'keys':
      return `${actor} keys ${inspection.limit} ${decodeLossless(inspection.key)} ${decodeLossless(inspection.rangeEnd)}`;
    case 'log':
      return `${actor} log ${inspection.from} ${inspection.to}`;
    default:
      return `${actor} ${inspection.type}`;
  }
};

export type Evaluation =
  | { readonly type: 'value'; readonly holds: boolean }
  | { readonly type: 'ask'; readonly questions: readonly ConditionQuery[] };

/** Evaluation context beyond the current state: earlier values and checker violations. */
export interface EvaluationContext {
  /** See {@link PredicateSim.violations}. */
  readonly violations: () => readonly string[];
  /** Roles at the previous evaluation, by member number. */
  readonly roles: ReadonlyMap<number, string>;
  /**
   * Returns a statement's value for a subject at the earlier evaluation, or undefined at the first.
   */
  readonly earlier: (statement: Predicate, subject: string) => string | undefined;
  /** Records the current value. */
  readonly note: (statement: Predicate, subject: string, value: string) => void;
  /** If true, statements about events and changes evaluate to false. */
  readonly momentless: boolean;
}

/**
 * Evaluates a predicate with the available results, or returns the queries that are still needed.
 */
export function evaluateOn(
  sim: Simulator,
  predicate: Predicate,
  answers: ConditionQueryResults,
  memory: EvaluationContext,
): Evaluation {
  const view = new SimView(sim, answers, memory);
  const holds = evaluate(predicate, view);
  return view.missing.length === 0
    ? { type: 'value', holds }
    : { type: 'ask', questions: view.missing };
}

/** Returns the members that have ever started, with their actor numbers. */
function membersOf(sim: Simulator): readonly (PredicateMember & { readonly actor: number })[] {
  return sim.core.slots.flatMap((slot) => {
    const { actor, name, life, cluster } = slot;
    const starting = isStartingUp(slot);
    const status = slot.status ?? (starting ? NO_STATUS : undefined);
    if (status === undefined) return [];
    const clusterSize = cluster?.members.length ?? 0;
    return [
      {
        actor,
        name,
        alive: life === 'up' || life === 'frozen',
        frozen: life === 'frozen',
        lostPower: slot.disruption === 'power-loss',
        starting,
        status,
        clusterSize,
      },
    ];
  });
}

/** Returns the name of the live leader that a quorum of voters follows in its term. */
export const leaderName = (sim: Simulator): string | undefined =>
  findQuorumLeader(membersOf(sim))?.name;

/** View of a simulator for one evaluation. */
class SimView implements PredicateSim {
  readonly #sim: Simulator;
  readonly #answers: ConditionQueryResults;
  readonly #memory: EvaluationContext;
  readonly #members: ReturnType<typeof membersOf>;
  #moment: MomentEvents | undefined;
  readonly missing: ConditionQuery[] = [];

  constructor(sim: Simulator, answers: ConditionQueryResults, memory: EvaluationContext) {
    this.#sim = sim;
    this.#answers = answers;
    this.#memory = memory;
    this.#members = membersOf(sim);
  }

  members(): readonly PredicateMember[] {
    return this.#members;
  }

  #actor(member: number): number {
    return this.#members[member]?.actor ?? 0;
  }

  /**
   * Returns a field of a query's result. If the result is missing, records the query and returns
   * undefined.
   */
  #ask(member: number, inspection: InspectQuery, field: string): Serializable {
    const question = { actor: this.#actor(member), inspection };
    const key = conditionQueryKey(question);
    if (!this.#answers.has(key)) {
      if (!this.missing.some((q) => conditionQueryKey(q) === key)) this.missing.push(question);
      return undefined;
    }
    return fieldOf(this.#answers.get(key), field);
  }

  #key(member: number, key: string): Serializable {
    const keys = this.#ask(
      member,
      { type: 'keys', key: encodeLossless(key), rangeEnd: EMPTY_BYTES, revision: 0, limit: 1 },
      'keys',
    );
    // Array.isArray narrows to any[].
    return Array.isArray(keys) ? (keys as readonly Serializable[])[0] : undefined;
  }

  keyValue(member: number, key: string): string | undefined {
    const value = fieldOf(this.#key(member, key), 'value');
    return value instanceof Uint8Array ? decodeLossless(value) : undefined;
  }

  leaseOf(member: number, key: string): string {
    const lease = fieldOf(this.#key(member, key), 'lease');
    return typeof lease === 'bigint' && lease !== 0n
      ? BigInt.asUintN(64, lease).toString(16)
      : 'none';
  }

  owner(member: number, prefix: string): string {
    const inspection = {
      type: 'keys',
      key: encodeLossless(prefix),
      rangeEnd: prefixEnd(encodeLossless(prefix)),
      revision: 0,
      limit: OWNER_KEYS_MAX,
    } as const;
    const keys = this.#ask(member, inspection, 'keys');
    let first: { readonly key: string; readonly revision: number } | undefined;
    // Array.isArray narrows to any[].
    const list = Array.isArray(keys) ? (keys as readonly Serializable[]) : [];
    for (const found of list) {
      const [key, revision] = [fieldOf(found, 'key'), fieldOf(found, 'createRevision')];
      if (!(key instanceof Uint8Array) || typeof revision !== 'number') continue;
      if (first === undefined || revision < first.revision)
        first = { key: decodeLossless(key), revision };
    }
    return first?.key ?? 'none';
  }

  metric(member: number, name: string): number {
    const text = this.#ask(member, { type: 'metrics' }, 'text');
    return typeof text === 'string' ? metricOf(text, name) : 0;
  }

  entryTerm(member: number, index: number): number {
    const cells = this.#ask(member, { type: 'log', from: index, to: index }, 'cells');
    const term = Array.isArray(cells)
      ? fieldOf((cells as readonly Serializable[])[0], 'term')
      : undefined; // Array.isArray narrows to any[].
    return typeof term === 'number' ? term : 0;
  }

  messagesInFlight(
    kind: string,
    from: readonly number[] | undefined,
    to: readonly number[] | undefined,
  ): number {
    const senders = from?.map((member) => this.#actor(member));
    const receivers = to?.map((member) => this.#actor(member));
    let count = 0;
    for (const { item } of this.#sim.core.agenda.entries()) {
      if (item.type !== 'peer' || item.flight.kind !== kind) continue;
      if (
        senders?.includes(item.flight.from) === false ||
        receivers?.includes(item.flight.to) === false
      )
        continue;
      count++;
    }
    return count;
  }

  areLinked(member: number, other: number): boolean {
    const { links } = this.#sim.core;
    const [a, b] = [this.#actor(member), this.#actor(other)];
    return links.carries(a, b) && links.carries(b, a);
  }

  isTooSlow(member: number, other: number): boolean {
    const { links, options, slots } = this.#sim.core;
    const [a, b] = [this.#actor(member), this.#actor(other)];
    const [out, back] = [links.find(a, b), links.find(b, a)];
    const roundTrip =
      (out?.latency ?? options.peerLatency).minMicros +
      (back?.latency ?? options.peerLatency).minMicros;
    const replyRate = (1 - (out?.loss ?? 0)) * (1 - (back?.loss ?? 0));
    return slots.some(
      ({ actor, config }) =>
        actor === a &&
        Math.max(roundTrip, config.heartbeatMicros / replyRate) >= config.electionMicros,
    );
  }

  countActiveFaults(node: string | undefined): number {
    const { core } = this.#sim;
    const member =
      core.slots[Number(node) - 1]?.name ?? (node === 'leader' ? leaderName(this.#sim) : node);
    return activeFaults(core).filter(({ who }) => node === undefined || who === member).length;
  }

  alarms(member: number): readonly string[] {
    return textsOf(this.#ask(member, { type: 'members' }, 'alarms'));
  }

  leases(member: number): readonly string[] {
    return textsOf(this.#ask(member, { type: 'leases' }, 'ids'));
  }

  measure(member: number, quantity: 'dbsize' | 'watchers' | 'lead-changes'): number {
    const value =
      quantity === 'dbsize'
        ? this.#ask(member, { type: 'disk' }, 'dbSize')
        : quantity === 'watchers'
          ? this.#ask(member, { type: 'watchers' }, 'count')
          : this.#ask(member, { type: 'raft' }, 'leaderChanges');
    return typeof value === 'number' ? value : 0;
  }

  outcome(process: string): JobStatus | undefined {
    return outcomeOf(this.#sim, process);
  }

  outcomes(outcome: JobStatus): number {
    const { core } = this.#sim;
    let count = 0;
    if (outcome === 'running')
      for (const client of core.clients.values()) count += client.processes.size;
    else for (const end of core.exits.values()) if (endOutcome(end) === outcome) count++;
    return count;
  }

  violations(): readonly string[] {
    return this.#memory.violations();
  }

  steppedDown(member: number): boolean {
    const now = this.#members[member]?.status.role;
    return (
      !this.#memory.momentless &&
      now !== 'leader' &&
      this.#memory.roles.get(this.#actor(member)) === 'leader'
    );
  }

  #events(): MomentEvents {
    this.#moment ??= momentOf(this.#sim);
    return this.#moment;
  }

  happened(kind: string, member: number | undefined): boolean {
    return (
      !this.#memory.momentless &&
      this.#events().happened(kind, member === undefined ? undefined : this.#actor(member))
    );
  }

  logged(member: number, line: number | string): boolean {
    return !this.#memory.momentless && this.#events().logged(this.#actor(member), line);
  }

  changed(statement: Predicate, subject: string, value: string): boolean {
    // The value may be a placeholder while a result is missing.
    if (this.missing.length > 0) return false;
    this.#memory.note(statement, subject, value);
    const earlier = this.#memory.earlier(statement, subject);
    return !this.#memory.momentless && earlier !== undefined && earlier !== value;
  }
}

/** Returns a sample from metrics text. `name` includes the labels, if any. */
function metricOf(text: string, name: string): number {
  const start = `\n${text}`.indexOf(`\n${name} `);
  if (start === -1) return 0;
  const end = text.indexOf('\n', start);
  return Number(text.slice(start + name.length + 1, end === -1 ? undefined : end));
}

const endOutcome = (end: ProcessEnd): JobStatus =>
  end.code === 0 ? 'ok' : end.doubt ? 'unknown' : 'failed';

/**
 * Returns a process's outcome. It is `unknown` if the process failed after a request may have taken
 * effect.
 */
export function outcomeOf(sim: Simulator, process: string): JobStatus | undefined {
  const end = sim.core.exits.get(process);
  if (end !== undefined) return endOutcome(end);
  return clientOfProcess(sim.core, process) === undefined ? undefined : 'running';
}

function fieldOf(value: Serializable | undefined, field: string): Serializable {
  if (
    typeof value !== 'object' ||
    value === null ||
    Array.isArray(value) ||
    value instanceof Uint8Array
  )
    return undefined;
  // A record is the only remaining case of `Serializable`.
  return (value as Readonly<Record<string, Serializable>>)[field];
}

const textsOf = (value: Serializable): readonly string[] =>
  Array.isArray(value)
    ? (value as readonly Serializable[]).filter((v) => typeof v === 'string')
    : []; // Array.isArray narrows to any[].
