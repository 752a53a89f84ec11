/** Misnames each field of generated histories, whose verdicts are known from how they were made. */

import { describe, expect, it } from 'vitest';

import { checkHistoryFile } from '#analysis/jepsen/check-history-file.ts';

type Line = Readonly<Record<string, unknown>>;

interface Call {
  readonly client: number;
  readonly op: 'put' | 'get' | 'cas';
  readonly key: string;
  readonly value: number | null;
  readonly expected: number | null;
  readonly ok: boolean;
  readonly revision: number;
}

const KINDS = (['put', 'get', 'cas'] as const).flatMap((op) =>
  [true, false].map((ok) => ({ op, ok })),
);
/** Each kind of call on the key that is read last, followed by some on the other key. */
const PLANS = KINDS.map((kind, at) => [
  { ...kind, key: 'x' },
  ...KINDS.slice(at + 1, at + 3).map((next) => ({ ...next, key: 'y' })),
]);

const FLAWS = ['none', 'stale read', 'other key', 'revision'] as const;
type Flaw = (typeof FLAWS)[number];

/** Runs the plan on a single copy of the data. Only the last read can be wrong. */
function callsOf(plan: (typeof PLANS)[number], flaw: Flaw): Call[] {
  const data = new Map<string, number>();
  let revision = 1;
  const fixed = (op: Call['op'], key: string) => ({ op, key, ok: true });
  const start = [fixed('put', 'x'), fixed('put', 'x'), fixed('get', 'x'), fixed('put', 'y')];
  const all = [...start, ...plan, fixed('put', 'y'), fixed('get', 'x')];
  return all.map(({ op, key, ok }, at) => {
    const [before, isLast] = [data.get(key) ?? null, at === all.length - 1];
    if (op !== 'get' && ok) {
      data.set(key, at + 1);
      revision++;
    }
    const wrong = { 'stale read': 1, 'other key': at, none: before, revision: before }[flaw];
    const read = isLast ? wrong : before;
    return {
      client: at % 3,
      op,
      key,
      ok,
      value: op === 'get' ? read : at + 1,
      expected: ok ? before : 99,
      revision: isLast && flaw === 'revision' ? 2 : revision,
    };
  });
}

const actionOf = ({ op, key, value, expected, ok }: Call): Line => ({
  op,
  key,
  value,
  ...(op === 'cas' && { expected }),
  ...((op === 'cas' || !ok) && { ok }),
});

const operations =
  (fieldsOf: (call: Call) => Line) =>
  (calls: readonly Call[]): Line[] =>
    calls.map((call, at) => ({
      client: call.client,
      begin: 10 * at,
      end: 10 * at + 5,
      ...fieldsOf(call),
    }));

const events =
  (fieldsOf: (call: Call, value: unknown) => Line) =>
  (calls: readonly Call[]): Line[] =>
    calls.flatMap((call, at) =>
      ['invoke', call.ok ? 'ok' : 'fail'].map((type) => {
        const { client, op, value, expected } = call;
        const given = op === 'get' && type !== 'ok' ? null : value;
        const f = { put: 'write', get: 'read', cas: 'cas' }[op];
        const fields = fieldsOf(call, op === 'cas' ? [expected, value] : given);
        return { process: client, type, f, time: at, ...fields };
      }),
    );

const withKeys = events(({ key }, value) => ({ key, value }));
const withTuples = events(({ key }, value) => ({ value: [key, value] }));
const withTransactions = (calls: readonly Call[]): Line[] =>
  events(({ op, key }, value) => ({ value: [[op === 'get' ? 'r' : 'w', key, value]] }))(
    calls.map((call) => (call.op === 'cas' ? { ...call, op: 'put' } : call)),
  );

const json = (lines: readonly Line[]): string => lines.map((one) => JSON.stringify(one)).join('\n');
const edn = (lines: readonly Line[]): string =>
  json(lines)
    .replaceAll(/"(\w+)":/g, ':$1 ')
    .replaceAll('null', 'nil');

const FORMATS = [
  ['operations', operations(actionOf), json],
  ['revisions', operations((call) => ({ ...actionOf(call), revision: call.revision })), json],
  ['lists of operations', operations((call) => ({ ops: [actionOf(call)] })), json],
  ['JSON events', withKeys, json],
  ['EDN events', withKeys, edn],
  ['JSON tuples', withTuples, json],
  ['EDN tuples', withTuples, edn],
  ['EDN transactions', withTransactions, edn],
] as const;

/** A likely name for each field. Every field is also tried with a name that gives no hint. */
const LIKELY: Readonly<Record<string, string>> = {
  key: 'k',
  ok: 'success',
  end: 'ended',
  revision: 'rev',
  value: 'result',
};

const renamed = (line: Line, from: string, to: string): Line =>
  JSON.parse(JSON.stringify(line).replaceAll(`"${from}":`, `"${to}":`)) as Line; // still an object

describe.each(FORMATS)('a history of %s', (format, linesOf, write) => {
  const histories = PLANS.flatMap((plan) =>
    FLAWS.filter((flaw) => flaw !== 'revision' || format === 'revisions').map((flaw) => ({
      lines: linesOf(callsOf(plan, flaw)),
      verdict: flaw === 'none' ? 'linearizable' : 'not linearizable',
    })),
  );

  it('gets its true verdict, or an error with both names, if a field is misnamed', () => {
    const wrong: string[] = [];
    for (const { lines, verdict } of histories)
      for (const field of new Set(json(lines).match(/\w+(?=":)/g)))
        for (const name of new Set([LIKELY[field] ?? 'other', 'other']))
          for (const only of [undefined, ...lines]) {
            const changed = lines.map((one) =>
              (only ?? one) === one ? renamed(one, field, name) : one,
            );
            const judged = checkHistoryFile(write(changed));
            const isRight =
              judged.type === 'judged'
                ? judged.verdict.type === verdict
                : [field === 'ops' ? 'op' : field, name].every((one) =>
                    judged.message.includes(`"${one}"`),
                  );
            if (!isRight)
              wrong.push(
                `${field}: ${judged.type === 'error' ? judged.message : judged.verdict.type}\n${write(changed)}`,
              );
          }
    expect(wrong.length, wrong[0]).toBe(0);
  });

  it.each<[string, (at: number) => unknown]>([
    ['node', (at) => `n${at % 3}`],
    ['latencyMs', (at) => (at * 7) % 5],
    ['id', (at) => at],
    ['retried', (at) => at % 2 === 0],
    ['color', (at) => `c${at}`],
    ['meta', (at) => ({ at })],
    ['labels', () => ['a']],
  ])('keeps its verdict with the extra field %s, and lists it', (name, valueAt) => {
    for (const { lines, verdict } of histories)
      for (const isOnAll of [true, false]) {
        const changed = lines.map((one, at) =>
          isOnAll || at === 2 ? { ...one, [name]: valueAt(at) } : one,
        );
        expect(checkHistoryFile(write(changed))).toMatchObject({
          verdict: { type: verdict },
          unknownFields: [name],
        });
      }
  });
});

it.each(['node', 'latency', 'trace_id'])('does not take %s for the key of a register', (name) => {
  const calls = callsOf([], 'none').filter(({ key }) => key === 'x');
  const lines = events((call, value) => ({ value, [name]: call.client }))(calls);
  expect(checkHistoryFile(edn(lines))).toMatchObject({ verdict: { type: 'linearizable' } });
});

it("does not take an operation's ID for the key of a register", () => {
  const calls = callsOf([], 'none').filter(({ key }) => key === 'x');
  const lines = operations(({ op, value }) => ({ op, value }))(calls);
  const judged = checkHistoryFile(json(lines.map((line, id) => ({ ...line, id }))));
  expect(judged).toMatchObject({ verdict: { type: 'linearizable' }, unknownFields: ['id'] });
});
