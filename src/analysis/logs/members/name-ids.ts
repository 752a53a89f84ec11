/** Finds the names that belong to member IDs. */

import type { LogStream, Clue } from '#analysis/logs/occurrences/log-streams.ts';
import {
  flagsOf,
  IDENTIFYING_MESSAGES,
  MEMBER_START,
  NAME,
  parseInitialCluster,
  SERVER_SETTINGS,
  TEMPORARY_DIRECTORY,
  urlsIn,
  withoutTemporaryServer,
} from '#analysis/logs/messages/identity.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';

type Flags = Readonly<Record<string, string>>;
type NamedId = readonly [id: string | undefined, name: string | undefined];

/** An occurrence of an identifying message, with the settings that it reveals. */
export interface Statement {
  readonly occurrence: Occurrence;
  readonly flags: Flags;
}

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

export function statementsOf(found: ReadonlyMap<LogMessage, readonly Occurrence[]>): Statement[] {
  const hasTemporaryServer = (found.get(SERVER_SETTINGS) ?? []).some(({ values }) =>
    TEMPORARY_DIRECTORY.test(values['data-dir'] ?? ''),
  );
  return IDENTIFYING_MESSAGES.flatMap((message) =>
    (found.get(message) ?? []).map((occurrence) => ({
      occurrence,
      flags: hasTemporaryServer ? withoutTemporaryServer(flagsOf(occurrence)) : flagsOf(occurrence),
    })),
  ).toSorted(
    (a, b) => a.occurrence.file - b.occurrence.file || a.occurrence.line - b.occurrence.line,
  );
}

/** Returns the names and peer URLs that members list in `--initial-cluster`. */
export const listedPeers = (
  members: readonly { readonly flags: Flags }[],
): { name: string; url: string }[] =>
  members.flatMap(({ flags }) => parseInitialCluster(flags['initial-cluster']));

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
): Map<string, string> {
  const names = new Map<string, string>();
  const learn = (pairs: Iterable<NamedId>): void => {
    for (const [id, name] of pairs)
      if (id !== undefined && name !== undefined && name !== '' && !names.has(id))
        names.set(id, name);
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
  const segments = [...labels.keys()].flatMap((stream) => stream.segments());
  for (const { clues } of segments) learn(startedIds(clues));
  for (const { clues } of segments) learn(namedIds(clues));
  for (const [{ clues }, label] of labels) {
    const id = soleValue(clues, 'writerId');
    if (id !== undefined && ![...names.values()].includes(label ?? '')) learn([[id, label]]);
  }
  return names;
}
