/** Reads the version of a stored run or a run file, and converts those of earlier releases. */

import { editsAt, hashId, merged, type Edits, type Version } from '#runtime/run/version.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';

export interface RunVersion extends Version {
  /** The name that the user gave the run, if a different run has that name here. */
  readonly givenName?: string | undefined;
}

/** A version as a file or the list has it. Earlier releases and unnamed runs have no `edits`. */
export interface StatedVersion extends Partial<RunVersion> {
  /** Set by earlier releases for a version that they listed under a dated name. */
  readonly isSuperseded?: boolean | undefined;
}

/** A run's name, and its version when it got that name. Any tab may write it. */
export interface Naming extends StatedVersion {
  readonly name: string;
}

/** The part of a run's summary (retention.ts) that its version depends on. */
interface EditedRun extends Pick<SavedRun, 'changedAt' | 'isUndated' | 'origin'> {
  readonly isShared: boolean;
  readonly isChanged: boolean;
  readonly lineage?: string | undefined;
  readonly edits?: Edits | undefined;
}

/** Earlier releases derived such an ID for a run that had none, which its name then identified. */
const DERIVED = 'contents-';

/**
 * Completes the version of an earlier release. Runs with different names could share an ID there,
 * and each remains a run of its own.
 * @param undated returns an editor that stands for the edits of a run without a date
 */
export function completed(name: string, stated: StatedVersion, undated: () => string): RunVersion {
  const { id = '', edits, editedAt, isSuperseded = false } = stated;
  const givenName = isSuperseded ? undefined : stated.givenName;
  if (edits !== undefined) return { id, edits, editedAt, givenName };
  return {
    id: hashId(`${id.startsWith(DERIVED) ? '' : id}/${givenName ?? name}`),
    edits: editedAt === undefined ? { [undated()]: 1 } : editsAt(editedAt),
    editedAt,
    givenName,
  };
}

/** Returns when the user last changed or renamed a run, if that is known. */
export function editedAtOf(run: EditedRun, naming: Naming | undefined): number | undefined {
  // Earlier releases listed the time at which a file was opened.
  const isUndated = run.isUndated ?? (run.isShared && run.origin.type === 'file');
  return isUndated && !run.isChanged
    ? naming?.editedAt
    : Math.max(run.changedAt, naming?.editedAt ?? 0);
}

/** Combines the edits of a run's name with those of its contents, which only its owner records. */
export function versionOf(
  run: EditedRun & { readonly name: string; readonly naming?: Naming | undefined },
): RunVersion {
  const { name, naming, lineage, edits } = run;
  const stated = {
    // An earlier release may have renamed the run since.
    ...(naming?.name === name && naming),
    id: naming?.id ?? lineage ?? '',
    ...(naming?.edits && { edits: naming.edits }),
    editedAt: editedAtOf(run, naming),
  };
  const version = completed(name, stated, () => `opened-${run.changedAt}`);
  if (edits === undefined) return version;
  return naming?.edits ? merged(version, { id: '', edits }) : { ...version, edits };
}

export const givenNameOf = (run: { name: string; version: RunVersion }): string =>
  run.version.givenName ?? run.name;

/** Gives a new run the date of its file. */
export const withVersion = <T extends EditedRun>(run: T, version: StatedVersion | undefined): T =>
  version === undefined
    ? run
    : {
        ...run,
        lineage: version.id,
        changedAt: version.editedAt ?? run.changedAt,
        isUndated: version.editedAt === undefined,
      };
