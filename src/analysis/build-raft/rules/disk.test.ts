import { describe, expect, it } from 'vitest';
import { put, ScriptedCluster } from '#analysis/build-raft/testing/scripted-cluster.ts';
import type { Effect } from '#protocol/build-raft/handler.ts';

const PERSIST: Effect = { type: 'persist' };
const later = (tag: number): Effect => ({ type: 'persistLater', tag });
const manual = (): ScriptedCluster => new ScriptedCluster(4, 3, true);
const termOf = ({ cluster }: ScriptedCluster) => cluster.member('s1').state.persistent.currentTerm;

describe('the disk', () => {
  it.each([1, 2, 3])('can come back from a crash with write %i, and reports none', (kept) => {
    const run = manual();
    const writes = [PERSIST, later(1), later(2)].map((effect, at) =>
      run.call('s1', { term: at + 1, effects: [effect] }),
    );
    run.call('s1', { term: 4 });
    run.crash('s1', writes[kept - 1]);
    expect(termOf(run)).toBe(kept);
    expect(run.cluster.events.at(-1)).toMatchObject({ disk: { currentTerm: kept } });
    expect(run.cluster.disk('s1').writes).toEqual([]);
  });

  it('reports earlier writes in order after persist, without going back to them', () => {
    const run = manual();
    const cause = run.call('s1', { term: 1, effects: [later(7), later(3)] });
    run.call('s1', { term: 2, effects: [PERSIST] });
    for (const tag of [7, 3])
      expect(run.completeWrite('s1')).toMatchObject({
        cause,
        event: { tag },
        disk: { currentTerm: 2 },
      });
  });

  it('saves every call and still reports background writes without the opt-in', () => {
    const run = new ScriptedCluster(4);
    run.call('s1', { term: 1, effects: [later(7)] });
    run.call('s1', { term: 2 });
    expect(run.completeWrite('s1')).not.toHaveProperty('disk');
    run.restart('s1');
    expect(termOf(run)).toBe(2);
  });
});

describe('the rules with the manual disk', () => {
  const log = [put(1, 'a')];

  it('allow a different vote after an unsaved one is lost', () => {
    const run = manual();
    run.call('s1', { term: 2, votedFor: 's2', effects: [later(1)] });
    run.restart('s1');
    run.call('s1', { term: 2, votedFor: 's3' });
    expect(run.isRunning).toBe(true);
  });

  it('forbid winning a term twice', () => {
    const run = manual();
    run.elect('s1', 1, ['s2']);
    run.restart('s1');
    run.elect('s1', 1, ['s2']);
    expect(run.rule).toBe('election-safety');
    expect(run.explanation.text).toContain('its vote for itself was in memory but not on disk');
  });

  it.each([
    [['s2'], 'durability'],
    [['s2', 's3'], undefined],
  ])('do not count the unsaved copy of a leader whose followers %j have saved', (saved, rule) => {
    const run = manual();
    run.elect('s1', 1, ['s2']);
    run.call('s1', { log, effects: [later(1)] });
    for (const member of saved) run.call(member, { log, effects: [PERSIST] });
    run.call('s1', { commitIndex: 1 });
    expect(run.rule).toBe(rule);
  });

  it('notice an old write that removes a committed entry from a disk', () => {
    const run = manual();
    run.elect('s1', 1, ['s2']);
    for (const member of ['s1', 's2']) run.call(member, { log, effects: [PERSIST] });
    run.call('s2', { log: [], effects: [later(1)] });
    run.call('s2', { log, effects: [later(2)] });
    run.call('s1', { commitIndex: 1 });
    run.completeWrite('s2');
    expect(run.explanation.text).toContain('A write removed the committed entry 1');
  });

  it('limit the writes that completed writes start within a second', () => {
    const run = manual();
    const effects = Array.from({ length: 6000 }, (_, tag) => later(tag));
    run.call('s1', { effects });
    for (const now of [0, 1000, 1999]) {
      run.now = now;
      run.completeWrite('s1', { effects });
    }
    expect(run.rule).toBe('resource-limit');
  });
});
