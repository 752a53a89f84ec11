import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import {
  findDelays,
  leadershipCost,
  DELAY_MESSAGES,
} from '#analysis/diagnose/rules/performance/delays.ts';
import { endOfPause, pausesOf } from '#analysis/diagnose/rules/performance/episodes.ts';
import {
  clockTime,
  longest,
  longestMillis,
  quoteLongest,
  roundedDuration,
} from '#analysis/diagnose/rules/performance/timing.ts';
import { quote, type Rule } from '#analysis/diagnose/rules/rule.ts';

const pausedMembers = (facts: Facts) =>
  findDelays(facts).map((delays) => ({
    ...delays,
    episodes: pausesOf(facts, delays),
    end: endOfPause(facts, delays),
  }));

const PAUSED_LEADER: Rule = {
  id: 'member-stalled-leader',
  cause: 'member-stalled',
  messages: DELAY_MESSAGES,
  detect: (facts) =>
    pausedMembers(facts)
      .filter(({ pauses }) => pauses.length > 0)
      .map((delays) => {
        const { member, pauses, machinePauses, wakeUps, missedElections, episodes } = delays;
        const cost = leadershipCost(delays, [...pauses, ...missedElections]);
        const isSilenceShown = pauses.some(({ silenceBefore }) => silenceBefore !== undefined);
        return {
          member,
          episodes,
          end: delays.end,
          isCertain: isSilenceShown || machinePauses.length > 0,
          values: {
            ...cost.values,
            count: episodes.length > 1 ? episodes.length : undefined,
            worst: roundedDuration(longestMillis(pauses)),
            resumedAt: isSilenceShown ? clockTime(longest(pauses)) : undefined,
            machinePause: roundedDuration(longestMillis(machinePauses)),
          },
          evidence: [
            ...[pauses, machinePauses].flatMap(quoteLongest),
            ...quote(wakeUps),
            ...cost.evidence,
          ],
        };
      }),
};

const PAUSED_MACHINE: Rule = {
  id: 'member-stalled-machine',
  cause: 'member-stalled',
  messages: DELAY_MESSAGES,
  detect: (facts) =>
    pausedMembers(facts)
      .filter(({ pauses, machinePauses }) => pauses.length === 0 && machinePauses.length > 0)
      .map(({ member, machinePauses, wakeUps, episodes, end }) => ({
        member,
        episodes,
        end,
        values: { worst: roundedDuration(longestMillis(machinePauses)) },
        evidence: [...quoteLongest(machinePauses), ...quote(wakeUps)],
      })),
};

const REPLACED_LEADER: Rule = {
  id: 'member-stalled-replaced',
  cause: 'member-stalled',
  messages: DELAY_MESSAGES,
  detect: (facts) =>
    pausedMembers(facts)
      .filter(({ pauses, machinePauses }) => pauses.length + machinePauses.length === 0)
      .filter(({ missedElections }) => missedElections.length > 0)
      .map(({ member, missedElections, wakeUps, episodes, end }) => ({
        member,
        episodes,
        end,
        isCertain: wakeUps.length > 0,
        values: {
          worst: roundedDuration(longestMillis(missedElections)),
          resumedAt: clockTime(longest(missedElections)),
        },
        evidence: [...quoteLongest(missedElections), ...quote(wakeUps)],
      })),
};

/** A follower sends no heartbeats, so only its connections show a pause. */
const PAUSED_FOLLOWER: Rule = {
  id: 'member-stalled-follower',
  cause: 'member-stalled',
  messages: DELAY_MESSAGES,
  detect: (facts) =>
    pausedMembers(facts)
      .filter(({ pauses, machinePauses }) => pauses.length + machinePauses.length === 0)
      .filter(({ wakeUps, missedElections }) => wakeUps.length > 0 && missedElections.length === 0)
      .map(({ member, wakeUps, episodes, end }) => ({
        member,
        episodes,
        end,
        isCertain: false,
        values: { resumedAt: clockTime(wakeUps[0]) },
        evidence: quote(wakeUps),
      })),
};

export const MEMBER_STALLED_RULES: readonly Rule[] = [
  PAUSED_LEADER,
  PAUSED_MACHINE,
  REPLACED_LEADER,
  PAUSED_FOLLOWER,
];
