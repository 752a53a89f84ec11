/** Crosses directed scenarios with conditions, to reach bugs that need two themes at once. */

import { INSTANT_DISK } from '#analysis/build-raft/simulator/disk-schedule.ts';
import type { Member } from '#analysis/build-raft/simulator/member.ts';
import type { Condition } from '#analysis/build-raft/suite/crossing/conditions.ts';
import {
  directed,
  hasShortLogs,
  type Scenario,
} from '#analysis/build-raft/suite/director/directed.ts';
import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { isLeader, termOf } from '#analysis/build-raft/suite/public-state.ts';
import type { Variant } from '#analysis/build-raft/suite/raft-test.ts';
import { setDisks } from '#analysis/build-raft/suite/steps/disk.ts';
import { majorityWith } from '#analysis/build-raft/suite/steps/recovery.ts';

/** A scenario and the cluster sizes to choose from. */
export type Theme = readonly [scenario: Scenario, sizes: readonly number[]];

/** Each remaining leader, oldest first, tries to serve clients with a bare majority. */
function serveClients(director: Director): void {
  const { dice, members, simulation } = director;
  const leaders = members.filter(isLeader).toSorted((a, b) => termOf(a) - termOf(b));
  for (const leader of leaders) {
    const followers = dice.shuffle(director.except(leader)).slice(0, director.votesNeeded);
    if (simulation.cluster.step >= 5) director.serve(leader, followers, director.read(leader));
    if (isLeader(leader)) director.serve(leader, followers, director.write(leader));
  }
  const last = leaders.at(-1);
  if (last !== undefined && isLeader(last)) director.catchUp(last);
}

function endConditions(director: Director): void {
  const { members, simulation, stall } = director;
  director.interludes.length = 0;
  setDisks(director, members, INSTANT_DISK);
  simulation.run(INSTANT_DISK.maxDelayMs);
  // A slow disk is reason enough for a slow repair, so the leader gets another try.
  director.stall = undefined;
  if (stall !== undefined) director.replicate(stall.leader, [stall.follower]);
}

/**
 * Turns hidden damage into a broken rule. A follower that cannot be repaired joins a bare majority,
 * since a leader that commits without it would soon send a newer snapshot and hide the damage.
 */
function aftermath(director: Director): Member[] | undefined {
  endConditions(director);
  if (director.stall === undefined) serveClients(director);
  const { stall } = director;
  if (stall === undefined || !hasShortLogs(director)) return undefined;
  return majorityWith(director, stall.leader, stall.follower);
}

/** Returns one variant for each pair of a theme and a list of conditions. */
export const crossed = (themes: readonly Theme[], ...lists: (readonly Condition[])[]): Variant[] =>
  lists.flatMap((conditions) =>
    themes.map(([scenario, sizes]) => ({
      sizes,
      play: directed((director) => {
        for (const condition of conditions) condition(director);
        const group = scenario(director) ?? aftermath(director);
        // The conditions are free to spoil the scenario's plan.
        director.hasMissedGoal = false;
        return group;
      }),
    })),
  );
