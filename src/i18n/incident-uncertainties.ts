/**
 * Formats localized descriptions of failed elections and of the uncertainties that remain after
 * analysis.
 */

import type { ElectionAttempt, Incident, IncidentEvent } from '#analysis/incident/incident.ts';
import type { englishIncident } from '#i18n/en/incident.ts';

type IncidentMessages = typeof englishIncident;

/** Clock shifts up to this many milliseconds are not worth reporting. */
const CLOCKS_AGREE = 50;

export const formatElection = (election: ElectionAttempt, words: IncidentMessages): string =>
  words.election(election, ((election.to - election.from) / 1000).toFixed(1));

export const formatEmptyFiles = (files: Incident['files'], words: IncidentMessages): string[] =>
  files.flatMap(({ name, isEmpty }) => (isEmpty === true ? words.noEntries(name) : []));

/** @param describe formats an event that only one log reports */
export function formatUncertainties(
  { clocks, files, lanes, events }: Incident,
  words: IncidentMessages,
  describe: (event: IncidentEvent) => string,
): readonly string[] {
  const off = clocks.flatMap(({ member, shift, doubt, isUnknown = false }) => {
    if (Math.abs(shift) > CLOCKS_AGREE)
      return words.clock(
        member,
        shift.toFixed(0),
        doubt === undefined ? undefined : Math.ceil(doubt).toFixed(0),
      );
    return isUnknown ? words.clockUnknown(member) : [];
  });
  const isOneLog = lanes.filter(({ hasLog }) => hasLog).length < 2;
  // Starts and stops usually appear only in the member's own log.
  const alone = events.filter(
    ({ toldBy, member, what }) =>
      !isOneLog && toldBy.length === 1 && toldBy[0] !== member && what !== 'leader',
  );
  return [
    ...off,
    ...alone.map((event) => words.oneSided(describe(event), event.toldBy[0] ?? '')),
    ...formatEmptyFiles(files, words),
    ...files.flatMap(({ name, lines, skipped }) =>
      skipped > 0 ? [words.skipped(skipped, lines, name)] : [],
    ),
  ];
}
