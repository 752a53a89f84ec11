/**
 * Explains an incident in prose: its events, the cause of each leader change, and any remaining
 * uncertainty.
 */

import { eventLine } from '#analysis/incident/event-line.ts';
import type { Incident } from '#analysis/incident/incident.ts';
import { timeText } from '#analysis/incident/log/time.ts';
import { doubtsOf, electionText } from '#analysis/incident/messages/doubts.ts';
import type { englishIncident } from '#analysis/incident/messages/en.ts';

type Words = typeof englishIncident;

interface Told {
  readonly at: number;
  readonly lines: readonly string[];
}

function successions({ successions: all }: Incident, words: Words): readonly Told[] {
  return all.map(({ at, leader, term, cause, isSuggested }) => {
    const advice = words.advice(cause.type);
    const why = `${isSuggested ? words.likely : ''}${words.cause(cause)}`;
    return {
      at,
      lines: [
        `${timeText(at)} ${words.succession(leader, term)}`,
        `  ${why}`,
        ...(advice === undefined ? [] : [`  ${words.advised}${advice}`]),
      ],
    };
  });
}

const lostElections = ({ elections }: Incident, words: Words): readonly Told[] =>
  elections
    .filter(({ outcome }) => outcome !== 'won')
    .map((election) => ({
      at: election.from,
      lines: [`${timeText(election.from)} ${electionText(election, words)}`],
    }));

export function explain(incident: Incident, words: Words): readonly string[] {
  const all = [...successions(incident, words), ...lostElections(incident, words)].toSorted(
    (a, b) => a.at - b.at,
  );
  return [...all.flatMap(({ lines }) => lines), ...doubtsOf(incident, words, eventLine)];
}
