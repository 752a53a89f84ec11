/** Runs the host contract tests (sim/testing/host-contract.ts) against an asynchronous host. */

import { errorMessage } from '#base/error-message.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import {
  nodeHostContract,
  type ContractCase,
  type HostResponse,
  type HostCall,
} from '#sim/testing/host-contract.ts';
import type { MemberHost } from '#sim/state/member-host.ts';
import { LOAD_PROGRAMS } from '#sim/traffic/programs.ts';
import type { TimedCommand } from '#sim/commands/spec.ts';

export interface ContractReport {
  readonly name: string;
  /** Why the case failed. */
  readonly error: string | undefined;
}

/** A client that writes through all members on several concurrent lanes. */
const LOAD: readonly TimedCommand[] = [
  {
    at: 500_000,
    command: {
      type: 'start',
      process: 'w',
      client: 'w',
      argv: [
        'writer',
        '--endpoints',
        '127.0.0.1:2379,127.0.0.1:2479,127.0.0.1:2579',
        '--lanes',
        '4',
        '--pause-ms',
        '20',
      ],
      env: {},
      stdin: undefined,
      columns: 0,
    },
  },
];

/** Runs every case, continuing after failures. */
export async function playContract(
  newHost: () => Promise<MemberHost>,
): Promise<readonly ContractReport[]> {
  const reports: ContractReport[] = [];
  for (const one of nodeHostContract({
    reference: createEtcdHost,
    programs: LOAD_PROGRAMS,
    load: LOAD,
  })) {
    try {
      await playCase(one, newHost);
      reports.push({ name: one.name, error: undefined });
    } catch (error) {
      reports.push({
        name: one.name,
        error: errorMessage(error),
      });
    }
  }
  return reports;
}

async function playCase(one: ContractCase, newHost: () => Promise<MemberHost>): Promise<void> {
  let host = await newHost();
  const answer = async (call: HostCall): Promise<HostResponse> => {
    switch (call.type) {
      case 'fresh':
        await host.dispose();
        host = await newHost();
        return { type: 'done' };
      case 'perform':
        return {
          type: 'results',
          results: await Promise.all(call.work.map((work) => host.perform(work))),
        };
      case 'inspect':
        return { type: 'inspected', answer: await host.inspect(call.actor, call.question) };
      case 'checkpoint':
        return { type: 'checkpointed', checkpoint: await host.checkpoint(call.actor) };
      case 'restore':
        await host.restore(call.checkpoint, call.how);
        return { type: 'done' };
    }
  };
  const steps = one.play();
  try {
    for (let next = steps.next(); next.done !== true;) next = steps.next(await answer(next.value));
  } finally {
    await host.dispose();
  }
}
