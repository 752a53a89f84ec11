import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import {
  distinctHeartbeats,
  findDelays,
  leadershipCost,
  DELAY_MESSAGES,
} from '#analysis/diagnose/rules/performance/delays.ts';
import { periodsOf } from '#analysis/diagnose/rules/performance/episodes.ts';
import {
  fillsExcerpt,
  hasBurst,
  isExcerpt,
  longestMillis,
  MINUTE,
  quoteLongest,
  roundedDuration,
  SECOND,
} from '#analysis/diagnose/rules/performance/timing.ts';
import { countOf, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { tookMillis } from '#analysis/logs/messages/server.ts';

const SLOW_WAL: Rule = {
  id: 'disk-slow-wal',
  cause: 'disk-slow',
  messages: DELAY_MESSAGES,
  detect: (facts) =>
    findDelays(facts)
      .filter(({ syncs }) => syncs.length > 0)
      .map((delays) => {
        const { member, syncs, heartbeats, blockedTasks } = delays;
        const cost = leadershipCost(delays, [...syncs, ...heartbeats]);
        return {
          member,
          episodes: periodsOf(facts, syncs, MINUTE, tookMillis),
          values: {
            ...cost.values,
            count: countOf(syncs),
            worst: roundedDuration(longestMillis(syncs)),
            late: roundedDuration(longestMillis(heartbeats)),
          },
          evidence: [...[syncs, heartbeats, blockedTasks].flatMap(quoteLongest), ...cost.evidence],
        };
      }),
};

const BLOCKED_IN_KERNEL: Rule = {
  id: 'disk-slow-blocked',
  cause: 'disk-slow',
  messages: DELAY_MESSAGES,
  detect: (facts) =>
    findDelays(facts)
      .filter(({ syncs, blockedTasks }) => syncs.length === 0 && blockedTasks.length > 0)
      .map(({ member, blockedTasks }) => ({
        member,
        // The kernel looks for blocked tasks every two minutes.
        episodes: periodsOf(facts, blockedTasks, 5 * MINUTE, tookMillis),
        values: { worst: roundedDuration(longestMillis(blockedTasks)) },
        evidence: quoteLongest(blockedTasks),
      })),
};

/**
 * Any busy machine sends a few heartbeats late. They matter if one comes close to causing an
 * election, or if they keep coming.
 */
function isHarmful(facts: Facts, heartbeats: readonly Occurrence[]): boolean {
  const electionTimeout = facts.incident?.electionTimeout ?? SECOND;
  const isLong = longestMillis(heartbeats) >= Math.min(0.7 * electionTimeout, SECOND);
  return hasBurst(heartbeats, isLong ? 3 : 30, 5 * MINUTE);
}

/** Syncs of less than a second are not logged, so late heartbeats are their only trace. */
const LATE_HEARTBEATS: Rule = {
  id: 'disk-slow-heartbeats',
  cause: 'disk-slow',
  messages: DELAY_MESSAGES,
  detect: (facts) =>
    findDelays(facts).flatMap((delays) => {
      const { member, heartbeats, syncs, blockedTasks, pauses, machinePauses } = delays;
      const distinct = distinctHeartbeats(heartbeats);
      if (distinct.length === 0 || syncs.length + blockedTasks.length > 0) return [];
      // A starved machine also delays heartbeats between its pauses.
      if (machinePauses.length > 0 || pauses.length >= heartbeats.length) return [];
      const cost = leadershipCost(delays, heartbeats);
      const isRepeated = isExcerpt(facts) ? distinct.length >= 2 : isHarmful(facts, distinct);
      // capnslog follows each line with "server is likely overloaded".
      const lines = heartbeats.reduce(
        (sum, { text }) => sum + (text.startsWith('leader') ? 1 : 2),
        0,
      );
      if (!isRepeated && cost.evidence.length === 0 && !fillsExcerpt(facts, lines)) return [];
      const worst = roundedDuration(longestMillis(heartbeats));
      // A sample's bursts would include the pauses.
      const isMixed = pauses.some(({ bursts }) => bursts !== undefined);
      return {
        member,
        episodes: isMixed ? undefined : periodsOf(facts, distinct, MINUTE, tookMillis),
        isCertain: false,
        values: { ...cost.values, count: countOf(distinct), worst },
        evidence: [...quoteLongest(heartbeats), ...cost.evidence],
      };
    }),
};

export const DISK_SLOW_RULES: readonly Rule[] = [SLOW_WAL, BLOCKED_IN_KERNEL, LATE_HEARTBEATS];
