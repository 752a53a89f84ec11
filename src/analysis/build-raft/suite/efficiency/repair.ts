/** Measures the messages that a new leader needs to replace a follower's conflicting entries. */

import type { Benchmark } from '#analysis/build-raft/suite/efficiency/bench.ts';
import { callsIn, sentIn, type Sent } from '#analysis/build-raft/suite/efficiency/traffic.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Simulation } from '#analysis/build-raft/simulator/simulation.ts';
import { Dice } from '#analysis/build-raft/suite/dice.ts';
import { Director } from '#analysis/build-raft/suite/director/director.ts';
import { entryTermOf, isLeader, lastIndexOf } from '#analysis/build-raft/suite/public-state.ts';
import { elementAt } from '#base/assert.ts';
import { amount, REPAIR_MESSAGE_LIMIT } from '#protocol/build-raft/efficiency.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

const CONFLICTS = 200;
const TERMS = 4;
/** The follower's log is also too short, which needs a different hint than a conflict does. */
const LEADER_ENTRIES = 300;
/** Long enough for the slowest heartbeats that the contract allows to reach the message limit. */
const REPAIR_MS = 180_000;

/** Makes a member the leader for one term, in which its new entries reach no other member. */
function leadAlone(director: Director, leader: Member, voter: Member, count: number): void {
  director.elect(leader, [voter]);
  const goal = lastIndexOf(leader) + count;
  for (let i = 0; i < count; i++) director.clients.send(leader, director.clients.nextWrite('put'));
  // A leader may collect requests until its next timer, and save them in the background.
  director.wake(leader);
  director.flush([leader]);
  director.links.setAside();
  director.restart([leader]);
  director.expect(lastIndexOf(leader) >= goal);
}

/** Ends the director's control: starts all clocks, and sends the messages that it has held. */
function letRun(simulation: Simulation): void {
  const { network, cluster, now } = simulation;
  network.heal();
  for (const packet of network.held.splice(0)) network.send(now, packet);
  for (const id of cluster.ids) simulation.setClockRate(id, 1);
}

function changesLog({ before, after }: HandlerRan): boolean {
  const [old, log] = [before.persistent.log, after.persistent.log];
  return old.length !== log.length || old.at(-1)?.term !== log.at(-1)?.term;
}

/** Tells the search for the last matching entry apart from the transfer of the entries after it. */
function longerPhase(
  sent: readonly Sent[],
  changes: readonly HandlerRan[],
  names: { member: string; follower: string },
): Fact {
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
    return fact('slow-backup', elementAt(search, 2).call, {
      ...names,
      count: amount(search.length),
    });
  }
  const count = amount(sent.length - search.length);
  const batches = changes.length - changes.indexOf(firstCopy);
  return fact('slow-transfer', firstCopy, { ...names, count, batches });
}

export const repairMessages: Benchmark = (bench) => {
  const { simulation, cluster } = bench;
  const director = new Director(simulation, new Dice(bench.random));
  const [follower, leader, voter] = [director.member(0), director.member(1), director.member(2)];
  for (let term = 0; term < TERMS; term++) leadAlone(director, follower, voter, CONFLICTS / TERMS);
  leadAlone(director, leader, voter, LEADER_ENTRIES);
  // Only a new leader starts its search at the end of its log.
  director.elect(leader, [voter]);
  if (director.hasMissedGoal) bench.onMissedGoal();
  if (!isLeader(leader)) {
    // A missed goal is no failure, unless the members cannot elect a leader on their own either.
    letRun(simulation);
    bench.stableLeader();
    return undefined;
  }

  const index = lastIndexOf(leader);
  const isRepaired = (): boolean => entryTermOf(follower, index) === entryTermOf(leader, index);
  const sent: Sent[] = [];
  let seen = cluster.events.length - 1;
  const events = bench.record(() => {
    simulation.perform({ type: 'crash', member: voter.id });
    letRun(simulation);
    simulation.run(REPAIR_MS, () => {
      sent.push(...sentIn(cluster.events.slice(seen)).filter(({ to }) => to !== voter.id));
      seen = cluster.events.length;
      return isRepaired() || sent.length >= REPAIR_MESSAGE_LIMIT;
    });
  });
  const names = { member: leader.id, follower: follower.id };
  if (!isRepaired() && sent.length < REPAIR_MESSAGE_LIMIT)
    bench.fail([fact('repair-stalled', bench.lastEvent, { ...names, seconds: REPAIR_MS / 1000 })]);
  const changes = callsIn(events).filter((call) => call.member === follower.id && changesLog(call));
  return {
    value: sent.length,
    explain: (result) => [
      fact(isRepaired() ? 'costly-repair' : 'endless-repair', bench.lastEvent, {
        ...names,
        ...result,
      }),
      longerPhase(sent, changes, names),
    ],
  };
};
