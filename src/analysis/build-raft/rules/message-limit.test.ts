import { expect, it } from 'vitest';
import { ScriptedCluster, send } from '#analysis/build-raft/testing/scripted-cluster.ts';

const burst = (count: number) => ({ effects: Array.from({ length: count }, () => send('s2')) });

it('allows 10,000 messages per member within a second, and fails one more', () => {
  const run = new ScriptedCluster(1);
  run.call('s3', burst(10_000));
  run.call('s1', burst(10_000));
  run.now = 900;
  run.call('s1', burst(1));
  expect(run.rule).toBe('resource-limit');
});

it('forgets messages after a second, even if the member’s clock is slow', () => {
  const run = new ScriptedCluster(1);
  for (; run.now < 5000; run.now += 1001) run.call('s1', burst(10_000));
  expect(run.isRunning).toBe(true);
});

it('follows a clock that runs fast', () => {
  const run = new ScriptedCluster(1);
  const timer = { type: 'setTimer', name: 'slow', ms: 1001 } as const;
  const script = { effects: [...burst(6000).effects, timer] };
  run.call('s1', script);
  for (; run.now < 3; run.now++) run.call('s1', script, 'slow');
  expect(run.isRunning).toBe(true);
});

it.each([
  [5, 10_001],
  [5000, 50_001],
])('fails the answers to messages delayed by %i ms at number %i', (delay, count) => {
  const run = new ScriptedCluster(1);
  const sentBy = run.call('s1', burst(1));
  run.now = delay;
  const script = { effects: [send('s1')] };
  for (let answers = 0; answers < count; answers++) run.deliver('s2', sentBy, script);
  expect(run.rule).toBe('resource-limit');
});

it.each([
  ['its own exchange', 's1', 0, 'answers-every-reply'],
  ['no exchange of other members', 's3', 0, 'during-timer'],
  ['no exchange that ended long ago', 's1', 2000, 'during-timer'],
])('explains a storm with %s', (_, member, now, kind) => {
  const run = new ScriptedCluster(1);
  let sentBy = run.call('s1', burst(1));
  for (let round = 0; round < 7; round++)
    sentBy = run.deliver('s1', run.deliver('s2', sentBy, { effects: [send('s1')] }), burst(1));
  run.now = now;
  run.call(member, burst(10_001));
  expect(run.cluster.violation?.facts.at(-1)?.kind).toBe(kind);
});
