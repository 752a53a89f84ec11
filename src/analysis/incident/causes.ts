/** Infers the likely cause of each leader change from what happened to the previous leader. */

import {
  commonSilence,
  type ElectionCause,
  type IncidentEvent,
  type LeaderChange,
} from '#analysis/incident/incident.ts';
import { showsElection, type Leadership } from '#analysis/incident/leaders.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import { within, type ObservationIndex } from '#analysis/incident/observation-index.ts';
import { LIFE } from '#analysis/incident/process-events.ts';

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

const UNKNOWN: Cause = {
  cause: { type: 'silent', leader: undefined },
  isSuggested: false,
  lines: [],
};

const isExit = ({ what }: IncidentEvent): boolean => what === 'kill' || what === 'stop';

const isElected = ({ what }: IncidentEvent): boolean => what === 'leader';

/** etcd creates a cluster in this term, so its first leader has a higher one. */
const BOOTSTRAP_TERM = 1;

/** Explains the first election in the logs, if no line names an earlier leader. */
function causeWithoutLeader(
  record: ObservationIndex,
  { leader, term, at }: Leadership,
  events: readonly IncidentEvent[],
): Cause {
  const earlier = within(events, -Infinity, at);
  const livesOf = (name: string): readonly IncidentEvent[] =>
    earlier.filter(({ member, what }) => member === name && LIFE.has(what));
  const isNew =
    term === BOOTSTRAP_TERM + 1 ||
    within(record.all('role'), -Infinity, at).some(
      ({ member, logged }) =>
        logged.term === BOOTSTRAP_TERM && (member === leader || !record.hasLog(leader)),
    );
  if (isNew) {
    const hasRunBefore = livesOf(leader).slice(0, 1).some(isExit);
    return { cause: { type: hasRunBefore ? 'anew' : 'first' }, isSuggested: false, lines: [] };
  }
  // If all members ended in the same way, so did their leader.
  const exits = record.speakers.members.map((name) => livesOf(name).findLast(isExit));
  const [exit] = exits;
  if (exit === undefined || exits.some((one) => one?.what !== exit.what || one.isCrash === true))
    return UNKNOWN;
  const cause: ElectionCause =
    exit.what === 'kill'
      ? { type: 'killed', leader: undefined }
      : { type: 'stopped', leader: undefined, isHandedOver: false };
  return because(cause, exit);
}

/** Returns the first line which shows that a leader has stepped down for lack of a quorum. */
function stepDownOf(
  record: ObservationIndex,
  { leader, term, at }: Leadership,
  until: number,
): LogObservation | undefined {
  const own = within(record.own(leader), at, until);
  const logged = own.find((one) => one.logged.type === 'no-quorum');
  if (logged !== undefined || at >= record.since(leader)) return logged;
  // If that line was cut off, the same process is campaigning in its own term.
  const next = own.find((one) => ['campaign', 'boot', 'start'].includes(one.logged.type));
  return next?.logged.type === 'campaign' && next.logged.term === term ? next : undefined;
}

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
  if (before === undefined) return causeWithoutLeader(record, leadership, events);
  const timeout = record.electionTimeout;
  const { leader } = before;
  const own = within(events, before.at, leadership.at).filter(({ member }) => member === leader);
  // Raft's log lines in 3.4 have whole-second timestamps, so a transfer may appear to precede the
  // signal that caused it.
  const latest = leadership.observations[0]?.to ?? leadership.at;
  const handed = within(record.all('handed-over'), leadership.at - 2 * timeout, leadership.at).find(
    ({ member }) => member === leadership.leader,
  );
  const isHandedOver = handed !== undefined;
  // Its peers notice a shutdown only after the transfer.
  const delay = isHandedOver && record.since(leader) > handed.from ? 2 * timeout : 0;
  const stop = within(events, before.at, latest + delay).findLast(
    ({ what, member }) => what === 'stop' && member === leader,
  );
  const removal = own.find(({ what }) => what === 'member-remove');
  if (removal !== undefined) return because({ type: 'removed', leader }, removal);
  const alone = stepDownOf(record, before, leadership.at);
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
    // The others had a quorum all along if they elected its successor right away.
    const isReplaced = leadership.leader !== leader && leadership.at < alone.at + 2 * timeout;
    if (isReplaced && within(events, alone.from - 2 * timeout, leadership.at).every(isElected))
      return { cause: { type: 'cut', leader }, isSuggested: true, lines: [alone.ref] };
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
  // Another member may have led in a term that the logs skip.
  const isMissed = within(record.all('leader-lost'), before.at, latest).some(
    ({ about }) => about === leader,
  );
  if (leadership.term > before.term + 1 && !isMissed) return UNKNOWN;
  return { cause: { type: 'silent', leader }, isSuggested: true, lines: [] };
}

export function findLeaderChanges(
  record: ObservationIndex,
  leaderships: readonly Leadership[],
  events: readonly IncidentEvent[],
): readonly LeaderChange[] {
  return leaderships.flatMap((leadership, index) => {
    if (leadership.from === -Infinity || (index === 0 && !showsElection(record, leadership)))
      return [];
    const why = causeOf(record, leaderships[index - 1], leadership, events);
    const lines = [
      ...new Set([...why.lines, ...leadership.observations.slice(0, 1).map(({ ref }) => ref)]),
    ];
    return [{ term: leadership.term, leader: leadership.leader, at: leadership.at, ...why, lines }];
  });
}
