import { beforeAll, describe, expect, it } from 'vitest';

import type { Operation, ReadAction, Watch } from '#analysis/checker/history/operations.ts';
import { performedActions, possibleActions } from '#analysis/checker/history/txn-actions.ts';
import { formatViolation } from '#analysis/checker/report/violation.ts';
import { PROFILES } from '#base/etcd-version.ts';
import { CI_AND_FULL_RUN, FULL_RUN_ONLY, IS_SAMPLED } from '#base/testing/sampling.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import { WatchService } from '#etcd/api/rpc.ts';
import { rewriting } from '#node/differential/grammar/tamper.ts';
import type { CheckedRun } from '#node/differential/grammar/cluster.ts';
import { grammarPlan, runGrammar } from '#node/differential/grammar/run.ts';
import { DATA_LOSS_FAULTS, RECOVERABLE_FAULTS } from '#node/differential/grammar/faults.ts';
import { faultFlags, FAULTS } from '#sim/faults/registry.ts';

const SEEDS = Array.from({ length: IS_SAMPLED ? 2 * PROFILES.length : 24 }, (_, i) => 23 + i);

type Feature = (run: CheckedRun) => boolean;

const operation =
  (holds: (op: Operation) => boolean): Feature =>
  ({ history }) =>
    history.operations.some(holds);
const watch =
  (holds: (one: Watch) => boolean): Feature =>
  ({ history }) =>
    history.watches.some(holds);
const succeeded = (name: string): Feature =>
  operation(
    ({ request, outcome }) =>
      outcome.type === 'ok' &&
      (request.type === 'other' ? request.method.endsWith(name) : request.type === name),
  );
const failed = ({ message }: { readonly message: string }): Feature =>
  operation(({ outcome }) => outcome.type === 'failed' && outcome.message === message);
const performedBy = ({ request, outcome }: Operation) =>
  request.type === 'txn' && outcome.type === 'ok' && outcome.answer.type === 'txn'
    ? performedActions(request, outcome.answer)
    : [];
const put = (option: 'ignoreValue' | 'ignoreLease' | 'prevKv' | 'lease'): Feature =>
  operation((op) => performedBy(op).some(({ action }) => action.type === 'put' && action[option]));
const read = (holds: (action: ReadAction) => unknown): Feature =>
  operation((op) =>
    performedBy(op).some(
      ({ action, result }) =>
        action.type === 'range' && result?.type === 'range' && result.count > 1 && holds(action),
    ),
  );
const hasEvents = ({ answers }: Watch): boolean => answers.some(({ events }) => events.length > 0);
const changesOfOneKey =
  (count: number): Feature =>
  ({ changes }) =>
    changes.steps.some((step) =>
      step.changes.some(
        ({ key }) => step.changes.filter((one) => one.key === key).length === count,
      ),
    );

const FEATURES: Readonly<Record<string, Feature>> = {
  'a nested transaction': operation(
    ({ outcome }) =>
      outcome.type === 'ok' &&
      outcome.answer.type === 'txn' &&
      outcome.answer.results.some((one) => one.type === 'txn' && !one.succeeded),
  ),
  'a past read in a branch not taken': operation(
    (op) =>
      op.request.type === 'txn' &&
      op.outcome.type === 'ok' &&
      possibleActions(op.request).some(
        (one) =>
          one.type === 'range' &&
          one.revision > 0 &&
          performedBy(op).every(({ action }) => action !== one),
      ),
  ),
  'a comparison of a range': operation(
    ({ request, outcome }) =>
      outcome.type === 'ok' &&
      request.type === 'txn' &&
      request.guards.some(({ end }) => end !== undefined),
  ),
  'two changes of a key in one revision': changesOfOneKey(2),
  'three changes of a key in one revision': changesOfOneKey(3),
  ignore_value: put('ignoreValue'),
  ignore_lease: put('ignoreLease'),
  'a put with prev_kv': put('prevKv'),
  'a put with a lease': put('lease'),
  'a descending sort': read(({ selection }) => selection?.order === 'descend'),
  'a sort by value': read(({ selection }) => selection?.target === 'value'),
  min_mod_revision: read(({ selection }) => selection?.minMod),
  max_mod_revision: read(({ selection }) => selection?.maxMod),
  min_create_revision: read(({ selection }) => selection?.minCreate),
  max_create_revision: read(({ selection }) => selection?.maxCreate),
  'a limit': read(({ limit }) => limit === 1),
  count_only: read(({ countOnly }) => countOnly),
  keys_only: read(({ keysOnly }) => keysOnly),
  'a streamed range': read(({ isStreamed }) => isStreamed),
  'a past read': read(({ revision }) => revision > 0),
  'a watch without puts': watch((one) => one.noPut && hasEvents(one)),
  'a watch without deletes': watch((one) => one.noDelete && hasEvents(one)),
  'a watch with prev_kv': watch(({ answers }) =>
    answers.some(({ events }) => events.some(({ previous }) => previous)),
  ),
  'a fragment': watch(({ answers }) => answers.some(({ fragment }) => fragment)),
  'a progress notification': watch(({ answers }) => answers.some((one) => one.events.length === 0)),
  'a compacted watch': watch(({ compactRevision }) => compactRevision !== undefined),
  'a compaction': succeeded('compact'),
  'a renewal': succeeded('lease-renew'),
  'a revocation': succeeded('lease-revoke'),
  'a lease that ends with keys': ({ changes }) =>
    changes.steps.some((step) => step.changes.every((one) => !one.after && one.before?.lease)),
  'a login': succeeded('/Authenticate'),
  'a lock': succeeded('/Lock'),
  'a compacted revision': failed(ERRORS.Compacted),
  'a future revision': failed(ERRORS.FutureRev),
  'a missing lease': failed(ERRORS.LeaseNotFound),
  'a denied permission': failed(ERRORS.PermissionDenied),
  'an unknown outcome': operation(({ outcome }) => outcome.type === 'unknown'),
};

describe('requests from the whole API on a correct cluster', () => {
  const runs = new Map<number, CheckedRun>();
  /** The history does not say which of these a progress notification was. */
  const notifications = new Set<'requested' | 'periodic'>();
  beforeAll(() => {
    for (const seed of SEEDS) {
      const observer = rewriting(WatchService.Watch, (response) => {
        const { events, created, canceled, watchId } = response;
        if (events.length === 0 && !created && !canceled)
          notifications.add(watchId === -1n ? 'requested' : 'periodic');
        return response;
      });
      runs.set(seed, runGrammar(grammarPlan(seed), observer));
    }
  }, 600_000);

  it('violate nothing', () => {
    const found = [...runs].flatMap(([seed, { live, complete }]) =>
      [...live, ...complete].slice(0, 1).map((one) => `seed ${seed}: ${formatViolation(one)}`),
    );
    expect(found).toEqual([]);
  });

  it('run on every release with and without faults', () => {
    const kinds = SEEDS.map(grammarPlan).map(({ profile, hasFaults }) => `${profile} ${hasFaults}`);
    expect(new Set(kinds).size).toBe(2 * PROFILES.length);
  });

  it('reach every feature', FULL_RUN_ONLY, () => {
    const missing = Object.entries(FEATURES).filter(([, has]) => ![...runs.values()].some(has));
    expect(missing.map(([name]) => name)).toEqual([]);
    expect([...notifications].sort()).toEqual(['periodic', 'requested']);
  });

  it('include no key-value request that the model leaves out', () => {
    const isUnmodeled = operation(
      ({ request }) => request.type === 'other' && request.method.includes('.KV/'),
    );
    expect([...runs.values()].some(isUnmodeled)).toBe(false);
  });
});

it.each(FAULTS)('draws play $type with each of its flags', (fault) => {
  const words = [...RECOVERABLE_FAULTS, ...DATA_LOSS_FAULTS]
    .map((line) => line.split(/[ =]/))
    .filter(([type]) => type === fault.type);
  const flags = Object.keys(faultFlags(fault)).map((name) => `--${name}`);
  expect(words.flat()).toEqual(expect.arrayContaining([fault.type, ...flags]));
});

it('restarts a member that is still shutting down when the faults end', CI_AND_FULL_RUN, () => {
  expect(runGrammar(grammarPlan(87)).complete).toEqual([]);
});
