/** Finds the names that belong to member IDs. */

import type { LogStream, Clue } from '#analysis/logs/occurrences/log-streams.ts';
import type { BorrowedId } from '#analysis/logs/members/borrowed-ids.ts';
import { listedPeers, type Flags, type Statement } from '#analysis/logs/members/statements.ts';
import { MEMBER_START, NAME, SERVER_SETTINGS, urlsIn } from '#analysis/logs/messages/identity.ts';

type NamedId = readonly [id: string | undefined, name: string | undefined];

/** Members that the input describes outside its logs. */
export interface OtherSources {
  /** From configuration files. */
  readonly configured: readonly { readonly flags: Flags }[];
  /** From the output of etcdctl. */
  readonly listed: readonly {
    readonly id?: string | undefined;
    readonly name?: string | undefined;
  }[];
}

/** Returns the value if all the lines that state one agree. */
function soleValue(clues: readonly Clue[], key: 'writerId' | 'writerName'): string | undefined {
  const [only, other] = new Set(clues.flatMap(({ origin }) => origin[key] ?? []));
  return other === undefined ? only : undefined;
}

/** Pairs the IDs and names that share a line. Lines with one name and one ID have one writer. */
export function* namedIds(clues: readonly Clue[]): Generator<NamedId> {
  for (const { origin } of clues)
    if (origin.writerName !== undefined) yield [origin.writerId, origin.writerName];
  yield [soleValue(clues, 'writerId'), soleValue(clues, 'writerName')];
}

/**
 * A starting process logs its name and then its ID, which changes if the member was replaced. If
 * several start at once, the pairing is ambiguous.
 */
function* startedIds(clues: readonly Clue[]): Generator<NamedId> {
  const starting = new Set<string>();
  for (const { origin, message } of clues) {
    const { writerId, writerName } = origin;
    if (writerName !== undefined) {
      const isStarting =
        origin.isBeforeName === true || message === NAME || message === SERVER_SETTINGS;
      if (isStarting) starting.add(writerName);
      else starting.delete(writerName);
    }
    if (message !== MEMBER_START || writerId === undefined || starting.size !== 1) continue;
    for (const only of starting) yield [writerId, only];
    starting.clear();
  }
}

/**
 * Maps IDs to names. Earlier sources are more reliable.
 * @param labels every stream, with the source or file name that can stand in for a member's name
 */
export function nameIds(
  labels: ReadonlyMap<LogStream, string | undefined>,
  statements: readonly Statement[],
  { configured, listed }: OtherSources,
  borrowed: readonly BorrowedId[],
): Map<string, string> {
  const names = new Map<string, string>();
  const learn = (pairs: Iterable<NamedId>): void => {
    for (const [id, name] of pairs) {
      if (id === undefined || name === undefined || name === '' || names.has(id)) continue;
      if (!borrowed.some((one) => one.id === id && one.name === name)) names.set(id, name);
    }
  };
  for (const { clues } of labels.keys()) learn(namedIds(clues));
  learn(listed.map(({ id, name }) => [id, name]));
  const nameByUrl = new Map(
    listedPeers([...configured, ...statements]).map(({ name, url }) => [url, name]),
  );
  for (const { occurrence } of statements) {
    const { peerId, peerUrls } = occurrence.values;
    learn(urlsIn(peerUrls).map((url) => [peerId, nameByUrl.get(url)]));
  }
  learn(borrowed.map(({ ownId, name }) => [ownId, name]));
  const segments = [...labels.keys()].flatMap((stream) => stream.segments());
  for (const { clues } of segments) learn(startedIds(clues));
  for (const { clues } of segments) learn(namedIds(clues));
  for (const [{ clues }, label] of labels) {
    const id = soleValue(clues, 'writerId');
    if (id !== undefined && ![...names.values()].includes(label ?? '')) learn([[id, label]]);
  }
  return names;
}
