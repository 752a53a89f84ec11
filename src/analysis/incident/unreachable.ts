/**
 * Finds members that their peers lost contact with, without evidence of an exit. These events are
 * only suggested, since frozen and partitioned members look the same from outside.
 */

import { History } from '#analysis/incident/history.ts';
import type { IncidentEvent } from '#analysis/incident/incident.ts';
import { showsElectionsSince, type Leadership } from '#analysis/incident/leaders.ts';
import { isDown } from '#analysis/incident/process-events.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import {
  eventOf,
  findFrom,
  within,
  type ObservationIndex,
} from '#analysis/incident/observation-index.ts';
import { STREAM_TIMEOUT } from '#analysis/logs/messages/links.ts';

/** The interval between messages on a healthy stream, in milliseconds. */
const READ_PAUSE = STREAM_TIMEOUT / 3;

/** A loss of contact with a member, starting between `from` and `to`. */
interface Loss {
  readonly member: string;
  readonly from: number;
  readonly to: number;
  readonly observations: readonly LogObservation[];
  /** The leader at that time. */
  readonly leader: string | undefined;
}

/**
 * Returns whether the leader instead transferred leadership, stepped down before it was missed, or
 * exited.
 */
function isGoneOtherwise(
  record: ObservationIndex,
  before: Leadership,
  next: Leadership,
  campaign: LogObservation,
): boolean {
  const from = campaign.from - 2 * record.electionTimeout;
  return (
    within(record.all('handed-over'), from, next.at).length > 0 ||
    within(record.all('leader-lost'), before.at, campaign.from).some(
      ({ member, about }) => member === before.leader && about === member,
    ) ||
    within(record.all('higher-term'), before.at, next.at).some(
      ({ logged }) => logged.left >= before.term && logged.term > logged.left + 1,
    ) ||
    within(record.all('stream-lost'), from, campaign.to).some(
      ({ about, logged }) => about === before.leader && logged.loss === 'broken',
    )
  );
}

/** Finds leaders that were replaced and followers whose connections timed out. */
function lossesOf(
  record: ObservationIndex,
  leaderships: readonly Leadership[],
  timeout: number,
): readonly Loss[] {
  const losses: Loss[] = [];
  for (const [index, leadership] of leaderships.entries()) {
    const before = leaderships[index - 1];
    const campaign = within(record.all('campaign'), before?.at ?? 0, leadership.at).findLast(
      ({ member }) => member === leadership.leader,
    );
    if (before === undefined || before.leader === leadership.leader || campaign === undefined)
      continue;
    if (isGoneOtherwise(record, before, leadership, campaign)) continue;
    const lost = within(
      record.all('leader-lost'),
      campaign.at - timeout,
      leadership.at + timeout,
    ).filter(({ about }) => about === before.leader);
    const [from, to] = [campaign.from - 2 * timeout, campaign.to - timeout + timeout / 10];
    const { leader } = before;
    // The lines that show an exit may have been cut off.
    const hasNotExited =
      lost.some(({ member }) => record.since(member) <= to) ||
      showsElectionsSince(record, leader, to, leader);
    if (lost.length > 0 && hasNotExited && lost.every(({ member }) => member !== leader))
      losses.push({ member: leader, from, to, observations: [campaign, ...lost], leader });
  }
  // A lost connection is logged repeatedly until it is restored.
  const gone = new Set<string>();
  const history = new History({ leaderships, events: [] });
  for (const observation of record.observations) {
    const pair = `${observation.member}\n${observation.about}`;
    if (observation.logged.type === 'stream-up') gone.delete(pair);
    if (
      observation.logged.type !== 'stream-lost' ||
      observation.logged.loss !== 'silent' ||
      gone.has(pair)
    )
      continue;
    gone.add(pair);
    const from = observation.from - STREAM_TIMEOUT;
    losses.push({
      member: observation.about,
      from,
      to: observation.to - STREAM_TIMEOUT + READ_PAUSE,
      observations: [observation],
      leader: history.leadershipAt(from)?.leader,
    });
  }
  return losses.toSorted((a, b) => a.from - b.from);
}

const EXPLAINED = ['kill', 'stop', 'cut', 'freeze', 'silent', 'disk-slow', 'member-remove'];

export function findUnreachable(
  record: ObservationIndex,
  leaderships: readonly Leadership[],
  known: readonly IncidentEvent[],
): readonly IncidentEvent[] {
  const timeout = record.electionTimeout;
  const found: IncidentEvent[] = [];
  for (const loss of lossesOf(record, leaderships, timeout)) {
    const { member, observations } = loss;
    const at = (loss.from + loss.to) / 2;
    const trouble = (one: string): readonly IncidentEvent[] =>
      [known, found].flatMap((events) => activeFaults(events, one, loss.from, loss.to + timeout));
    if (isDown(known, member, at) || trouble(member).length > 0) continue;
    // The member reporting the loss is itself partitioned or frozen.
    if (
      observations.some((observation) =>
        trouble(observation.member).some(({ what }) => ['cut', 'freeze', 'silent'].includes(what)),
      )
    )
      continue;
    // A leader that transferred leadership or saw a newer term was still reachable.
    const spoke = findFrom(record.own(member), loss.to, ({ logged }) => logged.type !== 'line');
    const back =
      spoke ??
      findFrom(
        record.all('stream-up'),
        loss.to,
        ({ about, member: by }) => about === member && by !== member,
      );
    const last = observations.at(-1)?.at ?? at;
    if (spoke !== undefined && spoke.at <= last + timeout / 10) continue;
    const isStill =
      (spoke !== undefined && showsElectionsSince(record, member, loss.to, loss.leader)) ||
      within(record.all('unreachable'), at, back?.at ?? Infinity).some(
        ({ about, logged }) => about === member && logged.isUnanswered,
      );
    found.push(
      eventOf(isStill ? 'freeze' : 'silent', member, observations, {
        at,
        from: loss.from,
        to: loss.to,
        isSuggested: true,
      }),
    );
    // A process killed while frozen never resumed. Later lines are from its replacement.
    const isEnded =
      spoke !== undefined &&
      isDown(known, member, spoke.logged.type === 'killed' ? spoke.at : spoke.at - 1);
    if (back !== undefined && !isEnded)
      found.push(
        eventOf(isStill ? 'thaw' : 'heal', member, [back], { from: loss.to, isSuggested: true }),
      );
    found.sort((a, b) => a.at - b.at);
  }
  return found;
}

/**
 * Returns a member's faults that started by `to` and had not ended before `from`.
 * @param events in time order
 */
function activeFaults(
  events: readonly IncidentEvent[],
  member: string,
  from: number,
  to: number,
): readonly IncidentEvent[] {
  const back = within(events, -Infinity, from).findLast(
    (event) => event.member === member && ['start', 'heal', 'thaw'].includes(event.what),
  );
  return within(events, back?.at ?? -Infinity, to).filter(
    (event) =>
      event.member === member &&
      EXPLAINED.includes(event.what) &&
      (event.until ?? Infinity) >= from,
  );
}
