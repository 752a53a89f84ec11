/** Measures the time from a leader's crash until a put succeeds. */

import type { Benchmark } from '#analysis/build-raft/suite/efficiency/bench.ts';
import { callsIn, durationOf, medianPart } from '#analysis/build-raft/suite/efficiency/traffic.ts';
import { fact } from '#analysis/build-raft/rules/fact.ts';
import {
  startsElection,
  winsElection,
} from '#analysis/build-raft/suite/progress/stalled-election.ts';
import { amount } from '#protocol/build-raft/efficiency.ts';
import type { RunEvent } from '#protocol/build-raft/run.ts';
import type { Fact } from '#protocol/build-raft/verdict.ts';

const CRASHES = 9;
/** The time in which a restarted member catches up. */
const RECOVERY_MS = 1000;

/** Splits the time of one failover into its stages, and points to the longest one. */
function stagesOf(events: readonly RunEvent[]): Fact[] {
  const calls = callsIn(events);
  const campaigns = calls.filter(startsElection);
  const [crash, campaign, win, end] = [
    events[0],
    campaigns[0],
    calls.findLast(winsElection),
    events.at(-1),
  ];
  if (!crash || !campaign || !win || !end) return [];
  const [toCampaign, toWin, toPut] = [
    campaign.at - crash.at,
    win.at - campaign.at,
    end.at - win.at,
  ];
  const stages = fact('failover-stages', crash, {
    toCampaign: amount(toCampaign),
    toWin: amount(toWin),
    toPut: amount(toPut),
  });
  const longest = Math.max(toCampaign, toWin, toPut);
  if (longest === toCampaign)
    return [stages, fact('late-campaign', campaign, { member: campaign.member })];
  return longest === toWin
    ? [stages, fact('slow-election', win, { member: win.member, count: campaigns.length })]
    : [stages, fact('slow-first-put', win, { member: win.member })];
}

export const failoverMs: Benchmark = (bench) => {
  const { simulation } = bench;
  const failovers: RunEvent[][] = [];
  for (let crashes = 0; crashes < CRASHES; crashes++) {
    const member = bench.stableLeader(crashes === 0 ? undefined : RECOVERY_MS)?.id;
    if (member === undefined) return undefined;
    const events = bench.record(() => {
      simulation.perform({ type: 'crash', member });
      bench.put([`${crashes + 1}`]);
    });
    failovers.push(events);
    if (failovers.length < CRASHES) simulation.perform({ type: 'start', member });
  }
  const median = medianPart(failovers);
  return {
    value: durationOf(median),
    explain: (result) => [fact('slow-failover', bench.lastEvent, result), ...stagesOf(median)],
  };
};
