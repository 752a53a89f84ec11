import { expect, it } from 'vitest';
import { checkSource } from '#runtime/build-raft/check-source.ts';
import type { Heartbeat } from '#runtime/build-raft/deadline/watched-program.ts';

it('reports that the solution’s code may run before it reads the variables of a failure', async () => {
  const source = `export function onStart() { throw new Error('broken'); }
    export function onTimer() {}
    export function onMessage() {}`;
  const heartbeats: Heartbeat[] = [];
  await checkSource(
    { source, options: { step: 1, baseSeed: 1 }, hang: {} },
    () => undefined,
    (heartbeat) => heartbeats.push(heartbeat),
  );
  const [returned, last] = heartbeats.slice(-2);
  expect(returned?.hasReturned).toBe(true);
  expect(last).toEqual({ call: returned?.call, isExact: true });
});
