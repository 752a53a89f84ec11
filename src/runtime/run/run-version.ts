/** Identifies a run across browsers, and dates its last edit. */

import type { SavedRun } from '#protocol/saved-runs.ts';

/** The part of a run's summary (retention.ts) that dates it. */
interface DatedRun extends Pick<SavedRun, 'changedAt' | 'isUndated' | 'origin'> {
  readonly isShared: boolean;
  readonly isChanged: boolean;
}

/** The facts that decide which version of a run has its name (place-run.ts). Files carry them. */
export interface RunVersion {
  /** The same for all versions of a run, in every browser. */
  readonly id: string;
  /** In ms since 1970. Undefined for an unedited run from a file that had no date. */
  readonly editedAt?: number | undefined;
  /** The name that the user gave the run, if the page has had to give it a different one. */
  readonly givenName?: string | undefined;
  /** Whether it has lost its name to a later version. */
  readonly isSuperseded?: boolean | undefined;
}

/** A run's name, and its version when it got that name. Any tab may write it. */
export interface Naming extends Omit<RunVersion, 'id'> {
  readonly name: string;
}

/** Returns when the user last changed or renamed a run, if that is known. */
export function editedAtOf(run: DatedRun, naming: Naming | undefined): number | undefined {
  // Earlier releases listed the time at which a file was opened.
  const isUndated = run.isUndated ?? (run.isShared && run.origin.type === 'file');
  return isUndated && !run.isChanged
    ? naming?.editedAt
    : Math.max(run.changedAt, naming?.editedAt ?? 0);
}

/** Returns the date of a new edit, which follows the previous one even if a clock is wrong. */
export const nextEditAt = (run: DatedRun, naming: Naming | undefined, now: number): number =>
  Math.max(now, (editedAtOf(run, naming) ?? 0) + 1);

/** @param id the run's identity, which the summary of an earlier release lacks */
export function versionOf(
  {
    name,
    naming,
    ...run
  }: DatedRun & { readonly name: string; readonly naming?: Naming | undefined },
  id: string,
): RunVersion {
  const editedAt = editedAtOf(run, naming);
  // An edit to a superseded version makes it a run of its own, under the name that it has.
  const isRevived = naming?.isSuperseded === true && naming.editedAt !== editedAt;
  if (naming?.name !== name || isRevived) return { id, editedAt };
  return { id, editedAt, givenName: naming.givenName, isSuperseded: naming.isSuperseded };
}

/** Gives a new run the identity and the date of its file. */
export const withVersion = <T extends DatedRun>(run: T, version: RunVersion | undefined): T =>
  version === undefined
    ? run
    : {
        ...run,
        lineage: version.id,
        changedAt: version.editedAt ?? run.changedAt,
        isUndated: version.editedAt === undefined,
      };
