/** Distinguishes a broken link from a process that ended. Both close a peer's connections. */

import { isVoteRequest } from '#analysis/incident/contact.ts';
import type { History } from '#analysis/incident/history.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import { firstFrom, within, type ObservationIndex } from '#analysis/incident/observation-index.ts';
import { isClosed, NEAR } from '#analysis/incident/process-events.ts';
import { SILENT_DRIFT, STREAM_TIMEOUT } from '#analysis/logs/messages/links.ts';
import { groupBy } from '#base/group-by.ts';

const LINK_LINES: ReadonlySet<LogObservation['logged']['type']> = new Set([
  'stream-up',
  'stream-lost',
  'unreachable',
  'leader-lost',
]);

/** One network failure resets a member's connections within this many milliseconds. */
const SAME_RESET = 50;

/** Returns the closed connections that do not show that their peer has exited. */
export function findLinkFailures(
  record: ObservationIndex,
  history: History,
): ReadonlySet<LogObservation> {
  const timeout = record.electionTimeout;
  const byPair = groupBy(
    record.observations.filter((one) => LINK_LINES.has(one.logged.type) || isVoteRequest(one)),
    ({ member, about }) => `${member}\n${about}`,
  );
  const linesOf = (writer: string, peer: string): readonly LogObservation[] =>
    byPair.get(`${writer}\n${peer}`) ?? [];
  const closed = record.all('stream-lost').filter(isClosed);
  /** A dead process logs nothing, so both ends were running if both logged the loss. */
  function isMutual({ member, about, at }: LogObservation): boolean {
    const other = linesOf(about, member);
    const lastWithin = (slack: number): LogObservation | undefined =>
      within(other, at - slack, at + slack).findLast(
        (one) => isClosed(one) || one.logged.type === 'stream-up',
      );
    const last = lastWithin(NEAR) ?? lastWithin(SILENT_DRIFT);
    return last !== undefined && isClosed(last);
  }
  const mutual = groupBy(closed.filter(isMutual), ({ member }) => member);
  const removals = groupBy(record.all('member-removed'), ({ about }) => about);

  /** Returns whether the writer itself was cut off, or had just been removed. */
  const isOwnLoss = ({ member, at }: LogObservation): boolean =>
    within(mutual.get(member) ?? [], at - SAME_RESET, at + SAME_RESET).length > 0 ||
    within(removals.get(member) ?? [], at - 2 * STREAM_TIMEOUT, at).length > 0;

  /** Returns whether a third member stayed in contact with the one that was lost. */
  function isWitness(peer: string, { about, at }: LogObservation): boolean {
    const lines = linesOf(peer, about);
    const place = firstFrom(lines, at - NEAR);
    const [before, next] = [lines[place - 1], lines[place]];
    const own = record.own(peer);
    const later = own[firstFrom(own, at + NEAR)];
    if (later === undefined || ['boot', 'start'].includes(later.logged.type)) return false;
    const soon = within(lines, at - NEAR, at + NEAR + 2 * timeout);
    if (soon.every(isVoteRequest) && (soon.at(-1)?.at ?? at) > at + NEAR) return true;
    // A link may have been cut silently, unless it carries heartbeats and neither end campaigns.
    return (
      [peer, about].includes(history.leadershipAt(at)?.leader ?? '') &&
      before?.logged.type === 'stream-up' &&
      (next?.at ?? Infinity) > Math.max(later.at + NEAR, at + 2 * STREAM_TIMEOUT) &&
      within(record.observations, at - 2 * timeout, at).every((one) =>
        isVoteRequest(one)
          ? ![peer, about].includes(one.about)
          : one.logged.type !== 'campaign' || ![peer, about].includes(one.member),
      )
    );
  }

  return new Set(
    closed.filter(
      (loss) =>
        isOwnLoss(loss) ||
        record.speakers.members.some(
          (peer) => peer !== loss.member && peer !== loss.about && isWitness(peer, loss),
        ),
    ),
  );
}
