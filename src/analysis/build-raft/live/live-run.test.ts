import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { HISTORY_MAX, LiveRun } from '#analysis/build-raft/live/live-run.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import type { LiveCommand, LiveUpdate } from '#protocol/build-raft/live.ts';
import type { Step } from '#protocol/build-raft/run.ts';

const CORRECT = readFileSync('testdata/build-raft/correct/example.ts', 'utf8');
const PLAY = { type: 'play', watchMs: 60_000 } as const;

function start(source: string, step: Step = 5): (...commands: LiveCommand[]) => LiveUpdate {
  const run = new LiveRun(nativeProgram(source), { step, size: 3, seed: 1 });
  return (...commands) => {
    for (const command of commands) run.perform(command);
    return run.takeUpdate();
  };
}

const leaderOf = ({ events }: LiveUpdate): string =>
  events
    .flatMap((each) =>
      each.type === 'handler' && each.after.volatile.role === 'leader' ? each : [],
    )
    .toSorted((a, b) => b.after.persistent.currentTerm - a.after.persistent.currentTerm)[0]
    ?.member ?? 'none';

const results = ({ events }: LiveUpdate): readonly string[] =>
  events.flatMap((event) => (event.type === 'response' && event.reply.ok ? event.reply.value : []));

it('keeps a write when the leader is killed', () => {
  const send = start(CORRECT);
  const first = send(
    PLAY,
    { type: 'request', operation: { type: 'put', key: 'x', value: '7' } },
    PLAY,
  );
  expect(results(first)).toEqual(['7']);
  const get = { type: 'request', operation: { type: 'get', key: 'x' } } as const;
  const second = send({ type: 'kill', member: leaderOf(first) }, get, PLAY, PLAY, PLAY);
  expect(results(second)).toEqual(['7']);
  expect(second.end).toBeUndefined();
});

it('sends a request to a running member first', () => {
  const send = start(CORRECT);
  const put = { type: 'request', operation: { type: 'put', key: 'x', value: '1' } } as const;
  const { inFlight } = send({ type: 'kill', member: 's1' }, put);
  expect(inFlight.map(({ to }) => to)).toEqual(['s2']);
});

it('delivers nothing across a partition until it heals', () => {
  const send = start(CORRECT);
  const side = [leaderOf(send(PLAY))];
  const crosses = ({ events }: LiveUpdate): boolean =>
    events.some(
      (each) =>
        each.type === 'handler' &&
        each.event.type === 'message' &&
        side.includes(each.member) !== side.includes(each.event.from),
    );
  const during = send({ type: 'partition', side }, PLAY);
  expect(crosses(during)).toBe(false);
  expect(side).not.toContain(leaderOf(during));
  expect(crosses(send({ type: 'heal' }, PLAY))).toBe(true);
});

it('steps by one event, and reports the messages that it left in flight', () => {
  const send = start(CORRECT);
  send();
  const { events, inFlight } = send({ type: 'step' });
  expect(events).toHaveLength(1);
  expect(inFlight.map(({ sentBy }) => sentBy)).toEqual([events[0]?.id, events[0]?.id]);
});

it('stops at an exception', () => {
  const send = start(
    `export const onStart = (s, ctx) => ctx.setTimer('t', 5);
    export const onTimer = () => { throw new Error('oops'); };`,
    1,
  );
  expect(send(PLAY).end).toMatchObject({ rule: 'invalid-behavior' });
  expect(send(PLAY, { type: 'kill', member: 's2' }).events).toEqual([]);
});

it.each([
  ['many events', 0, HISTORY_MAX.events],
  ['a large state', 1_000_000, 20],
])('stops when %s would use too much memory', (_, size, expected) => {
  const send = start(`export const onStart = (s, ctx) => {
      s.volatile.extra.text = 'x'.repeat(${size});
      ctx.setTimer('t', 1);
    };
    export const onTimer = onStart;`);
  let count = 0;
  for (let update = send(); update.events.length > 0; update = send({ type: 'step' }))
    count += update.events.length;
  expect(send().end).toBe('full');
  expect(count).toBeGreaterThanOrEqual(expected);
  expect(count).toBeLessThanOrEqual(expected + 3);
});

it('catches a restarted member up with a snapshot in step 6', () => {
  const send = start(readFileSync('testdata/build-raft/correct/lab-plain.ts', 'utf8'), 6);
  const member = leaderOf(send(PLAY));
  send({ type: 'kill', member }, PLAY);
  for (const value of '12345')
    send(
      { type: 'request', operation: { type: 'append', key: 'x', value } },
      { type: 'play', watchMs: 10_000 },
    );
  const { events, end } = send({ type: 'restart', member }, PLAY);
  const effects = events.flatMap((event) => (event.type === 'handler' ? event.effects : []));
  expect(effects.find(({ type }) => type === 'restore')).toMatchObject({
    snapshot: { index: 5, store: { x: '12345' } },
  });
  expect(end).toBeUndefined();
});

it('completes background writes, and restarts a member from its disk', () => {
  const send = start(readFileSync('testdata/build-raft/correct/lab-async.ts', 'utf8'));
  const play = { type: 'play', watchMs: 10_000 } as const;
  const first = send(
    play,
    { type: 'request', operation: { type: 'put', key: 'x', value: '7' } },
    play,
  );
  expect(results(first)).toEqual(['7']);
  const member = leaderOf(first);
  const [crash, restart] = send({ type: 'kill', member }, { type: 'restart', member }).events;
  expect(crash).toHaveProperty('disk.log.length', 3);
  expect(restart).toHaveProperty('before.persistent.log.length', 3);
});
