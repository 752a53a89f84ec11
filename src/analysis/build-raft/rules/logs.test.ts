import { describe, expect, it } from 'vitest';
import { noOp, put, ScriptedCluster, send } from '#analysis/build-raft/testing/scripted-cluster.ts';

const [A, B, C] = [put(1, 'a'), put(1, 'b'), put(2, 'c')];

describe('leader-append-only', () => {
  function leaderWithEntry(): ScriptedCluster {
    const run = new ScriptedCluster(2);
    run.elect('s1', 1, ['s2']);
    run.call('s1', { log: [A] });
    return run;
  }

  it('allows appending, and truncating in the call that steps down', () => {
    const run = leaderWithEntry();
    run.call('s1', { log: [A, B] });
    run.call('s1', { term: 2, role: 'follower', log: [C] });
    expect(run.isRunning).toBe(true);
  });

  it('compares entries by value, whatever the order of their keys', () => {
    const run = leaderWithEntry();
    const operation = { value: 'a', key: 'x', type: 'put' } as const;
    run.call('s1', { log: [{ command: { operation, seq: 1, clientId: 'ca' }, term: 1 }] });
    expect(run.isRunning).toBe(true);
  });

  it.each([
    ['removes it', []],
    ['changes its term', [put(2, 'a')]],
    ['changes its value', [put(1, 'b', 1, 'ca')]],
    ['changes its sequence number', [put(1, 'a', 2)]],
    ['turns it into a no-op', [noOp(1)]],
  ])('fails a leader that has an entry and %s', (_, log) => {
    const run = leaderWithEntry();
    run.call('s1', { log });
    expect(run.rule).toBe('leader-append-only');
  });
});

describe('log-matching', () => {
  it('allows logs that diverge with different terms', () => {
    const run = new ScriptedCluster(2);
    run.call('s1', { log: [A, B] });
    run.call('s2', { log: [A, C] });
    run.call('s1', { log: [A, C, noOp(2)] });
    expect(run.isRunning).toBe(true);
  });

  it('fails different commands with one index and term, even on a crashed member', () => {
    const run = new ScriptedCluster(4);
    run.call('s1', { log: [A] });
    run.crash('s1');
    run.call('s2', { log: [B] });
    expect(run.rule).toBe('log-matching');
  });

  it('tells apart two requests with the same operation', () => {
    const run = new ScriptedCluster(2);
    run.call('s1', { log: [put(1, 'a', 1, 'c1')] });
    run.call('s2', { log: [put(1, 'a', 2, 'c1')] });
    expect(run.explanation.text).toContain(
      's2 has (t1 put x="a", c1 #2) and s1 has (t1 put x="a", c1 #1)',
    );
  });

  it('fails an entry that is stored after a conflicting one', () => {
    const run = new ScriptedCluster(2);
    run.call('s2', { log: [A] });
    run.elect('s1', 2, ['s3']);
    const sent = run.call('s1', { log: [noOp(2), C], effects: [send('s2')] });
    run.deliver('s2', sent, { term: 2, log: [A, C] });
    expect(run.cluster.violation).toMatchObject({ rule: 'log-matching', indexes: [1, 2] });
    expect(run.explanation.text).toContain('s2 stored entry 2 from s1, but kept its own entry 1');
  });

  it('names the entry that a follower with an empty log stored with the wrong term', () => {
    const run = new ScriptedCluster(2);
    run.elect('s1', 1, ['s3']);
    run.call('s1', { log: [A] });
    run.elect('s1', 2, ['s3']);
    const sent = run.call('s1', { log: [A, C], effects: [send('s2')] });
    run.deliver('s2', sent, { term: 2, log: [put(2, 'a'), C] });
    expect(run.explanation.text).not.toContain('kept its own');
    expect(run.explanation.text).toContain('s2 stored (t2 put x="a") at index 1');
  });

  it('does not say that a follower created an entry that it stored on a later tick', () => {
    const run = new ScriptedCluster(2);
    run.elect('s2', 1, ['s3']);
    run.call('s2', { log: [A] });
    run.elect('s1', 2, ['s3']);
    const sent = run.call('s1', { log: [noOp(2), C], effects: [send('s2')] });
    run.deliver('s2', sent, { term: 2, role: 'follower' });
    run.call('s2', { log: [A, C] });
    expect(run.explanation.text).not.toContain('created');
  });

  it('fails a change before an entry that two logs share', () => {
    const run = new ScriptedCluster(2);
    for (const id of ['s1', 's2']) run.call(id, { log: [A, B] });
    run.call('s2', { log: [C, B] });
    expect(run.rule).toBe('log-matching');
  });
});
