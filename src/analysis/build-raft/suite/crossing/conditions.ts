/**
 * Conditions under which any directed scenario can run. Each either gives the cluster a past or
 * disturbs the scenario between its moves. A test may use only those that its step allows.
 */

import type { Director } from '#analysis/build-raft/suite/director/director.ts';
import { bothWays, oneWay } from '#analysis/build-raft/suite/director/held-links.ts';
import { runClocks } from '#analysis/build-raft/suite/director/run-clocks.ts';
import { isLeader, isSaved, termOf } from '#analysis/build-raft/suite/public-state.ts';
import { setDisks } from '#analysis/build-raft/suite/steps/disk.ts';
import { outrunCommits } from '#analysis/build-raft/suite/steps/overlap.ts';
import { establish } from '#analysis/build-raft/suite/steps/replication.ts';

export type Condition = (director: Director) => void;

/** The linearizability search is exponential in the number of unfinished requests. */
const PENDING_MAX = 6;
/** The longest election timeout that the contract allows, with a margin. */
const LONG_TERM_MS = 2500;
const EXCHANGE_INTERVAL_MS = 50;

/** Messages arrive twice in a row, so each handler also meets a request that it has just served. */
export const duplicates: Condition = ({ links }) => {
  links.isEchoing = true;
};

/** The scenario's main members have led before, so whatever they keep from a term shows. */
export const formerLeaders: Condition = (director) => {
  for (const leader of director.members.slice(0, 2)) {
    establish(director, leader, 1);
    if (director.simulation.cluster.step < 5) continue;
    for (let left = director.dice.between(1, 2); left > 0; left--)
      director.serve(leader, director.except(leader), director.read(leader));
  }
};

/** Each leader keeps its voters until the timers that it set before its election have expired. */
export const longTerms: Condition = ({ interludes, links, members, simulation }) => {
  let latest = 0;
  interludes.push(() => {
    const leader = members.find((member) => isLeader(member) && termOf(member) > latest);
    if (leader === undefined) return;
    latest = termOf(leader);
    const voters = members.filter((member) => termOf(member) === latest);
    for (let ms = 0; ms < LONG_TERM_MS; ms += EXCHANGE_INTERVAL_MS) {
      runClocks(simulation, [leader], EXCHANGE_INTERVAL_MS);
      links.deliver(bothWays(leader, voters));
    }
    links.setAside();
  });
};

/**
 * From step 4. Followers restart between moves, above all those with something to lose. Their
 * replies reach the leaders first, and the messages that could repair the loss do not arrive.
 */
export const restarts: Condition = (director) => {
  const { dice, links, members, simulation } = director;
  director.interludes.push(() => {
    for (const member of members.filter((one) => !isLeader(one))) {
      const isAtRisk = !isSaved(member, simulation.cluster.disk(member.id));
      if (!dice.chance(isAtRisk ? 0.8 : 0.1)) continue;
      if (isAtRisk) {
        links.deliver(oneWay([member], members.filter(isLeader)));
        links.setAside(oneWay(members, [member]));
      }
      director.restart([member]);
    }
  });
};

/** For the manual disk. Messages overtake writes, which complete when a move depends on them. */
export const slowDisks: Condition = (director) => {
  setDisks(director, director.members, { instantChance: 0, maxDelayMs: 300 });
  director.links.hurriesDisks = true;
};

/**
 * Members learn each term before they receive its entries. Otherwise, the call that saves the term
 * would also save the entries, and hide a missing write.
 */
export const earlyTerms: Condition = ({ interludes, links, members }) => {
  interludes.push(() => {
    for (const leader of members.filter(isLeader))
      for (const member of members)
        links.deliver(oneWay([leader], [member]), () => termOf(member) >= termOf(leader));
  });
};

/** From step 5. Between moves, old and new leaders receive reads, and sometimes a follower does. */
export const reads: Condition = (director) => {
  const { clients, dice, members } = director;
  director.interludes.push(() => {
    for (const member of members)
      if (dice.chance(isLeader(member) ? 0.4 : 0.05) && clients.pending().length < PENDING_MAX)
        director.read(member);
  });
};

/** From step 6. The members' snapshots end at different indexes, and the next ones are near. */
export const unevenSnapshots: Condition = (director) => {
  const { dice, simulation } = director;
  const leader = dice.pick(director.members);
  const slow = dice.shuffle(director.except(leader)).slice(0, director.votesNeeded);
  outrunCommits(director, leader, slow);
  director.catchUp(leader);
  establish(director, leader, dice.between(0, (simulation.cluster.maxLog ?? 1) - 1));
};
