/** Distinguishes a broken link from a process that ended. Both close a peer's connections. */

import { isVoteRequest } from '#analysis/incident/contact.ts';
import type { History } from '#analysis/incident/history.ts';
import type { LogObservation } from '#analysis/incident/log/observations.ts';
import { firstFrom, within, type ObservationIndex } from '#analysis/incident/observation-index.ts';
import { isClosed, NEAR } from '#analysis/incident/process-events.ts';
import { STREAM_TIMEOUT } from '#analysis/logs/messages/links.ts';
import { groupBy } from '#base/group-by.ts';

const LINK_LINES: ReadonlySet<LogObservation['logged']['type']> = new Set([
  'stream-up',
  'stream-lost',
  'unreachable',
  'leader-lost',
]);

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
  // A dead process logs nothing, so both ends were running if both logged the loss.
  const mutual = groupBy(
    closed.filter(({ member, about, at }) =>
      within(linesOf(about, member), at - NEAR, at + NEAR).some(isClosed),
    ),
    ({ member }) => member,
  );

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
        within(mutual.get(loss.member) ?? [], loss.at - NEAR, loss.at + NEAR).length > 0 ||
        record.speakers.members.some(
          (peer) => peer !== loss.member && peer !== loss.about && isWitness(peer, loss),
        ),
    ),
  );
}
