/** Brings about the situation in which log repair is measured. */

import type { Member } from '#analysis/build-raft/simulator/member.ts';
import { Clients } from '#analysis/build-raft/suite/clients.ts';
import { Dice } from '#analysis/build-raft/suite/dice.ts';
import { Director } from '#analysis/build-raft/suite/director/director.ts';
import { DELAY_MS, type Bench } from '#analysis/build-raft/suite/efficiency/bench.ts';
import { entryTermOf, isLeader, lastIndexOf } from '#analysis/build-raft/suite/public-state.ts';
import { TIME_LIMIT_MS } from '#protocol/build-raft/efficiency.ts';

const CONFLICTS = 200;
const TERMS = 4;
/** The follower's log is also too short, which needs a different hint than a conflict does. */
const LEADER_ENTRIES = 300;
const PUTS_AT_ONCE = 30;
/** Enough for a leader that collects requests until its next heartbeat. */
const APPEND_MS = 1000;

/** The leader has just been elected, since only a new one starts its search at the log's end. */
export interface DivergedLogs {
  readonly leader: Member;
  readonly follower: Member;
}

/** Counts the member's entries that the other member does not have. */
const entriesOnlyIn = ({ state }: Member, other: Member): number =>
  state.persistent.log.filter(({ term }, index) => entryTermOf(other, index) !== term).length;

const needsRepair = ({ leader, follower }: DivergedLogs, conflicts: number): boolean =>
  isLeader(leader) &&
  entriesOnlyIn(leader, follower) >= LEADER_ENTRIES &&
  entriesOnlyIn(follower, leader) >= conflicts;

/** Makes a member the leader for one term, in which its new entries reach no other member. */
function leadAlone(director: Director, leader: Member, voter: Member, count: number): void {
  if (director.hasMissedGoal) return;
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

/** Spreads the conflicts over several terms, none of which commits an entry. */
function byDirector({ simulation, cluster, random }: Bench): DivergedLogs | undefined {
  const { network } = simulation;
  // The director relies on writes that complete at once, and fixed delays rule those out.
  network.fixedDelayMs = undefined;
  const director = new Director(simulation, new Dice(random));
  const [follower, leader, voter] = [director.member(0), director.member(1), director.member(2)];
  for (let term = 0; term < TERMS; term++) leadAlone(director, follower, voter, CONFLICTS / TERMS);
  leadAlone(director, leader, voter, LEADER_ENTRIES);
  if (!director.hasMissedGoal) director.elect(leader, [voter]);

  network.fixedDelayMs = DELAY_MS;
  network.heal();
  for (const packet of network.held.splice(0)) network.send(simulation.now, packet);
  for (const id of cluster.ids) simulation.setClockRate(id, 1);
  return needsRepair({ leader, follower }, CONFLICTS) ? { leader, follower } : undefined;
}

/** Offers a leader the conflicting writes, cuts it off at its first entry, and stops its clock. */
function strand({ simulation, cluster }: Bench, leader: Member): void {
  const { id, peers } = leader;
  const last = lastIndexOf(leader);
  const clients = new Clients(simulation, [id]);
  // Earlier clients may still be waiting, and could only repeat their requests.
  const used = cluster.events.filter(({ type }) => type === 'invoke').length;
  for (let i = 1; i <= CONFLICTS; i++)
    clients.submit(`c${used + i}`, { type: 'put', key: 'x', value: `lost ${i}` });
  simulation.run(APPEND_MS, () => lastIndexOf(leader) > last);
  for (const peer of peers) {
    simulation.network.setLink(id, peer, { mode: 'cut' });
    simulation.network.setLink(peer, id, { mode: 'cut' });
  }
  simulation.run(APPEND_MS, () => !isLeader(leader) || lastIndexOf(leader) >= last + CONFLICTS);
  simulation.setClockRate(id, 0);
}

/**
 * Needs little more than the liveness that the contract requires. It suits a leader that accepts
 * writes only after its first commit, limits its uncommitted entries, or saves them late. The
 * follower then has as many conflicts as the solution allows, all from one term.
 */
function byPartition(bench: Bench): DivergedLogs | undefined {
  const { simulation, cluster } = bench;
  const values = Array.from({ length: PUTS_AT_ONCE }, (_, index) => `${index + 1}`);
  bench.put(values, bench.stableLeader(0));
  const follower = bench.stableLeader();
  if (follower === undefined) return undefined;
  strand(bench, follower);
  const others = follower.peers.map((id) => cluster.member(id));
  for (let count = 0; count < LEADER_ENTRIES; count += PUTS_AT_ONCE)
    bench.put(values, others.find(isLeader), others);
  for (const type of ['crash', 'start'] as const)
    for (const { id } of others) simulation.perform({ type, member: id });
  // A message of the old leader must not begin the repair.
  simulation.network.keepOnly(() => false);
  simulation.network.heal();
  simulation.run(TIME_LIMIT_MS, () => others.some(isLeader));
  simulation.setClockRate(follower.id, 1);
  const leader = others.find(isLeader);
  return leader && needsRepair({ leader, follower }, 1) ? { leader, follower } : undefined;
}

/** Returns undefined if neither way leaves a follower with entries to replace. */
export function divergeLogs(bench: Bench): DivergedLogs | undefined {
  const directed = byDirector(bench);
  if (directed !== undefined) return directed;
  bench.onMissedGoal();
  return byPartition(bench);
}
