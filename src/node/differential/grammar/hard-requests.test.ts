/** Requests that once raised false alarms or went unchecked, with right and wrong responses. */

import { describe, expect, it } from 'vitest';

import type { Watch } from '#analysis/checker/history/operations.ts';
import { formatViolation, type Property } from '#analysis/checker/report/violation.ts';
import { elementAt } from '#base/assert.ts';
import { millis } from '#base/brand.ts';
import { utf8 } from '#base/bytes.ts';
import { ERRORS } from '#etcd/api/errors.ts';
import type { TxnResponse, WatchResponse } from '#etcd/api/gen/rpc.ts';
import { KVService, WatchService } from '#etcd/api/rpc.ts';
import {
  CheckedCluster,
  type CheckedRun,
  type Tamper,
} from '#node/differential/grammar/cluster.ts';
import { LARGE_VALUE_BYTES, largeRequests } from '#node/differential/grammar/requests.ts';
import { rejecting, rewriting } from '#node/differential/grammar/tamper.ts';
import { post, type DifferentialOperation } from '#node/differential/operation.ts';
import { b64, type Fields } from '#node/differential/random-source.ts';
import { defaultRunOptions, type RunOptions } from '#sim/run/options.ts';

/** A request, requests that arrive in one step, or a pause in milliseconds. */
type Step = DifferentialOperation | readonly DifferentialOperation[] | number;

const ALL = { key: 'AA==', range_end: 'AA==' };
const CLEAR = { request_delete_range: ALL };
const write = (key: string, value: string, more: Fields = {}) => ({
  request_put: { key: b64(key), value: b64(value), ...more },
});
const nested = (fields: Fields) => ({ request_txn: fields });
const put = (key: string, value: string, more?: Fields) =>
  post('/v3/kv/put', write(key, value, more).request_put);
const txn = (...success: readonly Fields[]) => post('/v3/kv/txn', { success });
const get = (fields: Fields) => txn({ request_range: { ...ALL, ...fields } });
const watch = (fields: Fields = {}) => post('/v3/watch', { create_request: { ...ALL, ...fields } });
const compact = (revision: number) => post('/v3/kv/compaction', { revision, physical: true });
const grant = (ID: number, TTL = 600) => post('/v3/lease/grant', { ID, TTL });
const PROGRESS = post('/v3/watch', { progress_request: {} });
/** The requests that `play` sends to the JSON gateway. */
const gatewayRequests = new WeakSet<object>();
const viaGateway = (op: DifferentialOperation) => (gatewayRequests.add(op), op);

/** Runs the steps after putting a = 2 at revision 2 and b = 1 at revision 3. */
function play(steps: readonly Step[], options: Partial<RunOptions> = {}, tamper?: Tamper) {
  let isGateway = false;
  const routing = { usesGateway: () => isGateway, opensWatchStream: () => false };
  const all = { ...defaultRunOptions(options.profile ?? '3.5'), nodes: 1, ...options };
  const cluster = new CheckedCluster(1, all, routing, tamper);
  for (const step of [put('a', '2'), put('b', '1'), ...steps]) {
    if (typeof step !== 'number') {
      isGateway = gatewayRequests.has(step);
      cluster.send([step].flat());
    }
    cluster.pass(typeof step === 'number' ? step : 150);
  }
  return cluster.finish();
}

function accepted(steps: readonly Step[], options?: Partial<RunOptions>): CheckedRun['history'] {
  const { live, complete, history } = play(steps, options);
  expect([...live, ...complete].map(formatViolation)).toEqual([]);
  return history;
}

const eventsOf = ({ answers }: Watch): string =>
  answers
    .flatMap(({ events }) => events)
    .map(
      ({ type, kv, previous }) =>
        `${type} ${kv.key}@${kv.mod}${previous ? `<${previous.value}` : ''}`,
    )
    .join(', ');

const THREE_CHANGES = txn(CLEAR, write('a', '3'), CLEAR);
const SMALL_LIMIT = { maxRequestBytes: LARGE_VALUE_BYTES + 1000 };

describe('the checkers accept', () => {
  it('a key that is deleted and put in one revision', () => {
    const { watches } = accepted([
      watch(),
      watch({ filters: ['NOPUT'] }),
      txn(CLEAR, write('a', '3')),
      get({}),
    ]);
    expect(watches.map(eventsOf)).toEqual([
      'delete a@4, delete b@4, put a@4',
      'delete a@4, delete b@4',
    ]);
  });

  it('three changes of a key in one revision, with the previous values that etcd 3.5.16 sends', () => {
    const filtered = [watch({ filters: ['NOPUT'] }), watch({ filters: ['NODELETE'] })];
    const { watches } = accepted([watch({ prev_kv: true }), filtered, THREE_CHANGES]);
    expect(watches.map(eventsOf)).toEqual([
      'delete a@4<2, delete b@4<1, put a@4, delete a@4<2',
      'delete a@4, delete b@4, delete a@4',
      'put a@4',
    ]);
  });

  it('a watch from a compacted revision that keeps only the last change of a key', () => {
    const { watches } = accepted([THREE_CHANGES, compact(4), watch({ start_revision: 4 })]);
    expect(watches.map(eventsOf)).toEqual(['delete b@4, delete a@4']);
  });

  it('the answer to a progress request that was sent just before a watch of old revisions', () => {
    const { watches } = accepted([watch(), [PROGRESS, watch({ start_revision: 2 })]]);
    expect(watches.map(eventsOf)).toEqual(['', 'put a@2, put b@3']);
    expect(watches.map(({ answers }) => answers.length)).toEqual([1, 1]);
  });

  it('a compacted revision in the branch that is not taken', () => {
    const success = [{ request_range: { key: b64('b') } }];
    const failure = [{ request_range: { key: b64('e'), revision: 2 } }];
    const { operations } = accepted([compact(3), post('/v3/kv/txn', { success, failure })]);
    expect(operations.at(-1)?.outcome).toMatchObject({
      answer: { succeeded: true, results: [{ kvs: [{ key: 'b', value: '1' }] }] },
    });
  });

  it('a watcher with the ID -1 next to another one', () => {
    const { watches } = accepted([watch({ watch_id: -1 }), watch(), put('c', '1')]);
    expect(watches.map(eventsOf)).toEqual(['put c@4', 'put c@4']);
  });

  it('a missing lease next to one that exists', () => {
    const { operations } = accepted([
      grant(1),
      txn(write('a', '', { lease: 1 }), write('b', '', { lease: 2 })),
    ]);
    expect(operations.at(-1)?.outcome).toMatchObject({ message: ERRORS.LeaseNotFound.message });
  });

  it('the revocation of a lease whose ID had expired before', () => {
    const revoke = post('/v3/lease/revoke', { ID: 1 });
    const { operations } = accepted([
      grant(1, 2),
      put('a', '', { lease: 1 }),
      4000,
      grant(1),
      revoke,
    ]);
    expect(operations.at(-1)?.outcome).toMatchObject({ answer: { revision: 5 } });
  });

  it('writes and revocations through the JSON gateway', () => {
    const revoke = viaGateway(post('/v3/lease/revoke', { ID: 1 }));
    const steps = [viaGateway(put('c', '1')), grant(1), revoke, put('a', '', { lease: 1 })];
    expect(accepted(steps).operations.map(({ outcome }) => outcome.type)).toEqual([
      'ok',
      'ok',
      'ok',
      'ok',
      'ok',
      'failed',
    ]);
  });

  it('a key that is not ASCII', () => {
    expect(accepted([put('é', '1')]).operations.at(-1)?.outcome).toMatchObject({
      answer: { revision: 4 },
    });
  });

  it('the write that exceeds the quota, which fails and still takes effect', () => {
    const { live, complete, changes } = play([txn(write('c', '1'))], {}, rejecting(ERRORS.NoSpace));
    expect([...live, ...complete]).toEqual([]);
    expect(changes.at('c', 4)?.value).toBe('1');
  });

  it('a read that an automatic compaction has overtaken', () => {
    const autoCompaction = { mode: 'periodic', retentionMicros: millis(1000) } as const;
    const { operations } = accepted([4000, get({ revision: 2 })], { settings: { autoCompaction } });
    expect(operations.at(-1)?.outcome).toMatchObject({ message: ERRORS.Compacted.message });
  });
});

it('reports the events that a watch from revision -1 costs another watcher before 3.6', () => {
  const steps = [[watch({ start_revision: -1 }), watch({ start_revision: 2 })], put('c', '1')];
  expect(play(steps).complete.map(({ property }) => property)).toEqual(['watch-resumable']);
  accepted(steps, { profile: '3.6' });
});

type Events = WatchResponse['events'];
const inEvents = (change: (events: Events) => Events): Tamper =>
  rewriting(WatchService.Watch, (r) =>
    r.events.length > 0 ? { ...r, events: change(r.events) } : r,
  );

type Range = Extract<
  TxnResponse['responses'][number]['response'],
  { type: 'responseRange' }
>['value'];
function mapResults(r: TxnResponse, range: (one: Range) => Range, isFlipped = false): TxnResponse {
  const responses = r.responses.map(({ response }): TxnResponse['responses'][number] => {
    if (response?.type === 'responseRange')
      return { response: { ...response, value: range(response.value) } };
    if (response?.type !== 'responseTxn') return { response };
    const value = mapResults(response.value, range);
    return {
      response: { ...response, value: { ...value, succeeded: value.succeeded !== isFlipped } },
    };
  });
  return { ...r, responses };
}
const inRanges = (change: (one: Range) => Partial<Range>): Tamper =>
  rewriting(KVService.Txn, (r) => mapResults(r, (one) => ({ ...one, ...change(one) })));
const wrongValues = inRanges(({ kvs }) => ({
  kvs: kvs.map((kv) => ({ ...kv, value: utf8('?') })),
}));
const reversed = inRanges(({ kvs }) => ({ kvs: kvs.toReversed() }));
const lacksKey = inRanges(({ kvs }) => ({ kvs: kvs.slice(1) }));

interface Corruption {
  readonly steps: readonly Step[];
  readonly tamper: Tamper;
  readonly property: Property;
  /** Whether the live checks, which know only what clients saw, can notice it too. */
  readonly isLive?: true;
  readonly options?: Partial<RunOptions>;
}

const READ_ALL = { request_range: ALL };
const linearizability = (tamper: Tamper, ...steps: readonly Step[]): Corruption => ({
  steps,
  tamper,
  property: 'linearizability',
});
const ofThreeChanges = (
  property: Property,
  change: (events: Events) => Events,
  fields?: Fields,
): Corruption => ({
  steps: [watch(fields), THREE_CHANGES],
  tamper: inEvents(change),
  property,
});

const CORRUPTIONS: Readonly<Record<string, Corruption>> = {
  'a wrong value in a nested read': {
    ...linearizability(wrongValues, txn(nested({ success: [READ_ALL] }))),
    isLive: true,
  },
  'a wrong value in a read after a write': {
    ...linearizability(wrongValues, txn(write('c', '1'), READ_ALL)),
    isLive: true,
  },
  'a wrong value after ignore_value': linearizability(
    wrongValues,
    txn(write('a', '', { ignore_value: true }), { request_range: { key: b64('a') } }),
  ),
  'the wrong branch of a nested comparison of a range': linearizability(
    rewriting(KVService.Txn, (r) => mapResults(r, (one) => one, true)),
    txn(nested({ compare: [{ ...ALL, target: 'MOD', result: 'LESS', mod_revision: 3 }] })),
  ),
  'a wrong sort order': linearizability(reversed, get({ sort_target: 'VALUE' })),
  'a key that a revision filter should keep': linearizability(
    lacksKey,
    get({ min_mod_revision: 3 }),
  ),
  'a missing key with keys_only': linearizability(
    lacksKey,
    get({ keys_only: true, sort_order: 'DESCEND' }),
  ),
  'a wrong "more" after a limit': linearizability(
    inRanges(() => ({ more: false })),
    get({ limit: 1, max_create_revision: 9 }),
  ),
  'a wrong count': linearizability(
    inRanges(() => ({ count: 1n })),
    get({ count_only: true, min_create_revision: 3 }),
  ),
  'a false "compacted" for a nested read': linearizability(
    rejecting(ERRORS.Compacted),
    compact(2),
    txn(nested({ success: [{ request_range: { ...ALL, revision: 2 } }] })),
  ),
  'a false "future revision" for a sorted read': linearizability(
    rejecting(ERRORS.FutureRev),
    get({ revision: 3, sort_order: 'ASCEND' }),
  ),
  'a write that took effect although permission was denied': linearizability(
    rejecting(ERRORS.PermissionDenied),
    post('/v3/auth/role/add', { name: 'reader' }),
    txn(nested({ success: [write('c', '1')] })),
  ),
  'a false "lease not found" for two leases': {
    steps: [
      grant(1),
      grant(2),
      txn(write('a', '', { lease: 1 }), nested({ success: [write('b', '', { lease: 2 })] })),
    ],
    tamper: rejecting(ERRORS.LeaseNotFound),
    property: 'lease-floor',
    isLive: true,
  },
  "a key's missing second delete": ofThreeChanges('watch-reliable', (events) =>
    events.slice(0, -1),
  ),
  "a key's third delete": {
    ...ofThreeChanges('watch-unique', (events) => [...events, elementAt(events, 0)], {
      filters: ['NOPUT'],
    }),
    isLive: true,
  },
  "a key's changes out of order": ofThreeChanges('watch-ordered', (events) =>
    [2, 0, 1, 3].map((i) => elementAt(events, i)),
  ),
  'a previous value from within the revision': ofThreeChanges(
    'watch-prev-kv',
    (events) => events.with(3, { ...elementAt(events, 3), prevKv: events[2]?.kv }),
    { prev_kv: true },
  ),
  'an event that the filter excludes': {
    ...ofThreeChanges('watch-filter', (events) => events.map((one) => ({ ...one, type: 1 })), {
      filters: ['NODELETE'],
    }),
    isLive: true,
  },
  'a fragment that is not marked': {
    steps: largeRequests(),
    tamper: rewriting(WatchService.Watch, (r) => ({ ...r, fragment: false })),
    property: 'watch-atomic',
    isLive: true,
    options: SMALL_LIMIT,
  },
  'a progress notification ahead of the events, after an earlier progress request': {
    steps: [
      watch({ key: b64('z') }),
      [PROGRESS, watch({ start_revision: 2 })],
      PROGRESS,
      put('c', '1'),
    ],
    tamper: rewriting(WatchService.Watch, (r) =>
      r.watchId === -1n && r.header ? { ...r, header: { ...r.header, revision: 4n } } : r,
    ),
    property: 'watch-bookmarkable',
    isLive: true,
  },
};

describe('the checkers report', () => {
  it.each(Object.entries(CORRUPTIONS))('%s', (_, { steps, tamper, property, isLive, options }) => {
    accepted(steps, options);
    const { live, complete } = play(steps, options, tamper);
    for (const found of isLive ? [live, complete] : [complete]) {
      const violation = found.find((one) => one.property === property);
      expect(violation && formatViolation(violation)).toMatch(/client1#\d+|put "c"/);
    }
  });
});
