/** A member with a large store is up for many steps before it has any state to report. */

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ViolationMonitor } from '#analysis/checker/live/violation-monitor.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { COST } from '#base/work.ts';
import { queryMember } from '#runtime/data/query-member.ts';
import { readPersistentStates } from '#runtime/data/read-persistent-states.ts';
import { whyCluster, whyMember } from '#runtime/explain/cluster.ts';
import { whyKey, whyLease } from '#runtime/explain/data.ts';
import { memberView } from '#runtime/frame/member-view.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { isStartingUp } from '#sim/state/sim-member.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';

const USUAL_COST = { ...COST };
// At these costs, a few keys are a large store.
beforeAll(() => void Object.assign(COST, { checksumByte: 300_000, applyEntry: 5_000_000 }));
afterAll(() => void Object.assign(COST, USUAL_COST));

function play(nodes: number, lines: string) {
  const printed: string[] = [];
  const seen = new ViolationMonitor();
  const { failure, sim } = playScenarioSync(
    {
      text: `play new --nodes ${nodes}\netcdctl put a 1\netcdctl put a 2\nplay run 1s\n${lines}\n`,
      programs: PROGRAMS,
      print: (text) => void printed.push(text),
      output: (_process, _stderr, data) => void printed.push(fromUtf8(data)),
      listener: seen.listener,
    },
    createEtcdHost(),
    {
      begun: (begun) => seen.begun(begun),
      over: ({ work }, played) =>
        seen.played(
          played,
          work.map(({ actor }) => actor),
        ),
    },
  );
  expect(failure, printed.join('')).toBeUndefined();
  expect(seen.names()).toEqual([]);
  return sim.core.slots;
}

describe('the safety checks', () => {
  it('attribute replayed entries to the cluster of the data directory', () => {
    play(
      1,
      `play kill default
      etcd --data-dir other --initial-cluster-token other &
      play until leader
      etcdctl put b 1
      play kill default
      etcd --data-dir default.etcd &
      play until leader`,
    );
  });

  it('ignore the old status of a member that is killed while it loads a restored store', () => {
    play(
      1,
      `etcdctl snapshot save s.db
      play kill default
      etcdutl snapshot restore s.db --data-dir restored
      etcd --data-dir restored &
      play run 1ms
      play kill default
      play restart default
      play until leader
      for i in 1 2 3 4 5 6; do etcdctl put b $i; done`,
    );
  });
});

describe('a condition', () => {
  it.each([
    'key "a" absent',
    'not key "a" exists on etcd-2',
    'key "a" = "1"',
    'key "a" changes',
    'revision changes',
  ])('is not met by a restart: %s', (condition) => {
    play(
      3,
      `play kill 2\n@5s play restart 2\nplay until '${condition}' --within 1s\nexpect was not met`,
    );
  });

  it('on all members waits for one that is starting', () => {
    const slots = play(3, `play kill 2\n@5s play restart 2\nplay until 'revision = 3 on all'`);
    expect(slots.filter(isStartingUp)).toHaveLength(0);
  });

  it('sees the log of a member that is starting', () => {
    const slots = play(
      3,
      `play kill 2\n@5s play restart 2\nplay until 'log "restarting local member"'`,
    );
    expect(slots[1]?.busy).toBe('replaying');
  });
});

it('a scenario continues after a restart once the member has its data, unless it is timed', () => {
  play(
    3,
    `play kill 2
    play restart 2
    play until 'key "a" = "2" on etcd-2' --within 1ms
    play kill 2
    @10s play restart 2
    play status
    expect etcd-2  loading`,
  );
});

it('a new member gets the membership from a peer that has started', () => {
  play(
    3,
    `play run 6s
    play freeze 1
    play until leader
    at etcd-2: etcdctl member add etcd-4 --learner --peer-urls http://127.0.0.1:2680
    play kill 1
    play run 1s
    @20s play restart 1
    play start etcd-4
    play until 'key "a" = "2" on etcd-4'`,
  );
});

it.each(['loading', 'replaying'])(
  'the page claims no state for a member that is %s',
  async (busy) => {
    const lab = new LiveRunFixture(1, { nodes: 1 });
    await lab.pass(2_000_000);
    await lab.type('play kill default');
    await lab.pass(1000);
    await lab.type('play restart default');
    const { run } = lab;
    const slot = lab.slot('default');
    await lab.until(() => slot.busy === busy || run.played > 5_000_000);

    expect(memberView(slot, [slot], run.actorNames, run.sim.options)).toMatchObject({
      isStarting: true,
      timer: undefined,
    });
    expect(await queryMember(run, 'default', { type: 'leases' })).toEqual({
      error: 'default is still starting',
    });
    expect(await readPersistentStates(run)).toMatchObject([{ memory: undefined }]);
    expect((await whyKey(lab.inquiry, 'a')).reasons).toEqual([]);
    expect((await whyLease(lab.inquiry, '1')).reasons).toEqual([]);
    expect(
      (await whyMember(lab.inquiry, 'default'))?.reasons.map(({ fact }) => fact),
    ).toContainEqual({ type: 'loading', member: 'default' });
    expect(JSON.stringify((await whyCluster(lab.inquiry)).reasons)).not.toContain('next-timeout');
  },
);
