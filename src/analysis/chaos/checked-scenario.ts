/** Runs a scenario with all the checks that chaos runs use. */

import { checkStores, type AcknowledgedPut } from '#analysis/chaos/durability.ts';
import type { History } from '#analysis/checker/history/operations.ts';
import { performedActions, possibleActions } from '#analysis/checker/history/txn-actions.ts';
import { hasConverged } from '#analysis/chaos/recovery.ts';
import { RunChecks } from '#analysis/chaos/run-checks.ts';
import type { Property, Violation } from '#analysis/checker/report/violation.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { isInRange, type ByteKeyRange } from '#etcd/mvcc/keys/byte-key.ts';
import type { SyncNodeHost } from '#sim/state/member-host.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import type { OutputSink } from '#sim/scenario/setup.ts';
import type { TraceSink } from '#sim/state/trace-log.ts';
import type { ScenarioFailure } from '#sim/scenario/setup.ts';
import type { StepBatch, Simulator } from '#sim/simulator/simulator.ts';

/** Properties checked only at the end of a run, after all faults are healed. */
export const FINAL_PROPERTIES: ReadonlySet<Property> = new Set([
  'durability',
  'equal-stores',
  'hash-kv',
  'liveness',
]);

export interface CheckedScenario {
  readonly text: string;
  readonly broken: readonly BrokenRule[];
  /** See {@link RunChecks}. */
  readonly disruption: boolean;
  /**
   * Whether to check at the end that members hold every acknowledged write. With `healed`, the
   * scenario heals all faults, so the members must also have converged. With `if-level`, the check
   * runs only if they have.
   */
  readonly atEnd: 'healed' | 'if-level' | 'nothing';
  /** Receives terminal output. */
  readonly print?: (text: string) => void;
  /** Receives program output. */
  readonly output?: OutputSink;
  /** Receives the trace. */
  readonly trace?: TraceSink;
  /** Makes decisions for taken-over members. Called before each step. */
  readonly person?: (sim: Simulator, host: SyncNodeHost) => void;
}

export interface CheckedScenarioResult {
  readonly violations: readonly Violation[];
  /** The scenario line that failed, if any. */
  readonly failure: ScenarioFailure | undefined;
  readonly traceHash: string;
}

/** Runs the scenario to completion. */
export function runCheckedScenario(
  scenario: CheckedScenario,
  host: SyncNodeHost,
): CheckedScenarioResult {
  let checks: RunChecks | undefined;
  /**
   * The last step, not yet checked. Its results are applied only after the observer is notified.
   */
  let pending: { readonly instant: StepBatch; readonly sim: Simulator } | undefined;
  const look = (begun: readonly number[] = []): void => {
    if (pending !== undefined) checks?.look(pending.sim, pending.instant, begun);
    pending = undefined;
  };
  const print = scenario.print ?? ((): void => undefined);
  const end = playScenarioSync(
    {
      text: scenario.text,
      programs: LOAD_PROGRAMS,
      broken: scenario.broken,
      print,
      output: scenario.output ?? ((): void => undefined),
      ...(scenario.trace === undefined ? {} : { trace: scenario.trace }),
      violations: () => checks?.violations.map(({ property }) => property) ?? [],
      listener: {
        call: (client, number, event, at) => checks?.listener.call(client, number, event, at),
        member: (actor, trace) => checks?.listener.member(actor, trace),
      },
    },
    host,
    {
      begun: (sim) => {
        checks = new RunChecks(
          sim.core.slots.map(({ name }) => name),
          host,
          sim.options.profile,
          { disruption: scenario.disruption },
        );
        checks.attach(sim);
      },
      due: (sim) => scenario.person?.(sim, host),
      played: (instant, sim) => {
        look(
          instant.work
            .filter(({ ops }) => ops.some(({ type }) => type === 'start'))
            .map(({ actor }) => actor),
        );
        pending = { instant, sim };
      },
    },
  );
  look();
  const violations = [...(checks?.violations ?? []), ...(checks?.checkClients() ?? [])];
  if (scenario.atEnd !== 'nothing' && checks !== undefined)
    violations.push(...finalViolations(end.sim, host, checks, scenario.atEnd));
  return { violations, failure: end.failure, traceHash: end.sim.traceHash().hash };
}

/** Checks the members' stores at the end of a run. */
export function finalViolations(
  sim: Simulator,
  host: SyncNodeHost,
  checks: RunChecks,
  atEnd: 'healed' | 'if-level',
): readonly Violation[] {
  if (hasConverged(sim, checks.commitMax))
    return checkStores(sim, host, acknowledgedPuts(checks.history()));
  if (atEnd === 'if-level') return [];
  const members = sim.core.slots.map(({ name }) => name);
  return [
    {
      property: 'liveness',
      members,
      index: 0,
      at: sim.now,
      detail: 'the cluster did not converge after all faults were healed',
    },
  ];
}

/** Returns the acknowledged puts of keys that were written only once in the run. */
export function acknowledgedPuts({ operations }: History): readonly AcknowledgedPut[] {
  const puts = new Map<string, AcknowledgedPut | undefined>();
  const deleted: ByteKeyRange[] = [];
  for (const { request, outcome } of operations) {
    if (request.type !== 'txn') continue;
    const answer = outcome.type === 'ok' ? outcome.answer : undefined;
    const actions =
      answer?.type === 'txn'
        ? performedActions(request, answer).map(({ action }) => action)
        : possibleActions(request);
    for (const action of actions) {
      if (action.type === 'delete') deleted.push(action.range);
      if (action.type !== 'put') continue;
      const { key, lease } = action;
      const isOnly = !puts.has(key) && lease === 0n && answer !== undefined;
      puts.set(key, isOnly ? { key, revision: answer.revision } : undefined);
    }
  }
  return [...puts.values()]
    .filter((put) => put !== undefined)
    .filter(({ key }) => !deleted.some((range) => isInRange(key, range)));
}
