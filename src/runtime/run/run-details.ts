/** Finds the facts that tell one unnamed run from another in the list. */

import { sensitiveContent } from '#base/files/sensitive-content.ts';
import { shorten } from '#base/text/shorten.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import { SHORT_LINE_MAX, shortCommandLine } from '#runtime/feed/shown-command.ts';
import type { RunSpec, TimedCommand } from '#sim/commands/spec.ts';
import { commandLineOf } from '#terminal/command-line.ts';
import type { RunDetails } from '#protocol/saved-runs.ts';

export type RunCommands = Pick<StoredRun, 'spec'> & Partial<Pick<StoredRun, 'branches'>>;

/** The first command of a branch shows whether it is a copy of real keys. */
export const hasRealData = ({ spec, branches }: RunCommands): boolean =>
  [spec, ...(branches?.branches ?? [])].some(({ commands }) =>
    sensitiveContent(commands.slice(0, 1)).includes('real-data'),
  );

/** A client's input and signals have no command line, and can follow one by the thousand. */
const RECENT_COMMANDS = 100;

function lastLine(commands: readonly TimedCommand[]): string | undefined {
  for (const { command } of commands.slice(-RECENT_COMMANDS).toReversed()) {
    // A request's name leaves out the flags, which would fill the row.
    const label = command.type === 'start' ? commandLineOf(command.argv)?.label : undefined;
    const line = label ? shorten(label, SHORT_LINE_MAX) : shortCommandLine(command);
    if (line !== undefined) return line;
  }
  return undefined;
}

/** @param length how far the current branch has run, in virtual µs */
export const detailsOf = (spec: RunSpec, length: number, branches: number): RunDetails => ({
  seed: spec.seed,
  preset: spec.options.preset ?? 'etcd',
  length,
  branches,
  lastAction: hasRealData({ spec }) ? undefined : lastLine(spec.commands),
});

export function storedDetails({ spec, present, branches }: StoredRun): RunDetails {
  const head = branches?.branches.find(({ id }) => id === branches.current)?.head ?? 0;
  return detailsOf(spec, Math.max(head, Math.floor(present.now)), branches?.branches.length ?? 1);
}
