/** Collects the lines that reveal members' names and settings. */

import {
  flagsOf,
  IDENTIFYING_MESSAGES,
  parseInitialCluster,
  SERVER_SETTINGS,
  TEMPORARY_DIRECTORY,
  withoutTemporaryServer,
} from '#analysis/logs/messages/identity.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';

export type Flags = Readonly<Record<string, string>>;

/** An occurrence of an identifying message, with the settings that it reveals. */
export interface Statement {
  readonly occurrence: Occurrence;
  readonly flags: Flags;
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
