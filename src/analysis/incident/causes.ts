/** Infers the likely cause of each leader change from what happened to the previous leader. */

import {
  commonSilence,
  type ElectionCause,
  type IncidentEvent,
  type LeaderChange,
} from '#analysis/incident/incident.ts';
import type { Leadership } from '#analysis/incident/leaders.ts';
import { within, type ObservationIndex } from '#analysis/incident/observation-index.ts';

const CAUSES: Partial<
  Record<
    IncidentEvent['what'],
    'killed' | 'removed' | 'cut' | 'frozen' | 'went-silent' | 'slow-disk'
  >
> = {
  kill: 'killed',
  'member-remove': 'removed',
  cut: 'cut',
  freeze: 'frozen',
  silent: 'went-silent',
  'disk-slow': 'slow-disk',
};

type Cause = Pick<LeaderChange, 'cause' | 'isSuggested' | 'lines'>;

const because = (cause: ElectionCause, { isSuggested, lines }: IncidentEvent): Cause => ({
  cause,
  isSuggested,
  lines,
});

function causeOf(
  record: ObservationIndex,
  before: Leadership | undefined,
  leadership: Leadership,
  events: readonly IncidentEvent[],
): Cause {
  if (leadership.term <= (before?.term ?? 0))
    return { cause: { type: 'anew' }, isSuggested: false, lines: [] };
  const forced = within(events, before?.at ?? -Infinity, leadership.at).find(
    ({ member, isForced }) => member === leadership.leader && isForced === true,
  );
  if (forced !== undefined) return because({ type: 'forced', by: forced.member }, forced);
  if (before === undefined) return { cause: { type: 'first' }, isSuggested: false, lines: [] };
  const timeout = record.electionTimeout;
  const { leader } = before;
  const own = within(events, before.at, leadership.at).filter(({ member }) => member === leader);
  // Raft's log lines in 3.4 have whole-second timestamps, so a transfer may appear to precede the
  // signal that caused it.
  const latest = leadership.observations[0]?.to ?? leadership.at;
  const stop = within(events, before.at, latest).findLast(
    ({ what, member }) => what === 'stop' && member === leader,
  );
  const handed = within(record.all('handed-over'), leadership.at - 2 * timeout, leadership.at).find(
    ({ member }) => member === leadership.leader,
  );
  const isHandedOver = handed !== undefined;
  const removal = own.find(({ what }) => what === 'member-remove');
  if (removal !== undefined) return because({ type: 'removed', leader }, removal);
  const alone = within(record.all('no-quorum'), before.at, leadership.at).find(
    ({ member }) => member === leader,
  );
  // An exit after the leader stepped down cannot be the cause.
  const isLeading = ({ at }: IncidentEvent): boolean => at <= (alone?.to ?? Infinity);
  if (stop !== undefined && isLeading(stop))
    return because(
      stop.isCrash === true
        ? { type: 'crashed', leader }
        : { type: 'stopped', leader, isHandedOver },
      stop,
    );
  if (isHandedOver)
    return { cause: { type: 'handed-over', leader }, isSuggested: false, lines: [handed.ref] };
  const trouble = own
    .filter(isLeading)
    .findLast(
      (event) =>
        CAUSES[event.what] !== undefined &&
        (event.until ?? Infinity) >= leadership.at - 2 * timeout,
    );
  const type = trouble === undefined ? undefined : CAUSES[trouble.what];
  if (trouble !== undefined && type !== undefined) return because({ type, leader }, trouble);
  if (alone !== undefined) {
    const silent = within(events, alone.from - 2 * timeout, alone.to).filter(
      ({ what, silence }) => what === 'silent' || silence !== undefined,
    );
    const followers = silent.map(({ member }) => member);
    const cause: ElectionCause =
      followers.length === 0
        ? { type: 'no-majority', leader }
        : { type: 'silent-followers', leader, followers, silence: commonSilence(silent) };
    return { cause, isSuggested: false, lines: [alone.ref] };
  }
  const newer = within(record.own(leader), before.at, leadership.at).find(
    ({ logged }) =>
      logged.type === 'higher-term' && logged.term > before.term && logged.term < leadership.term,
  );
  if (newer !== undefined)
    return {
      cause: { type: 'disturbed', leader, by: newer.about },
      isSuggested: false,
      lines: [newer.ref],
    };
  return { cause: { type: 'silent', leader }, isSuggested: true, lines: [] };
}

/**
 * Returns whether the logs contain the election itself, rather than only the leader that a joining
 * member found.
 */
const isElection = (
  record: ObservationIndex,
  { leader, term, observations }: Leadership,
): boolean =>
  observations.some(({ logged }) => logged.type === 'role') ||
  record.all('vote-given').some(({ about, logged }) => about === leader && logged.term === term);

export function findLeaderChanges(
  record: ObservationIndex,
  leaderships: readonly Leadership[],
  events: readonly IncidentEvent[],
): readonly LeaderChange[] {
  return leaderships.flatMap((leadership, index) => {
    if (leadership.from === -Infinity || (index === 0 && !isElection(record, leadership)))
      return [];
    const why = causeOf(record, leaderships[index - 1], leadership, events);
    const lines = [
      ...new Set([...why.lines, ...leadership.observations.slice(0, 1).map(({ ref }) => ref)]),
    ];
    return [{ term: leadership.term, leader: leadership.leader, at: leadership.at, ...why, lines }];
  });
}
