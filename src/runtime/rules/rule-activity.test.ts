import { expect, it } from 'vitest';
import type { RuleQuery } from '#protocol/explain/rule-activity.ts';
import type { AppliedRule, RaftRule } from '#protocol/raft-rules.ts';
import { createExplainContext } from '#runtime/explain/context.ts';
import { ruleActivity } from '#runtime/rules/rule-activity.ts';
import { LiveRunFixture } from '#runtime/testing/live-run-fixture.ts';

const SECOND = 1_000_000;

const rulesOf = (applied: readonly AppliedRule[], name: string): readonly RaftRule[] =>
  applied
    .filter(({ member }) => member === name)
    .map(({ rule }) => rule)
    .sort();

async function idleCluster() {
  const lab = new LiveRunFixture(7, { nodes: 3 });
  const leader = await lab.untilLeader();
  await lab.pass(3.05 * SECOND);
  const follower = leader === 'etcd-1' ? 'etcd-2' : 'etcd-1';
  const activity = (query: RuleQuery = {}, now = lab.run.playhead) => {
    const context = createExplainContext(lab.run, lab.run.window, () => undefined);
    return ruleActivity({ ...context, now, end: context.index.endAt(now) }, query);
  };
  const put = async (member: string): Promise<void> => {
    await lab.type(`etcdctl --endpoints=${lab.slot(member).config.clientUrls.join(',')} put x fig`);
    await lab.pass(SECOND / 2);
  };
  return { lab, leader, follower, activity, put };
}

it('follows a write through the rules, and keeps it lit through later heartbeats', async () => {
  const { leader, follower, activity, put } = await idleCluster();
  expect(rulesOf(activity().applied, leader)).toEqual(['heartbeat']);
  expect(rulesOf(activity().applied, follower)).toEqual(['reset-timer']);
  await put(follower);
  const { applied, recent } = activity();
  expect(rulesOf(recent, leader).join(' ')).toBe(
    'append-command apply commit-majority heartbeat persist record-match replicate',
  );
  expect(rulesOf(recent, follower).join(' ')).toBe(
    'append-new apply check-previous follow-commit forward persist reset-timer',
  );
  expect(applied.map(({ rule }) => rule)).toContain('apply');
  expect(activity({ among: ['heartbeat', 'commit-majority'] }).applied).toEqual([
    { rule: 'commit-majority', member: leader },
  ]);
});

it('lists only the members that applied a rule to the given entry', async () => {
  const { lab, leader, follower, activity, put } = await idleCluster();
  await put(leader);
  await lab.type(`play isolate ${follower}`);
  await put(leader);
  const index = lab.slot(leader).status?.commit ?? NaN;
  const appliers = (entry: number | 'newest') =>
    activity({ among: ['apply'], entry }).recent.map(({ member }) => member);
  expect(appliers(index - 1)).toContain(follower);
  for (const entry of [index, 'newest'] as const) {
    expect(appliers(entry)).toContain(leader);
    expect(appliers(entry)).not.toContain(follower);
  }
});

it('stops showing the heartbeats of a killed leader at once', async () => {
  const { lab, leader, activity } = await idleCluster();
  await lab.type(`play kill ${leader}`);
  await lab.pass(1000);
  expect(rulesOf(activity().applied, leader)).toEqual([]);
});

it('shows nothing from the future after a rewind', async () => {
  const { lab, leader, activity, put } = await idleCluster();
  const [then, before] = [lab.run.playhead, activity()];
  await put(leader);
  expect(activity()).not.toEqual(before);
  expect(activity({}, then)).toEqual(before);
});

it('shows how a deposed leader is repaired', async () => {
  const { lab, leader, activity, put } = await idleCluster();
  await lab.type(`play isolate ${leader}`);
  await lab.pass(1000);
  await put(leader);
  await lab.pass(8 * SECOND);
  await lab.type('play heal');
  await lab.pass(SECOND);
  expect(rulesOf(activity().recent, leader)).toEqual(
    expect.arrayContaining(['higher-term', 'truncate', 'append-new']),
  );
  expect(rulesOf(activity().recent, leader)).not.toContain('commit-majority');
});
