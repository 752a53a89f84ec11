/**
 * Explains an incident in prose: its events, the cause of each leader change, and any remaining
 * uncertainty.
 */

import { eventLine } from '#analysis/incident/event-line.ts';
import type { Incident } from '#analysis/incident/incident.ts';
import { findFullOutages } from '#analysis/incident/outages.ts';
import { formatLogTime } from '#analysis/logs/time.ts';
import { formatUncertainties, formatElection } from '#i18n/incident-uncertainties.ts';
import type { englishIncident } from '#i18n/en/incident.ts';

type IncidentMessages = typeof englishIncident;

interface Explanation {
  readonly at: number;
  readonly lines: readonly string[];
}

function successions(
  { successions: all }: Incident,
  words: IncidentMessages,
): readonly Explanation[] {
  return all.map(({ at, leader, term, cause, isSuggested }) => {
    const advice = words.advice(cause.type);
    const why = `${isSuggested ? words.likely : ''}${words.cause(cause)}`;
    return {
      at,
      lines: [
        `${formatLogTime(at)} ${words.succession(leader, term)}`,
        `  ${why}`,
        ...(advice === undefined ? [] : [`  ${words.advised}${advice}`]),
      ],
    };
  });
}

const lostElections = ({ elections }: Incident, words: IncidentMessages): readonly Explanation[] =>
  elections
    .filter(({ outcome }) => outcome !== 'won')
    .map((election) => ({
      at: election.from,
      lines: [`${formatLogTime(election.from)} ${formatElection(election, words)}`],
    }));

const outages = (incident: Incident, words: IncidentMessages): readonly Explanation[] =>
  findFullOutages(incident).map((outage) => ({
    at: outage.from,
    lines: [`${formatLogTime(outage.from)} ${words.outage(outage)}`],
  }));

export function explain(incident: Incident, words: IncidentMessages): readonly string[] {
  const all = [
    ...successions(incident, words),
    ...lostElections(incident, words),
    ...outages(incident, words),
  ].toSorted((a, b) => a.at - b.at);
  return [...all.flatMap(({ lines }) => lines), ...formatUncertainties(incident, words, eventLine)];
}
