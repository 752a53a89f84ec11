/** A run as a link or a file carries it. */

import type { ActionSpan } from '#runtime/run/actions.ts';
import type { BranchState } from '#runtime/run/branches.ts';
import type { RunHead } from '#runtime/run/run-head.ts';
import type { StatedVersion } from '#runtime/run/run-version.ts';
import type { RunSettings } from '#runtime/run/stored-run.ts';
import type { SharedBookmark } from '#runtime/share/shared-bookmarks.ts';
import type { RunSpec } from '#sim/commands/spec.ts';
import type { ViewOptions } from '#protocol/shared-run.ts';

export interface RunExport {
  readonly spec: RunSpec;
  /** Undefined if the run has not started or was written by hand. */
  readonly head: RunHead | undefined;
  readonly view: ViewOptions;
  /** Omitted if there are none. */
  readonly bookmarks?: readonly SharedBookmark[];
  /** Omitted if there are none. */
  readonly actions?: readonly ActionSpan[];
  /** The saved state, in files only (see shared-state.ts). */
  readonly state?: string | undefined;
  /** Set if it comes from a trace file, which records only a part of a run. */
  readonly isTrace?: true;
  /** This and the following fields are only in files from format 3 on. */
  readonly name?: string | undefined;
  /** All branches and their bookmarks. The fields above describe the current one. */
  readonly branches?: BranchState | undefined;
  readonly breakpoints?: RunSettings['breakpoints'] | undefined;
  /** From format 4 on. It has `edits` from format 5 on. */
  readonly version?: StatedVersion | undefined;
}
