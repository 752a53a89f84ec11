import { describe, expect, it } from 'vitest';
import { put, ScriptedCluster } from '#analysis/build-raft/testing/scripted-cluster.ts';
import { compacted } from '#protocol/build-raft/compacted.ts';
import type { Effect, Snapshot } from '#protocol/build-raft/handler.ts';
import type { Step } from '#protocol/build-raft/run.ts';

/** The third entry repeats the first, and the fourth is not committed. */
const LOG = [put(1, 'a'), put(1, 'b'), put(1, 'a'), put(1, 'c')];
const SNAPSHOT: Snapshot = { index: 2, term: 1, store: { x: 'b' }, extra: {} };
const restore = (snapshot: Snapshot): Effect => ({ type: 'restore', snapshot });

function committed(step: Step = 6): ScriptedCluster {
  const run = new ScriptedCluster(step);
  run.elect('s1', 1, ['s2', 's3']);
  run.commit(LOG.slice(0, 3), 's1', 's2');
  run.call('s1', { log: LOG });
  return run;
}

function compact(fields: Partial<Snapshot>, step?: Step): ScriptedCluster {
  const run = committed(step);
  const snapshot = { ...SNAPSHOT, ...fields };
  run.call('s1', { apply: [1, 2], lastApplied: 3, snapshot, log: LOG.slice(snapshot.index) });
  return run;
}

function installed(): ScriptedCluster {
  const run = committed();
  const effects = [restore(SNAPSHOT)];
  run.call('s3', { snapshot: SNAPSHOT, log: [], commitIndex: 2, lastApplied: 2, effects });
  return run;
}

describe('a stored snapshot', () => {
  it.each([
    ['covers entries applied in the same call', {}],
    ['leaves out a duplicate', { index: 3 }],
    ['lists a key with an empty value', { store: { x: 'b', y: '' } }],
  ])('is accepted if it %s', (_, fields) => {
    expect(compact(fields).isRunning).toBe(true);
  });

  it.each([
    [{ term: 2 }, 'but entry 2 is from term 1'],
    [{ index: 4, store: { x: 'c' } }, 'index 4, which no member has committed'],
    [{ index: 1e9 }, 'which no member has committed'],
    [{ store: { x: 'a' } }, 'as it was after entry 1, not after entry 2'],
    [{ store: {} }, 'has x="", but the entries up to that index give x="b"'],
    [{ store: { x: 'b', y: 'b' } }, 'has y="b"'],
  ])('is rejected with %j', (fields, text) => {
    const run = compact(fields);
    expect(run.rule).toBe('snapshot-integrity');
    expect(run.explanation.text).toContain(text);
  });

  it('cannot end a run of an earlier step without a verdict', () => {
    expect(compact({ term: 2 }, 2).rule).toBe('snapshot-integrity');
  });
});

describe('an installed snapshot', () => {
  it('gives the member the prefix that it names, which the solution does not see', () => {
    const { state, store } = installed().cluster.member('s3');
    expect(store).toEqual({ x: 'b' });
    expect(state.persistent.log.slice(1)).toEqual(LOG.slice(0, 2));
    for (const copy of [state, { ...state, persistent: { ...state.persistent } }])
      expect(compacted(copy).persistent.log).toEqual([{ term: 1, command: null }]);
  });

  it('may be restored again, but not once a later entry is applied', () => {
    const run = installed();
    run.call('s3', { effects: [restore(SNAPSHOT)] });
    run.call('s3', { log: LOG.slice(2), commitIndex: 3, lastApplied: 3 });
    run.call('s3', { effects: [restore(SNAPSHOT)] });
    expect(run.rule).toBe('apply-order');
  });

  it('counts its writes as applied', () => {
    const run = installed();
    run.call('s3', { log: LOG.slice(2), commitIndex: 3, lastApplied: 3, apply: [3] });
    expect(run.rule).toBe('exactly-once');
  });

  it('must be restored after a restart', () => {
    const run = installed();
    run.restart('s3', { commitIndex: 2, lastApplied: 2 });
    expect(run.rule).toBe('apply-order');
    expect(run.explanation.text).toContain('did not call ctx.restore');
  });
});
