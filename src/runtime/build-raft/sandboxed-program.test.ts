import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { newMember } from '#analysis/build-raft/simulator/member.ts';
import { sampleSize, sampleEvery, FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import type { HandlerCall, Json, RaftState } from '#protocol/build-raft/handler.ts';
import { loadProgram } from '#runtime/build-raft/load-program.ts';

const { state: INITIAL, peers } = newMember('s1', ['s1', 's2', 's3']);

/** Loads a solution whose timer with the name "0" runs the first body, on line 3, and so on. */
async function solution(bodies: readonly string[], topLevel = '') {
  const loaded = await loadProgram(
    [
      `export function onStart() {} ${topLevel}`,
      'export function onTimer(state, ctx, name: string) { const { extra } = state.volatile;',
      ...bodies.map((body, index) => `if (name === '${index}') { ${body} }`),
      '} export function onMessage(state, ctx, from, message) { state.volatile.extra = message }',
    ].join('\n'),
  );
  if (loaded.type === 'error') throw new Error(loaded.error.detail);
  const call = (index: number, changes: Partial<HandlerCall> = {}, isTraced = false) => {
    const event = { type: 'timer', name: String(index) } as const;
    const base = { id: 's1', peers, seed: 1, state: INITIAL, store: {}, event };
    return loaded.program.call({ ...base, ...changes }, isTraced);
  };
  const succeed = (...args: Parameters<typeof call>) => {
    const result = call(...args);
    if (result.type === 'error') throw new Error(result.problem.detail);
    return result;
  };
  const problemOf = (...args: Parameters<typeof call>) => {
    const result = call(...args);
    return result.type === 'error' ? result.problem : undefined;
  };
  return { ...loaded, call, succeed, problemOf };
}

const withLog = (...operations: object[]): RaftState =>
  ({
    ...INITIAL,
    persistent: {
      ...INITIAL.persistent,
      log: [
        ...INITIAL.persistent.log,
        ...operations.map((operation, seq) => ({
          term: 1,
          command: { clientId: 'c1', seq, operation },
        })),
      ],
    },
  }) as RaftState;

describe('ctx', () => {
  it('records effects in order, with their lines in a traced call', async () => {
    const { succeed } = await solution([
      `const message = { type: 'A', list: [1], none: undefined }; const { send } = ctx;
       send(ctx.peers.pop(), message); message.list.push(2); ctx.setTimer('', 1.5);
       ctx.cancelTimer('t'); console.log(ctx.id, { a: new Set([1]) }, undefined);
       ctx.reply({ clientId: 'c1', seq: 2, other: new Map() }, { ok: true, value: 'v', more: 1 });
       ctx.reply({ clientId: 'c1', seq: 3 }, { ok: false, leaderId: undefined });`,
    ]);
    const effects = [
      { type: 'send', to: 's3', message: { type: 'A', list: [1] } },
      { type: 'setTimer', name: '', ms: 1.5 },
      { type: 'cancelTimer', name: 't' },
      { type: 'debug', text: 's1 {"a":[1]} undefined' },
      { type: 'reply', clientId: 'c1', seq: 2, reply: { ok: true, value: 'v' } },
      { type: 'reply', clientId: 'c1', seq: 3, reply: { ok: false } },
    ];
    expect(succeed(0).effects).toStrictEqual(effects);
    const lines = [4, 4, 5, 5, 6, 7];
    expect(succeed(0, {}, true).effects).toEqual(
      effects.map((effect, index) => ({ ...effect, line: lines[index] })),
    );
  });

  it('applies entries to a copy of the store, whatever the key', async () => {
    const { succeed } = await solution([
      `state.persistent.log.push({ term: 1, command: null });
       extra.seen = [ctx.read('constructor'), ctx.read('__proto__'), ctx.apply(1), ctx.apply(2),
         ctx.apply(3), ctx.apply(4), ctx.read('__proto__')];`,
    ]);
    const key = '__proto__';
    const state = withLog(
      { type: 'append', key, value: '\0é😀' },
      { type: 'get', key },
      { type: 'put', key, value: 'b' },
    );
    const store = Object.freeze({ [key]: 'a' });
    expect(succeed(0, { state, store }).state.volatile.extra).toEqual({
      seen: ['', 'a', 'a\0é😀', 'a\0é😀', 'b', '', 'b'],
    });
  });

  it('keeps only the beginning of long debug output', async () => {
    const { succeed } = await solution([
      "for (let i = 0; i < 500; i++) ctx.debug('x'.repeat(9000))",
    ]);
    const { effects } = succeed(0);
    expect(effects).toHaveLength(101);
    expect(JSON.stringify(effects).length).toBeLessThan(210_000);
  });
});

describe('a failing handler', async () => {
  const cases: [code: string, kind: string, detail: string, hasLine?: false][] = [
    ['state.persistent.log[5].term', 'exception', "TypeError: cannot read property 'term'"],
    ["throw { code: 'x' }", 'exception', '{"code":"x"}', false],
    ['Math.random()', 'exception', 'Use ctx.random()'],
    ['setTimeout(() => {}, 1)', 'exception', 'Use ctx.setTimer'],
    ['new Date()', 'exception', 'There is no clock'],
    ['(async () => { await 1 })()', 'exception', 'Handlers are synchronous', false],
    ['const f = () => 1 + f(); f()', 'exception', 'endless recursion'],
    ['const f = () => [1].map(f); f()', 'exception', 'endless recursion'],
    ["JSON.parse('['.repeat(1e5))", 'exception', 'stack overflow', false],
    ["ctx.send('s1', { type: 'A' })", 'invalid-argument', 'one of the peers (s2, s3)'],
    ["try { ctx.send('s2', {}) } catch {}", 'invalid-argument', 'a string "type"'],
    ["ctx.send('s2', { type: 'A', a: [NaN] })", 'invalid-argument', 'message.a[0] is NaN'],
    ["ctx.setTimer('t')", 'invalid-argument', 'but it is undefined'],
    ["ctx.setTimer('t', 0)", 'invalid-argument', 'at least 1'],
    ['ctx.apply(1)', 'invalid-argument', 'last index is 0'],
    ['ctx.read(1)', 'invalid-argument', 'The key to read'],
    ["ctx.reply('c1', { ok: false })", 'invalid-argument', '"clientId"'],
    ["ctx.reply({ clientId: 'c1', seq: 1 }, { ok: true })", 'invalid-argument', '"value"'],
    ['extra.a = new Set()', 'invalid-state', 'volatile.extra.a is an instance of Set', false],
    [
      "extra['a b'] = new (class Vote {})()",
      'invalid-state',
      '["a b"] is an instance of Vote',
      false,
    ],
    ['extra.a = () => {}', 'invalid-state', 'extra.a is a function', false],
    ['extra.a = 1 / 0', 'invalid-state', 'extra.a is Infinity', false],
    ['extra.a = 1n', 'invalid-state', 'extra.a is a BigInt', false],
    ['extra.a = 2n ** 99n', 'invalid-state', 'extra.a is a BigInt', false],
    ['extra.a = Symbol()', 'invalid-state', 'extra.a is a symbol', false],
    ['extra.a = [undefined]', 'invalid-state', 'extra.a[0] is undefined', false],
    ['extra.a = { get b() { return 1 } }', 'invalid-state', 'extra.a.b is a getter', false],
    ['extra.a = new Proxy({}, {})', 'invalid-state', 'extra.a is not a plain object', false],
    ['extra.a = [extra]', 'invalid-state', 'extra.a[0] is a circular reference', false],
    ['state.persistent.log.length = 3', 'invalid-state', 'log[1] is a hole', false],
    ['state.persistent.log[2] = {}', 'invalid-state', 'log[1] is a hole', false],
    ['state.persistent.log = []', 'invalid-state', 'the placeholder', false],
    ['state.currentTerm++', 'invalid-state', 'Use state.persistent.currentTerm.', false],
    ['state.persistent.lastApplied++', 'invalid-state', 'Use state.volatile.lastApplied.', false],
    ['state.volatile.lastApplied = NaN', 'invalid-state', 'is NaN. Use only null', false],
    ['state.log.push(1)', 'exception', 'Use state.persistent.log.'],
    ["ctx.clearTimer('t')", 'exception', 'no method clearTimer. Its methods are: send, setTimer'],
    ["state.role = 'candidate'", 'invalid-state', 'Use state.volatile.role.', false],
    ['state.volatile.log = []', 'invalid-state', 'Use state.persistent.log.', false],
    ["state.persistent.voteFor = 's2'", 'invalid-state', 'are: currentTerm, votedFor', false],
    ['state.volatile.votes = 1', 'invalid-state', 'state.volatile.votes is not allowed', false],
    ['for (let i = 0; i < 999; i++) extra.a = [extra.a ?? 0]', 'invalid-state', 'deeply', false],
    [
      'for (let i = 0; i < 99; i++) extra.a = [extra.a ?? 0, extra.a ?? 0]',
      'out-of-memory',
      'too big',
      false,
    ],
    ["for (;;) ctx.send('s2', { type: 'A' })", 'too-slow', '10,000 messages'],
    ['while (extra) {}', 'too-slow', 'endless loop'],
    ['for (;;) try { for (;;); } catch {}', 'too-slow', 'endless loop'],
    ["/(a+)+b/.test('a'.repeat(99))", 'too-slow', 'endless loop'],
    ['for (const a = []; ; ) a.push(new ArrayBuffer(4e6))', 'out-of-memory', '64 MiB'],
    ['try { new ArrayBuffer(1e8) } catch {}', 'out-of-memory', '64 MiB', false],
  ];
  const healthy = "extra.sum = (function f(n) { return n && n + f(n - 1) })(400); ctx.debug('ok')";
  const { call, succeed, problemOf } = await solution([healthy, ...cases.map(([code]) => code)]);
  const expected = succeed(0);

  it.each(
    sampleEvery(
      4,
      cases.map((row, index) => [row[0], row, index + 1] as const),
    ),
  )('is explained, and leaves the program usable: %s', (_, [, kind, detail, hasLine], index) => {
    const problem = problemOf(index);
    expect(problem).toMatchObject({ kind, detail: expect.stringContaining(detail) });
    if (hasLine !== false) expect(problem?.line).toBe(index + 3);
    expect(call(0)).toEqual(expected);
    expect(problemOf(index)).toEqual(problem);
  });

  it('keeps its debug output', async () => {
    const loaded = await solution(["ctx.debug('before'); null.x"]);
    expect(loaded.problemOf(0)?.debug).toEqual(['before']);
  });
});

describe('state', () => {
  it('behaves as if it were written to JSON between calls', async () => {
    const setups = [
      'extra.a = extra.b = { n: 0 }',
      'extra.a = SHARED; extra.b = { n: 0 }',
      'extra.a = Object.freeze({ n: 0 }); extra.b = { n: 0 }',
      'extra.a = Object.preventExtensions({}); extra.b = { n: 0 }',
      'extra.a = Object.create(null); extra.b = { n: 0 }',
      'extra.a = { gone: undefined }; extra.b = { n: 0 }',
      'extra.a = { [Symbol()]: 1 }; extra.b = { n: 0 }',
      'extra.a = {}; extra.b = { n: -0 }',
      'extra.a = extra.b = { n: 0 }; extra.many = new Array(50).fill(extra.a)',
      'extra.a = extra.b = { n: 0 }; SEEN.add(state)',
      'extra.a = {}; extra.b = Object.assign([], { n: 5 })',
      'extra.a = {}; extra.b = { n: 0 }; SEEN.add(extra.b)',
    ];
    const probe = `extra.a.n = 1;
      ctx.debug([Object.is(extra.b.n ?? 0, 0), SHARED.n, Reflect.ownKeys(extra.a),
        extra.a.hasOwnProperty('n'), SEEN.has(extra.b)]);`.replaceAll('\n', '');
    const topLevel = 'const SHARED = { n: 0 }, SEEN = new WeakSet();';
    const { succeed } = await solution([probe, ...setups], topLevel);
    for (const [index, setup] of setups.entries()) {
      const { state } = succeed(index + 1);
      expect(succeed(0, { state }).effects, setup).toEqual([
        { type: 'debug', text: '[true,0,["n"],true,false]' },
      ]);
    }
  });

  it('returns odd values in fields that are only displayed to the solution alone', async () => {
    const { succeed } = await solution([
      `Object.assign(state.volatile, { leaderId: undefined, nextIndex: null });
       state.persistent.extra = 5`,
      `const { leaderId, nextIndex } = state.volatile;
       ctx.debug([typeof leaderId, nextIndex, state.persistent.extra])`,
      `Object.assign(state.volatile, { leaderId: null, nextIndex: {} });
       state.persistent.extra = {}`,
    ]);
    const { state } = succeed(0);
    expect(structuredClone(state)).toEqual(INITIAL);
    for (let repeat = 0; repeat < 2; repeat++)
      expect(succeed(1, { state }).effects).toEqual([
        { type: 'debug', text: '["undefined",null,5]' },
      ]);
    expect(JSON.parse(JSON.stringify(succeed(2, { state }).state))).toEqual(INITIAL);
  });

  it('may hold unusual arrays, strings and objects', async () => {
    const { succeed } = await solution([
      `extra.backward = []; extra.backward[1] = 'b'; extra.backward[0] = 'a';
       extra.filled = new Array(2).fill(0.5); extra.frozen = Object.freeze([1]);
       extra.rope = 'é'.repeat(9000) + '语'.repeat(9000); extra.gone = 1; extra[7] = 2 ** 40;
       delete extra.gone; state.volatile.leaderId = undefined;`,
    ]);
    expect(succeed(0).state.volatile.extra).toEqual({
      backward: ['a', 'b'],
      filled: [0.5, 0.5],
      frozen: [1],
      rope: 'é'.repeat(9000) + '语'.repeat(9000),
      7: 2 ** 40,
    });
  });

  it('carries any JSON value unchanged, whatever it replaces', async () => {
    const { succeed } = await solution([]);
    let state = INITIAL;
    const key = fc.constantFrom('a', 'b', '0', '1', '__proto__', 'constructor');
    const similar = fc.anything({ key, values: [fc.constantFrom(1, 'x', null)], maxKeys: 3 });
    await fc.assert(
      fc.property(fc.oneof(fc.jsonValue({ stringUnit: 'binary' }), similar), (value) => {
        const message = { type: 'A', value: value as Json };
        ({ state } = succeed(0, { state, event: { type: 'message', from: 's2', message } }));
        expect(JSON.stringify(state.volatile.extra)).toBe(JSON.stringify(message));
      }),
      { numRuns: sampleSize(400) },
    );
  });

  it('shares unchanged entries with the previous state, which stays as it was', async () => {
    const { succeed } = await solution(['', 'state.persistent.log[2].term++']);
    const before = withLog({ type: 'get', key: 'a' }, { type: 'get', key: 'b' });
    expect(succeed(0, { state: before }).state).toBe(before);
    for (let repeat = 0; repeat < 2; repeat++) {
      const { log } = succeed(1, { state: before }).state.persistent;
      expect(log[1]).toBe(before.persistent.log[1]);
      expect([before.persistent.log[2]?.term, log[2]?.term]).toEqual([1, 2]);
    }
  });
});

it.each(
  sampleEvery(3, [
    'while (true) {}',
    'for (;;) {}',
    'while (!extra.done) { if (extra.a) extra.a++ }',
  ]),
)('reports an endless loop at its own line, not that of the statement before: %s', async (loop) => {
  const { problemOf } = await solution([`ctx.random();\n\n${loop}`]);
  expect(problemOf(0)).toMatchObject({ kind: 'too-slow', line: 5 });
});

it('stops a loop whose time goes into built-in functions', FULL_RUN_ONLY, async () => {
  const { problemOf } = await solution(['for (const a = []; ; ) a.push(a.indexOf(0))']);
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 20_000));
  onTestFinished(() => clock.mockRestore());
  const usage = vi.spyOn(process, 'cpuUsage');
  usage.mockImplementation(() => ({ user: 1000 * now, system: 0 }));
  onTestFinished(() => usage.mockRestore());
  expect(problemOf(0)).toMatchObject({ kind: 'too-slow', line: 3 });
});

it('allows a handler that does far more work than Raft needs', async () => {
  const { succeed } = await solution(['extra.n = 0; for (let i = 0; i < 1e6; i++) extra.n++']);
  expect(succeed(0).state.volatile.extra).toEqual({ n: 1e6 });
});

it('names the top-level variables that handlers change', async () => {
  const { succeed, changedVariables } = await solution(
    ['count++; votes.add(ctx.id)'],
    'let count = 0, fixed = 1; const votes = new Set(), table = { a: [] }; class A {}',
  );
  expect(changedVariables()).toEqual([]);
  succeed(0);
  expect(changedVariables()).toEqual(['count', 'votes']);
});
