import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { checkSolution } from '#analysis/build-raft/check.ts';
import { ENGLISH_EXPLANATIONS } from '#analysis/build-raft/explain/en/catalog.ts';
import { explainViolation } from '#analysis/build-raft/explain/explain-violation.ts';
import { TESTS } from '#analysis/build-raft/suite/tests.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { loadProgram } from '#runtime/build-raft/load-program.ts';

const EXAMPLE = readFileSync('testdata/build-raft/correct/example.ts', 'utf8');
const SHARED = readFileSync('testdata/build-raft/impure/shared-memory.js', 'utf8');

function edited(source: string, ...edits: (readonly [string, string])[]): string {
  return edits.reduce((text, [before, after]) => {
    expect(text).toContain(before);
    return text.replaceAll(before, after);
  }, source);
}

/** Runs some tests once each. */
async function check(source: string, ...ids: string[]) {
  const loaded = await loadProgram(source);
  if (loaded.type === 'error') throw new Error(loaded.error.detail);
  const tests = TESTS.filter(({ id }) => ids.includes(id));
  expect(tests).toHaveLength(ids.length);
  const steps = checkSolution(loaded.program, { step: 5, baseSeed: 1, seeds: 1 }, tests);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return { failure: step.value.failure, variables: loaded.changedVariables() };
}

const ON_START = '  raft.volatile.extra = {';
const TIMEOUT = 'ELECTION_MS * ctx.random()';

it('fails members that share a log, and names the variable', async () => {
  const { failure, variables } = await check(SHARED, 'first-election');
  expect(failure).toMatchObject({ violation: { rule: 'pure-handlers' }, isUnrepeatable: true });
  expect(failure?.run.events.at(-1)?.id).toBe(failure?.violation.facts[0]?.event);
  expect(failure?.eventsBeforeShrinking).toBe(failure?.run.events.length);
  expect(variables).toEqual(['world']);
});

it.each(
  sampleEvery(3, [
    [
      'a log that is shared through a built-in object',
      'first-election',
      edited(
        SHARED,
        ['world', 'Math.world'],
        ['let Math.world;', 'Math.world = { term: 0, beats: 0, log: [], stored: {} };'],
      ),
    ],
    [
      'votes in a closure',
      'split-vote',
      edited(
        `const votesOf = ((all) => (id) => (all[id] ??= []))({});\n${EXAMPLE}`,
        ['volatile.extra.voters = []', 'votesOf(ctx.id).length = 0'],
        ['onRequestVoteReply(raft, from,', 'onRequestVoteReply(ctx, from,'],
        ['onRequestVoteReply({ volatile }', 'onRequestVoteReply(ctx'],
        ['volatile.extra.voters', 'votesOf(ctx.id)'],
      ),
    ],
    [
      'a session table in a global variable',
      'duplicate-requests',
      edited(
        `const tables = {};\n${EXAMPLE}`,
        [ON_START, `  tables[ctx.id] = {};\n${ON_START}`],
        ['const { sessions } = volatile.extra', 'const sessions = (tables[ctx.id] ??= {})'],
      ),
    ],
    [
      'a stale leader that reads the newest value from shared memory',
      'stale-leader',
      edited(
        `let newest = { index: 0 };\n${EXAMPLE}`,
        [ON_START, `  if (raft.persistent.currentTerm === 0) newest = { index: 0 };\n${ON_START}`],
        [
          "  if (volatile.role === 'leader' && seq",
          "  if (index > newest.index) newest = { index, value };\n  if (volatile.role === 'leader' && seq",
        ],
        ['hasMajority(ctx, (peer) => answered[peer] >= reads[0].round)', 'true'],
        [
          'value: ctx.read(request.operation.key)',
          'value: newest.index > volatile.lastApplied ? newest.value : ctx.read(request.operation.key)',
        ],
      ),
    ],
  ]),
)('fails %s', async (_, test, source) => {
  expect((await check(source, test)).failure?.violation.rule).toBe('pure-handlers');
});

it('shows both answers of a solution with its own random numbers', async () => {
  const source = edited(`let draws = 0;\n${EXAMPLE}`, [TIMEOUT, '((++draws * 97) % 300)']);
  const { failure } = await check(source, 'first-election');
  expect(failure && explainViolation(failure.violation, ENGLISH_EXPLANATIONS).text).toMatch(
    /^A call on s1 .* the effect \{"type":"setTimer","name":"election","ms":397\}\. The second time, it had \{.*"ms":\d+\}\.$/,
  );
});

it('passes a cache, a debug counter, and a varying order of peers and keys', async () => {
  const source = edited(
    `const halves = new Map();\nlet calls = 0;\n${EXAMPLE}`,
    ['(ctx.peers.length + 1) / 2', 'halves.get(ctx.peers.length)'],
    [
      '  return 1 + ctx',
      '  if (!halves.has(ctx.peers.length)) halves.set(ctx.peers.length, (ctx.peers.length + 1) / 2);\n  return 1 + ctx',
    ],
    ['  settle(raft, ctx);', '  ctx.debug(`call ${++calls}`);\n  settle(raft, ctx);'],
    ['of ctx.peers)', 'of calls % 2 ? ctx.peers : [...ctx.peers].reverse())'],
  );
  expect(await check(source, 'first-writes', 'stale-leader')).toEqual({
    failure: undefined,
    variables: expect.arrayContaining(['halves', 'calls']) as unknown,
  });
});
