/** Measures the messages that a new leader needs to replace a follower's conflicting entries. */

import type { Benchmark } from '#analysis/build-raft/suite/efficiency/bench.ts';
import { callsIn, sentIn, type Sent } from '#analysis/build-raft/suite/efficiency/traffic.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import { divergeLogs } from '#analysis/build-raft/suite/efficiency/diverged-logs.ts';
import { searchMistakes } from '#analysis/build-raft/suite/efficiency/rejections.ts';
import { winsElection } from '#analysis/build-raft/suite/progress/stalled-election.ts';
import { entryTermOf, lastIndexOf } from '#analysis/build-raft/suite/public-state.ts';
import { assertDefined, elementAt } from '#base/assert.ts';
import { amount, REPAIR_MESSAGE_LIMIT } from '#protocol/build-raft/efficiency.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

/** Long enough for the slowest heartbeats that the contract allows to reach the message limit. */
const REPAIR_MS = 180_000;

function changesLog({ before, after }: HandlerRan): boolean {
  const [old, log] = [before.persistent.log, after.persistent.log];
  return old.length !== log.length || old.at(-1)?.term !== log.at(-1)?.term;
}

/** Tells the search for the last matching entry apart from the transfer of the entries after it. */
function longerPhase(
  sent: readonly Sent[],
  calls: readonly HandlerRan[],
  names: { member: string; follower: string },
): Fact[] {
  const changes = calls.filter((call) => call.member === names.follower && changesLog(call));
  const firstCopy = changes.find(
    ({
      before,
      after: {
        persistent: { log },
      },
    }) => before.persistent.log[log.length - 1]?.term !== log.at(-1)?.term,
  );
  const search = sent.filter(({ call }) => call.id < (firstCopy?.id ?? Infinity));
  if (firstCopy === undefined || 2 * search.length >= sent.length) {
    // The third message is the leader's reaction to the first rejection.
    const { call } = elementAt(search, 2);
    return [
      fact('slow-backup', call, { ...names, count: amount(search.length) }),
      ...searchMistakes(search, calls, names),
    ];
  }
  const count = amount(sent.length - search.length);
  const batches = changes.length - changes.indexOf(firstCopy);
  return [fact('slow-transfer', firstCopy, { ...names, count, batches })];
}

export const repairMessages: Benchmark = (bench) => {
  const { simulation, cluster } = bench;
  const logs = divergeLogs(bench);
  if (logs === undefined) return undefined;
  const { leader, follower } = logs;
  const voter = assertDefined(
    leader.peers.find((id) => id !== follower.id),
    'third member',
  );

  const index = lastIndexOf(leader);
  const isRepaired = (): boolean => entryTermOf(follower, index) === entryTermOf(leader, index);
  const sent: Sent[] = [];
  // The count includes the messages of the call that won the election.
  let seen = cluster.events.findLastIndex(
    (event) => event.type === 'handler' && winsElection(event),
  );
  const events = bench.record(() => {
    simulation.perform({ type: 'crash', member: voter });
    simulation.run(REPAIR_MS, () => {
      sent.push(...sentIn(cluster.events.slice(seen)).filter(({ to }) => to !== voter));
      seen = cluster.events.length;
      return isRepaired() || sent.length >= REPAIR_MESSAGE_LIMIT;
    });
  });
  const names = { member: leader.id, follower: follower.id };
  if (!isRepaired() && sent.length < REPAIR_MESSAGE_LIMIT)
    bench.fail([fact('repair-stalled', bench.lastEvent, { ...names, seconds: REPAIR_MS / 1000 })]);
  return {
    value: sent.length,
    explain: (result) => [
      fact(isRepaired() ? 'costly-repair' : 'endless-repair', bench.lastEvent, {
        ...names,
        ...result,
      }),
      ...longerPhase(sent, callsIn(events), names),
    ],
  };
};
