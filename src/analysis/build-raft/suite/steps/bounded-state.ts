/** The second half of `log-size`: a member's state must not grow with the number of writes. */

import { fact } from '#analysis/build-raft/rules/fact.ts';
import type { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { Clients } from '#analysis/build-raft/suite/clients.ts';
import { DEADLINE_MS } from '#analysis/build-raft/suite/progress/deadline.ts';
import { isLeader } from '#analysis/build-raft/suite/public-state.ts';
import { assertDefined } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { compacted } from '#protocol/build-raft/compacted.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';

const KEY_OF_CLIENT = { c1: 'a', c2: 'b', c3: 'c' };
const WRITES = 300;
const VALUE_LENGTH = 100;
const MAX_BYTES = 16 * 1024;
/** Time for the followers to catch up, and for a solution that cleans up from a timer. */
const SETTLE_MS = 5000;

const bytesOf = (value: unknown): number => utf8(JSON.stringify(value)).length;

/** Returns the innermost field that holds at least a third of `total` bytes. */
function largestField(
  value: unknown,
  field: string,
  total: number,
): { field: string; fieldBytes: number } {
  const isRecord = typeof value === 'object' && value !== null && !Array.isArray(value);
  const parts = isRecord ? Object.entries(value) : [];
  const [largest] = parts.toSorted(([, a], [, b]) => bytesOf(b) - bytesOf(a));
  return largest !== undefined && 3 * bytesOf(largest[1]) >= total
    ? largestField(largest[1], `${field}.${largest[0]}`, total)
    : { field, fieldBytes: bytesOf(value) };
}

function tooLarge({ events }: Cluster, { id: member, state }: Member): Violation {
  const call = assertDefined(
    events.findLast((event) => event.type === 'handler' && event.member === member),
    `call of ${member}`,
  );
  const bytes = bytesOf(compacted(state));
  const values = { member, writes: WRITES, bytes, limit: MAX_BYTES };
  const part = largestField(compacted(state), 'state', bytes);
  return {
    rule: 'log-size',
    facts: [fact('state-too-large', call, { ...values, ...part })],
    members: [member],
    indexes: [],
  };
}

export function boundedState(simulation: Simulation): readonly string[] | undefined {
  const { cluster } = simulation;
  const clients = new Clients(simulation);
  const writers = Object.entries(KEY_OF_CLIENT);
  simulation.run(DEADLINE_MS, () => cluster.members.some(isLeader));
  for (let count = 0; count < WRITES;) {
    for (const [client, key] of writers)
      clients.submit(client, { type: 'put', key, value: `${++count}`.padEnd(VALUE_LENGTH, '.') });
    // The liveness check explains a write that does not succeed.
    if (!clients.run(DEADLINE_MS, () => writers.every(([client]) => !clients.isBusy(client))))
      return cluster.ids;
  }
  const findLarge = (): Member | undefined =>
    cluster.members.find(({ state }) => bytesOf(compacted(state)) > MAX_BYTES);
  if (findLarge() !== undefined) simulation.run(SETTLE_MS);
  const large = findLarge();
  if (large !== undefined) cluster.report(tooLarge(cluster, large));
  return undefined;
}
