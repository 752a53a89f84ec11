/** Runs a host contract case against a synchronous host. */

import type { HostResponse, HostCall } from '#sim/testing/host-contract.ts';
import { performWork, type SyncNodeHost } from '#sim/state/member-host.ts';

/** @throws AssertionError if the host violates the contract. */
export function runHostContractCase(
  play: () => Generator<HostCall, void, HostResponse>,
  makeHost: () => SyncNodeHost,
): void {
  let host = makeHost();
  const answer = (call: HostCall): HostResponse => {
    switch (call.type) {
      case 'fresh':
        host.dispose();
        host = makeHost();
        return { type: 'done' };
      case 'perform':
        return { type: 'results', results: call.work.map((work) => performWork(host, work)) };
      case 'inspect':
        return { type: 'inspected', answer: host.inspect(call.actor, call.question) };
      case 'checkpoint':
        return { type: 'checkpointed', checkpoint: host.checkpoint(call.actor) };
      case 'restore':
        host.restore(call.checkpoint, call.how);
        return { type: 'done' };
    }
  };
  const steps = play();
  for (let next = steps.next(); next.done !== true;) next = steps.next(answer(next.value));
}
