/** Attributes log lines to members, for both the diagnosis and the incident analysis. */

import { findBorrowedIds, type BorrowedId } from '#analysis/logs/members/borrowed-ids.ts';
import { nameIds, type OtherSources } from '#analysis/logs/members/name-ids.ts';
import { findRotatedLogs } from '#analysis/logs/members/rotated-logs.ts';
import { statementsOf, type Statement } from '#analysis/logs/members/statements.ts';
import { StreamWriters, type Writer } from '#analysis/logs/members/stream-writers.ts';
import type { LineOrigin } from '#analysis/logs/messages/log-message.ts';
import type { OccurrenceCollector } from '#analysis/logs/occurrences/collect-occurrences.ts';
import type { LogStream } from '#analysis/logs/occurrences/log-streams.ts';
import { labelOfFile } from '#analysis/logs/reader/headings.ts';
import { elementAt } from '#base/assert.ts';

export interface Attribution {
  readonly streams: readonly StreamWriters[];
  /** In the order of the input. */
  readonly statements: readonly Statement[];
  readonly borrowedIds: readonly BorrowedId[];
  /** Returns the name of a member, as the given line means it, or its ID if nothing names it. */
  readonly nameOf: (id: string, origin?: LineOrigin) => string;
  readonly writerOf: (origin: LineOrigin) => Writer;
}

/** Sorts etcd-2 before etcd-10. */
export const compareNames = (a: string, b: string): number =>
  a.length - b.length || (a < b ? -1 : 1);

/** Call it after the collector has seen all files. */
export function attributeLines(
  { found, streams }: OccurrenceCollector,
  files: readonly { readonly name: string }[],
  others: OtherSources = { configured: [], listed: [] },
): Attribution {
  const logs = new Set(streams.all.filter(({ isLog }) => isLog).map(({ file }) => file));
  const rotated = findRotatedLogs(streams.all, files);
  const labelOf = (stream: LogStream): string | undefined => {
    const { file, source } = stream;
    if (source !== '') return source;
    const { name } = rotated.get(stream) ?? elementAt(files, file);
    // The name of a single file need not be a member's.
    return logs.size > 1 ? labelOfFile(name) : undefined;
  };
  const labels = new Map(
    streams.all.map((stream) => [stream, stream.mayBeMember ? labelOf(stream) : undefined]),
  );
  const memberLabels = new Set(labels.values());
  const statements = statementsOf(found);
  const borrowedIds = findBorrowedIds(found, statements);
  const names = nameIds(labels, statements, others, borrowedIds);
  const writers = new Map(
    [...labels].map(([stream, label]) => [
      stream,
      new StreamWriters(stream, label, names, borrowedIds),
    ]),
  );

  // A stream that states no writer belongs to the member whose other log has the same label.
  const byLabel = new Map<string | undefined, string>(names);
  for (const { label, members } of writers.values())
    for (const member of members) {
      byLabel.set(member, member);
      if (label !== undefined && members.size === 1 && !byLabel.has(label))
        byLabel.set(label, member);
    }

  const byRotation = new Map<LogStream, string>();
  for (const { stream, members } of writers.values())
    for (const part of rotated.get(stream)?.parts ?? [])
      for (const member of members) byRotation.set(part, member);

  return {
    streams: [...writers.values()],
    statements,
    borrowedIds,
    nameOf: (id, origin) =>
      (origin && writers.get(streams.of(origin))?.nameOf(id)) ?? names.get(id) ?? id,
    writerOf: (origin) => {
      const stream = streams.of(origin);
      const writer = writers.get(stream)?.writerOf(origin);
      if (writer !== undefined) return writer;
      const label = labelOf(stream);
      const fallback = memberLabels.has(label) ? label : undefined;
      return {
        member: byRotation.get(stream) ?? byLabel.get(label) ?? fallback,
        confidence: 'likely',
      };
    },
  };
}
