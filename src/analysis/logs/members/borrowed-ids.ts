/** Finds members that run under another's ID, because they were given a copy of its data. */

import { listedPeers, type Statement } from '#analysis/logs/members/statements.ts';
import { MEMBER_ADDED, MEMBER_START, urlsIn } from '#analysis/logs/messages/identity.ts';
import type { LineOrigin, LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { MEMBER_REMOVED } from '#analysis/logs/messages/server.ts';

export interface BorrowedId {
  readonly start: Occurrence;
  /** The line of the next start in the same log. */
  readonly endLine: number;
  readonly name: string;
  readonly id: string;
  /** The ID that the cluster has on record for this member's peer URL. */
  readonly ownId: string;
}

/** Only the latest starts are examined, which keeps the logs of crash loops fast. */
const STARTS_MAX = 200;
/** A member that restarts ignores its peer URL flag, so it may be left at the default. */
const DEFAULT_PEER_URL = 'http://localhost:2380';

const isBeside = (one: Pick<LineOrigin, 'file' | 'source'>, start: Occurrence): boolean =>
  one.file === start.file && one.source === start.source;

export const borrowedAt = (
  all: readonly BorrowedId[],
  origin: LineOrigin,
): BorrowedId | undefined =>
  all.find(
    ({ start, endLine, id }) =>
      id === origin.writerId &&
      isBeside(origin, start) &&
      origin.line >= start.line &&
      origin.line < endLine,
  );

export function findBorrowedIds(
  found: ReadonlyMap<LogMessage, readonly Occurrence[]>,
  statements: readonly Statement[],
): BorrowedId[] {
  const starts = found.get(MEMBER_START) ?? [];
  const listed = listedPeers(statements);
  return starts.slice(-STARTS_MAX).flatMap((start) => {
    const own = starts.filter((one) => isBeside(one, start));
    const [at, id] = [own.indexOf(start), start.origin.writerId];
    if (id === undefined || !start.text.startsWith('restarting')) return [];
    const [from, endLine] = [own[at - 1]?.line ?? 0, own[at + 1]?.line ?? Infinity];
    const before = statements.filter(
      ({ occurrence: one }) => isBeside(one, start) && one.line > from && one.line < start.line,
    );
    // Lines with an ID belong to the previous run.
    const flagOf = (flag: string): string | undefined =>
      before.findLast(({ flags, occurrence }) => flag in flags && !occurrence.origin.writerId)
        ?.flags[flag];
    const name = flagOf('name');
    const urls = urlsIn(
      flagOf('initial-advertise-peer-urls') ?? listed.findLast((one) => one.name === name)?.url,
    ).filter((url) => url !== DEFAULT_PEER_URL);
    const inRun = (message: LogMessage): Occurrence[] =>
      (found.get(message) ?? []).filter(
        (one) => isBeside(one, start) && one.line > start.line && one.line < endLine,
      );
    const removed = new Set(inRun(MEMBER_REMOVED).map(({ values }) => values.peerId));
    const owners = inRun(MEMBER_ADDED).flatMap(({ values: { peerId, peerUrls } }) =>
      !removed.has(peerId) && urlsIn(peerUrls).some((url) => urls.includes(url)) ? [peerId] : [],
    );
    const ownId = owners.at(-1);
    if (name === undefined || ownId === undefined || owners.includes(id)) return [];
    return { start, endLine, name, id, ownId };
  });
}
