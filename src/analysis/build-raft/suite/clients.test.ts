import { describe, expect, it } from 'vitest';
import { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { Clients } from '#analysis/build-raft/suite/clients.ts';
import { nativeProgram } from '#analysis/build-raft/testing/native-program.ts';
import type { Step } from '#protocol/build-raft/run.ts';

/** Lets one client keep trying for `ms`, and returns its attempts as the members received them. */
function attempts(step: Step, handler: string, ms: number) {
  const program = nativeProgram(`export function onClientRequest(_, ctx, request) { ${handler} }`);
  const cluster = new Cluster(program, { step, size: 3 });
  const simulation = new Simulation(cluster, 1);
  for (const member of cluster.ids) simulation.perform({ type: 'start', member });
  const clients = new Clients(simulation);
  clients.submit(
    'c1',
    step >= 5 ? { type: 'get', key: 'x' } : { type: 'put', key: 'x', value: '' },
  );
  clients.run(ms);
  expect(simulation.now).toBeCloseTo(ms);
  return cluster.events.flatMap((call) =>
    call.type === 'handler' && call.event.type === 'request'
      ? [{ member: call.member, seq: call.event.request.seq, second: Math.floor(call.at / 1000) }]
      : [],
  );
}

describe('a client', () => {
  it('sends a new request to the next member after each second of silence', () => {
    expect(attempts(4, '', 3500)).toEqual([
      { member: 's1', seq: 1, second: 0 },
      { member: 's2', seq: 2, second: 1 },
      { member: 's3', seq: 3, second: 2 },
      { member: 's1', seq: 4, second: 3 },
    ]);
  });

  it('repeats the same request in step 5', () => {
    expect(attempts(5, '', 2500).map(({ seq }) => seq)).toEqual([1, 1, 1]);
  });

  it('follows a hint, and stops after a success', () => {
    const handler = `ctx.reply(request, ctx.id === 's3' ? { ok: true, value: '' } : { ok: false, leaderId: 's3' })`;
    expect(attempts(5, handler, 3000).map(({ member }) => member)).toEqual(['s1', 's3']);
  });

  it('tries every member even if the hints go in a circle', () => {
    const handler = `ctx.reply(request, { ok: false, leaderId: ctx.id === 's1' ? 's2' : 's1' })`;
    const members = attempts(2, handler, 200).map(({ member }) => member);
    expect(members.slice(0, 4)).toEqual(['s1', 's2', 's3', 's1']);
  });
});
