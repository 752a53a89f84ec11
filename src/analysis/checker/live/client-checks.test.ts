import { describe, expect, it } from 'vitest';
import { ClientChecks } from '#analysis/checker/live/client-checks.ts';
import type {
  TxnAction,
  ActionResult,
  Operation,
  Request,
  KeyVersion,
  Watch,
  RecordedWatchResponse,
  WatchedEvent,
} from '#analysis/checker/history/operations.ts';
import { PropertyTracker } from '#analysis/checker/report/property-tracker.ts';
import { WatchChecks } from '#analysis/checker/live/watch.ts';
import { SERVER_RULES } from '#etcd/api/releases/rules.ts';

const version = (key: string, value: string, mod: number, create = mod, count = 1): KeyVersion => ({
  key,
  value,
  create,
  mod,
  version: count,
  lease: 0n,
});
const put = (key: string, value: string): TxnAction => ({
  type: 'put',
  key,
  value,
  lease: 0n,
  prevKv: false,
});
const get = (key: string): TxnAction => ({
  type: 'range',
  range: { start: key, end: undefined },
  revision: 0,
  limit: 0,
  countOnly: false,
  keysOnly: false,
});

/** Fake clients and watchers whose responses the test supplies. */
class FakeClients {
  readonly tracker = new PropertyTracker();
  readonly #clients = new ClientChecks(this.tracker);
  readonly #watches = new WatchChecks(this.tracker, SERVER_RULES['3.5']);
  #call = 0;

  /** Records a successful operation with start and end times in ms. */
  op(
    client: string,
    times: readonly [number, number],
    action: TxnAction,
    revision: number,
    result: ActionResult,
    serializable = false,
  ): this {
    const request: Request = {
      type: 'txn',
      guards: [],
      success: [action],
      failure: [],
      serializable,
    };
    return this.answered(client, times, request, {
      type: 'ok',
      answer: { type: 'txn', revision, succeeded: true, results: [result] },
    });
  }

  answered(
    client: string,
    [from, to]: readonly [number, number],
    request: Request,
    outcome: Operation['outcome'],
  ): this {
    const opened = { client, call: ++this.#call, member: 1, request, invokedAt: from * 1000 };
    this.#clients.opened(opened);
    this.#clients.closed({ ...opened, outcome, returnedAt: to * 1000 });
    return this;
  }

  put(
    client: string,
    times: readonly [number, number],
    key: string,
    value: string,
    revision: number,
  ): this {
    return this.op(client, times, put(key, value), revision, { type: 'put', previous: undefined });
  }

  get(
    client: string,
    times: readonly [number, number],
    key: string,
    revision: number,
    kv: KeyVersion | undefined,
    serializable = false,
  ): this {
    const kvs = kv === undefined ? [] : [kv];
    return this.op(
      client,
      times,
      get(key),
      revision,
      { type: 'range', kvs, count: kvs.length, more: false },
      serializable,
    );
  }

  watch(own: Partial<Watch>, ...answers: readonly (readonly WatchedEvent[] | number)[]): this {
    const range = { start: 'a', end: 'z' };
    const rest = {
      range,
      startRevision: 1,
      noPut: false,
      noDelete: false,
      prevKv: false,
      createdRevision: 1,
      answers: [],
    };
    const watch: Watch = {
      client: 'w',
      call: 1,
      member: 1,
      id: 0,
      compactRevision: undefined,
      ...rest,
      ...own,
    };
    for (const [i, one] of answers.entries()) {
      const answer: RecordedWatchResponse =
        typeof one === 'number'
          ? { at: i, revision: one, events: [], fragment: false }
          : { at: i, revision: one.at(-1)?.kv.mod ?? 0, events: one, fragment: false };
      this.#watches.watched(watch, answer, this.#clients.known);
    }
    return this;
  }

  get found(): readonly string[] {
    return this.tracker.violations.map(({ property }) => property);
  }
}

const came = (kv: KeyVersion, previous?: KeyVersion): WatchedEvent => ({
  type: 'put',
  kv,
  previous,
});

describe('live client checks', () => {
  it('accepts a valid history, including concurrent and stale responses', () => {
    const stage = new FakeClients()
      .put('a', [0, 5], 'k', '1', 2)
      .put('b', [0, 9], 'k', '2', 3)
      .get('c', [6, 8], 'k', 3, version('k', '2', 3, 2, 2))
      .get('c', [10, 11], 'k', 3, version('k', '2', 3, 2, 2), true)
      .watch({}, [came(version('k', '1', 2))], [came(version('k', '2', 3, 2, 2))], 3);
    expect(stage.found).toEqual([]);
    expect(stage.tracker.standing('linearizability')?.checks).toBeGreaterThanOrEqual(3);
  });

  it.each([
    [
      'a read that misses what was acknowledged before it',
      'linearizability',
      (s: FakeClients) => s.get('b', [6, 7], 'k', 1, undefined),
    ],
    [
      'a write that is ordered before what was acknowledged',
      'linearizability',
      (s: FakeClients) => s.put('b', [6, 7], 'j', '2', 1),
    ],
    [
      'a value that nobody put',
      'linearizability',
      (s: FakeClients) => s.get('b', [6, 7], 'k', 2, version('k', 'x', 2)),
    ],
    [
      'a state that never was',
      'serializable-read',
      (s: FakeClients) =>
        s.put('a', [6, 7], 'k', '2', 3).get('b', [8, 9], 'k', 3, version('k', '1', 2), true),
    ],
    [
      'a member that goes back in time',
      'monotone-revision',
      (s: FakeClients) => s.get('a', [6, 7], 'k', 1, undefined, true),
    ],
  ] as const)('finds %s', (_what, property, spoil) => {
    expect(spoil(new FakeClients().put('a', [0, 5], 'k', '1', 2)).found).toEqual([property]);
  });

  it('finds two writes with the same revision', () => {
    const stage = new FakeClients();
    stage.put('a', [0, 9], 'k', '1', 2);
    // Both writes claim revision 2.
    expect(
      new FakeClients().put('a', [0, 5], 'k', '1', 2).put('b', [6, 9], 'j', '1', 2).found,
    ).toContain('one-revision');
    expect(stage.found).toEqual([]);
  });

  it('finds a lease that expires early, unless it was revoked', () => {
    const granted = (): FakeClients =>
      new FakeClients().answered(
        'a',
        [0, 10],
        { type: 'lease-grant', id: 7n, ttl: 2n },
        {
          type: 'ok',
          answer: { type: 'lease', revision: 1, id: 7n, ttl: 2n },
        },
      );
    const gone = { type: 'failed', code: 5, message: 'requested lease not found' } as const;
    const renew: Request = { type: 'lease-renew', id: 7n };
    expect(granted().answered('a', [1900, 1999], renew, gone).found).toEqual(['lease-floor']);
    expect(granted().answered('a', [1900, 2000], renew, gone).found).toEqual([]);
    const revoked = granted().answered(
      'b',
      [20, 30],
      { type: 'lease-revoke', id: 7n },
      { type: 'ok', answer: { type: 'done', revision: 1 } },
    );
    expect(revoked.answered('a', [40, 50], renew, gone).found).toEqual([]);
  });
});

describe('live watch checks', () => {
  const first = came(version('k', '1', 2));
  const second = came(version('k', '2', 3, 2, 2));

  it.each([
    [
      'an event of another range',
      'watch-filter',
      (s: FakeClients) => s.watch({ range: { start: 'x', end: undefined } }, [first]),
    ],
    [
      'an event that was filtered out',
      'watch-filter',
      (s: FakeClients) => s.watch({ noPut: true }, [first]),
    ],
    ['events out of order', 'watch-ordered', (s: FakeClients) => s.watch({}, [second], [first])],
    ['an event that comes twice', 'watch-unique', (s: FakeClients) => s.watch({}, [first, first])],
    [
      'a revision in two answers',
      'watch-atomic',
      (s: FakeClients) => s.watch({}, [first], [came(version('l', '1', 2))]),
    ],
    [
      'an event that a notice had promised not to come',
      'watch-bookmarkable',
      (s: FakeClients) => s.watch({}, [first], 3, [second]),
    ],
    [
      'an event of before the start',
      'watch-resumable',
      (s: FakeClients) => s.watch({ startRevision: 3 }, [first]),
    ],
    [
      'a change that never comes',
      'watch-reliable',
      (s: FakeClients) => s.put('a', [0, 5], 'k', '1', 2).watch({}, [second]),
    ],
    [
      'another value than was put',
      'watch-reliable',
      (s: FakeClients) => s.put('a', [0, 5], 'k', 'x', 2).watch({}, [first]),
    ],
    [
      'a creation that is none',
      'watch-is-create',
      (s: FakeClients) => s.watch({}, [came(version('k', '1', 4, 4, 2))]),
    ],
    [
      'an old value in the place of the previous one',
      'watch-prev-kv',
      (s: FakeClients) =>
        s.watch({ prevKv: true }, [first, second], [came(version('k', '3', 4, 2, 3), first.kv)]),
    ],
  ] as const)('finds %s', (_what, property, play) => {
    expect(play(new FakeClients()).found).toEqual([property]);
  });
});
