/** Everything that the rules know about the input. */

import type { ConfiguredMember } from '#analysis/diagnose/config/configured-member.ts';
import type { Occurrence, MessageKind } from '#analysis/logs/messages/log-message.ts';
import type { PlatformSigns } from '#analysis/diagnose/input/platform-signs.ts';
import type { StatusReport } from '#analysis/diagnose/status/status-report.ts';
import type { FileSummary, KnownMember } from '#analysis/findings/diagnosis.ts';
import type { Incident } from '#analysis/incident/incident.ts';
import type { BorrowedId } from '#analysis/logs/members/borrowed-ids.ts';

/** The lines of etcd in one file and source, including those that no rule knows. */
interface EtcdLog {
  /** The names or aliases of its writers. */
  readonly writers: readonly string[];
  readonly firstTime: number;
  readonly lastTime: number;
  readonly hasInfo: boolean;
}

export interface Facts {
  /** Returns the occurrences of any of the messages, in the order of the input. */
  readonly occurrences: (...messages: readonly MessageKind[]) => readonly Occurrence[];
  /** Returns whether the line names its writer, or comes from a log that only one member wrote. */
  isWriterCertain(occurrence: Occurrence): boolean;
  /** Returns whether etcd wrote any line of the same file and source. */
  isInEtcdLog(occurrence: Occurrence): boolean;
  readonly files: readonly FileSummary[];
  readonly logs: readonly EtcdLog[];
  readonly platformSigns: PlatformSigns;
  /** The number of entries in all logs. A wrapped line or a stack trace counts once. */
  readonly logEntries: number;
  readonly members: readonly KnownMember[];
  readonly borrowedIds: readonly BorrowedId[];
  /** Elections, restarts and partitions, as far as the logs show them. */
  readonly incident: Incident | undefined;
  readonly configured: readonly ConfiguredMember[];
  readonly status: StatusReport;
}

export const hasEtcdLog = ({ members, incident }: Facts): boolean =>
  incident !== undefined || members.some(({ hasLog }) => hasLog);

/** Caches a result that several rules need, and that is costly to compute for long logs. */
export function perFacts<T extends object>(compute: (facts: Facts) => T): (facts: Facts) => T {
  const cache = new WeakMap<Facts, T>();
  return (facts) => {
    const result = cache.get(facts) ?? compute(facts);
    cache.set(facts, result);
    return result;
  };
}
