import { describe, it } from 'vitest';

import { sampleEvery } from '#base/testing/sampling.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { InProcessHost } from '#sim/hosts/in-process-host.ts';
import { nodeHostContract } from '#sim/testing/host-contract.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import { runHostContractCase } from '#sim/testing/play-contract.ts';
import { TOY_KIND } from '#sim/testing/toy-member.ts';
import { TOY_PROGRAMS } from '#sim/testing/toy-program.ts';

const start = (ms: number, process: string, argv: string[]): TimedCommand => ({
  at: ms * 1000,
  command: { type: 'start', process, client: 'c', argv, env: {}, stdin: undefined, columns: 0 },
});

describe('in-process host contract with toy members', () => {
  const load = [1, 2, 3].map((n) => start(n * 700, `p${n}`, ['ask', '127.0.0.1:2379']));
  const makeHost = () => new InProcessHost(TOY_KIND);
  it.each(nodeHostContract({ reference: makeHost, programs: TOY_PROGRAMS, load }))(
    '$name',
    ({ play }) => {
      runHostContractCase(play, makeHost);
    },
  );
});

describe('in-process host contract with etcd members', () => {
  const load = [
    start(900, 'w', [
      'writer',
      '--endpoints',
      '127.0.0.1:2379,127.0.0.1:2479,127.0.0.1:2579',
      '--lanes',
      '3',
      '--pause-ms',
      '20',
    ]),
  ];
  it.each(
    sampleEvery(4, nodeHostContract({ reference: createEtcdHost, programs: LOAD_PROGRAMS, load })),
  )('$name', ({ play }) => {
    runHostContractCase(play, createEtcdHost);
  });
});
