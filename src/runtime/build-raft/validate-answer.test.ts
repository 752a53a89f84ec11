import { describe, expect, it } from 'vitest';
import { newMember } from '#analysis/build-raft/simulator/member.ts';
import type { HandlerCall, LogEntry } from '#protocol/build-raft/handler.ts';
import { validateAnswer } from '#runtime/build-raft/validate-answer.ts';

const { state: initial, peers } = newMember('s1', ['s1', 's2', 's3']);
const put = (value: string): LogEntry => ({
  term: 1,
  command: { clientId: 'c1', seq: 1, operation: { type: 'put', key: 'x', value } },
});
const LOG = [...initial.persistent.log, put('a'), put('b')];
const CALL: HandlerCall = {
  id: 's1',
  peers,
  seed: 0,
  state: { ...initial, persistent: { ...initial.persistent, log: LOG } },
  store: {},
  event: { type: 'start' },
};

function answer({ persistent = {}, volatile = {}, effects = [] as unknown[] }): unknown {
  const state = {
    persistent: { ...CALL.state.persistent, ...persistent },
    volatile: { ...CALL.state.volatile, ...volatile },
  };
  return JSON.parse(JSON.stringify({ state, effects, unknownField: 1 }));
}

function accepted(value: unknown) {
  const result = validateAnswer(CALL, value);
  if (result.type === 'error') throw new Error(result.problem.detail);
  return result;
}

describe('validateAnswer', () => {
  it('accepts every effect, and ignores fields that it does not use', () => {
    const effects = [
      { type: 'send', to: 's2', message: { type: 'Own', a: [1] } },
      { type: 'setTimer', name: 't', ms: 1 },
      { type: 'cancelTimer', name: 't' },
      { type: 'apply', index: 2 },
      { type: 'reply', clientId: 'c1', seq: 1, reply: { ok: false, leaderId: null } },
      { type: 'debug', text: '' },
    ];
    const padded = effects.map((effect) => ({ ms: 0, line: 7, ...effect }));
    expect(accepted(answer({ effects: padded }))).toEqual({
      type: 'ok',
      state: CALL.state,
      effects,
    });
  });

  it('shares only the unchanged entries with the previous state', () => {
    expect(accepted(answer({})).state.persistent.log).toBe(LOG);
    const changed = [...LOG.slice(0, 2), put('c')];
    const { log } = accepted(answer({ persistent: { log: changed } })).state.persistent;
    expect(log).toEqual(changed);
    expect(log[1]).toBe(LOG[1]);
  });

  it('accepts null for an empty map, and passes it back to the program', () => {
    const { volatile } = accepted(answer({ volatile: { matchIndex: null } })).state;
    expect(volatile.matchIndex).toEqual({});
    expect(JSON.stringify(volatile)).toContain('"matchIndex":null');
  });

  const withEntry = (entry: unknown) => answer({ persistent: { log: [...LOG, entry] } });
  const withEffect = (effect: unknown) => answer({ effects: [effect] });
  it.each([
    ['The answer must be', 'invalid-answer', []],
    ['The "effects" of', 'invalid-answer', { state: CALL.state }],
    ['The "type" of an effect', 'invalid-answer', withEffect({ type: 'flush' })],
    ['currentTerm must be', 'invalid-state', answer({ persistent: { currentTerm: '1' } })],
    ['votedFor must be', 'invalid-state', answer({ persistent: { votedFor: undefined } })],
    ['log[0] must be', 'invalid-state', answer({ persistent: { log: [put('a')] } })],
    ['role must be', 'invalid-state', answer({ volatile: { role: 'Leader' } })],
    ['commitIndex must be', 'invalid-state', answer({ volatile: { commitIndex: 0.5 } })],
    ['log[3].index is not allowed', 'invalid-state', withEntry({ ...put('c'), index: 3 })],
    ['log[3].command must be', 'invalid-state', withEntry({ term: 1 })],
    ['a whole client request', 'invalid-state', withEntry({ term: 1, command: { type: 'get' } })],
    ['last index is 2', 'invalid-argument', withEffect({ type: 'apply', index: 3 })],
    ['The recipient', 'invalid-argument', withEffect({ type: 'send', to: 's9', message: {} })],
  ])('rejects an answer with "%s"', (detail, kind, value) => {
    expect(validateAnswer(CALL, value)).toMatchObject({
      problem: { kind, detail: expect.stringContaining(detail) },
    });
  });
});
