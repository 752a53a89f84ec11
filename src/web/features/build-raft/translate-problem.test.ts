import { describe, expect, it } from 'vitest';
import { sampleEvery } from '#base/testing/sampling.ts';
import { messages } from '#i18n/zh-CN/workbench.ts';
import type { HandlerCall } from '#protocol/build-raft/handler.ts';
import { LIMIT_DETAILS } from '#protocol/build-raft/limits.ts';
import { loadProgram } from '#runtime/build-raft/load-program.ts';
import { translateProblem } from '#web/features/build-raft/translate-problem.ts';

const translate = (detail: string): string =>
  translateProblem(detail, messages.problems, { period: '。', sentenceGap: '' });

const START: HandlerCall = {
  id: 's1',
  peers: ['s2', 's3'],
  seed: 1,
  store: {},
  event: { type: 'start' },
  state: {
    persistent: { currentTerm: 0, votedFor: null, log: [{ term: 0, command: null }], extra: {} },
    volatile: {
      role: 'follower',
      leaderId: null,
      commitIndex: 0,
      lastApplied: 0,
      nextIndex: {},
      matchIndex: {},
      extra: {},
    },
  },
};

async function detailOf(source: string): Promise<string> {
  const loaded = await loadProgram(
    `export const onTimer = () => {}, onMessage = onTimer;\n${source}`,
  );
  if (loaded.type === 'error') return loaded.error.detail;
  const result = loaded.program.call(START, false);
  return result.type === 'error' ? result.problem.detail : 'no error';
}

function expectChinese(detail: string): void {
  const text = translate(detail);
  expect(text).toMatch(/\p{Script=Han}/u);
  expect(text.replaceAll(/export (?:function|const)|import type/g, '')).not.toMatch(/[a-z] [a-z]/i);
}

const STATEMENTS = [
  'const = 1',
  'if (ctx) {',
  'f(1，2)',
  '"open',
  'let a; let a',
  'const a',
  'break',
  '1 = 2',
  'enum A { b }',
  'missing()',
  'a; let a',
  'const a = 1; a++',
  'Date.now()',
  'setTimeout()',
  'clearTimeout()',
  'fetch()',
  'structuredClone()',
  'require()',
  'module.exports',
  'Math.random()',
  'ctx.sned()',
  'state.log.length',
  'state.persistent.log[5].term',
  'state.volatile.extra.votes.s1 = true',
  'const { a } = null',
  'for (const a of 1);',
  '[].length = -1',
  'Promise.resolve().then(() => {})',
  'state.currentTerm++',
  'state.role = 1',
  'state.volatile.votes = []',
  'state.volatile.role = "Leader"',
  'state.volatile.extra.votes = new Set()',
  'state.volatile.extra.self = state',
  'state.persistent.votedFor = undefined',
  'state.persistent.log = []',
  'state.persistent.log[3] = 1',
  'state.persistent.log.push({ term: 1 })',
  'state.persistent.log.push({ index: 1 })',
  'ctx.send(ctx.id, {})',
  'ctx.send("s2", {})',
  'ctx.setTimer("a", 0)',
  'ctx.setTimer("a", NaN)',
  'ctx.cancelTimer(1)',
  'ctx.apply(7)',
  'ctx.read(1)',
  'ctx.restore()',
  'ctx.restore({ index: 0 })',
  'ctx.restore({ data: 0 })',
  'ctx.persistLater(1)',
  'state.persistent.snapshot = { index: 2, term: 1, store: {}, extra: {} }; ctx.apply(1)',
  'ctx.reply({}, {})',
  'ctx.reply({ clientId: "c1", seq: 1 }, { ok: true })',
];

const SOURCES = [
  '',
  'import fs from "fs";',
  'export const onStart = 1;',
  'export async function onStart() {}',
  ...STATEMENTS.map((statement) => `export function onStart(state, ctx) {\n  ${statement}\n}`),
];

describe('an error in Chinese', () => {
  it.each(sampleEvery(12, SOURCES))('has no English for %j', async (source) => {
    expectChinese(await detailOf(source));
  });

  it.each(Object.values(LIMIT_DETAILS))('has no English for the limit "%s"', (detail) => {
    expectChinese(detail);
  });

  it('keeps the student’s own errors and values', () => {
    for (const own of ['Error: x is not defined', 'TypeError: Oh. No.', 'constructor'])
      expect(translate(own)).toBe(own);
    expect(translate('A message must be an object, but it is "a. {value}".')).toBe(
      '消息：必须是对象，实际却是 "a. {value}"。',
    );
  });
});
