/** State of the data views: the open view and the commands they have run. */

import { equalBytes, type Bytes } from '#base/bytes.ts';
import type { StoredChange, StoredKey } from '#protocol/data/data.ts';
import type { DataView } from '#protocol/data/data-view.ts';
import type { ConditionalPut } from '#protocol/data/key-commands.ts';
import type { CancelReason, ChangeOutcome } from '#protocol/remote.ts';
import {
  shownOutput,
  type RecordedOutput,
  type TimelineState,
} from '#web/store/terminal/recorded-output.ts';
import { EMPTY_TERMINAL } from '#web/store/terminal/terminal-history.ts';
import type { Drafts } from '#web/store/drafts.ts';

/** The version of a key that a put is based on. Its mod revision is 0 if the key did not exist. */
export type BaseVersion = Pick<
  StoredKey,
  'modRevision' | 'lease' | 'value' | 'size' | 'isValueOmitted'
>;

/**
 * Returns whether two versions of a key differ although they have the same mod revision. That
 * happens after a cluster is recreated or restored, and between branches of a simulated run.
 */
export function repeatsRevision(a: BaseVersion, b: BaseVersion): boolean {
  if (a.modRevision !== b.modRevision) return false;
  if (a.lease !== b.lease) return true;
  if (a.isValueOmitted === true || b.isValueOmitted === true) return false;
  // Reads truncate long values.
  const length = Math.min(a.value.length, b.value.length);
  return a.size !== b.size || !equalBytes(a.value.subarray(0, length), b.value.subarray(0, length));
}

export interface RemotePut extends ConditionalPut {
  readonly base?: BaseVersion;
  /** Whether the user chose to skip the comparison. */
  readonly isOverwrite?: boolean;
  readonly isRestore?: true;
}

/** The settings of the Data tab when a command started. */
interface Sender {
  /** `NAME:PASSWORD`, or empty for no user. */
  readonly login: string;
  readonly member: string | undefined;
  /** The member that the user had picked, if any. */
  readonly chosen: string | undefined;
}

export interface RunPurpose {
  /** The text of "Run commands as". Unlike the login, it outlasts `auth disable`. */
  readonly runAs?: string;
  readonly sender?: Sender;
  /** Set if the command puts a key on a real cluster. */
  readonly put?: RemotePut;
  /** Set if a form puts this key in the simulator. */
  readonly formKey?: Bytes;
  /** Set if the command only gets a key. */
  readonly readsKey?: true;
  /** Set if the key list shows the command's output. */
  readonly listsKeys?: true;
  /** Set if the command starts a member's process instead of sending a request. */
  readonly startsMember?: true;
}

/** A command run by a data view, with its output. */
export interface RunState extends RecordedOutput, RunPurpose {
  readonly id: number;
  readonly view: DataView;
  /** Name of its terminal in the simulation worker. */
  readonly terminal: string;
  readonly line: string;
  readonly outcome?: ChangeOutcome;
}

export type RunStatus = 'busy' | 'ok' | 'failed' | 'conflict' | 'unknown' | 'not-sent';

export function statusOf({ output: { busy, code = 0 }, outcome }: RunState): RunStatus {
  if (busy) return 'busy';
  const type = outcome?.type;
  if (type === 'conflict' || type === 'unknown' || type === 'not-sent') return type;
  return code === 0 ? 'ok' : 'failed';
}

export const cancelReasonOf = ({ outcome }: RunState): CancelReason | undefined =>
  outcome?.type === 'not-sent' ? outcome.reason : undefined;

/** Returns whether a put's comparison would miss a change that these keys show. */
export const missesChange = (
  { key, base, isOverwrite }: RemotePut,
  read: readonly StoredKey[],
): boolean =>
  base !== undefined &&
  isOverwrite !== true &&
  read.some((stored) => equalBytes(stored.key, key) && repeatsRevision(stored, base));

/** Returns whether a command repeats an attempt that may have been applied, or still may be. */
export function followsUnknown({ runs }: DataState, { id, line, put }: RunState): boolean {
  const isSameChange = (other: RunState): boolean =>
    put === undefined
      ? other.line === line
      : other.put?.modRevision === put.modRevision && equalBytes(other.put.key, put.key);
  const statuses = runs.filter((run) => run.id <= id && isSameChange(run)).map(statusOf);
  return statuses.lastIndexOf('unknown') > statuses.lastIndexOf('ok');
}

/** A change to a key, from which the user opens that key's history. */
export type HistoryLink = Pick<StoredChange, 'key' | 'modRevision' | 'tombstone'>;

export interface DataState {
  readonly view: DataView;
  /** Member to query and send commands to. Defaults to the selected member or the leader. */
  readonly member: string | undefined;
  /** Set until the Keys view has opened this history. */
  readonly historyLink?: HistoryLink | undefined;
  /** Oldest first. */
  readonly runs: readonly RunState[];
}

export const INITIAL_DATA_STATE: DataState = { view: 'keys', member: undefined, runs: [] };

/**
 * Maximum number of concurrent commands. Each has its own terminal, so a hung command does not
 * block the others.
 */
const SLOTS = 10;
/** Maximum number of commands retained. */
const RUNS_MAX = 40;

/**
 * Adds a command. If all terminals are busy, `interrupted` names the one whose command must be
 * interrupted.
 */
export function withRun(
  data: DataState,
  view: DataView,
  line: string,
  purpose?: RunPurpose,
): { readonly data: DataState; readonly run: RunState; readonly interrupted: string | undefined } {
  const names = Array.from({ length: SLOTS }, (_, i) => `data-${i + 1}`);
  const busy = data.runs.filter(({ output }) => output.busy);
  const free = names.find((name) => !busy.some(({ terminal }) => terminal === name));
  const interrupted = free === undefined ? busy[0]?.terminal : undefined;
  const terminal = free ?? interrupted ?? 'data-1';
  const run = {
    id: (data.runs.at(-1)?.id ?? 0) + 1,
    view,
    terminal,
    line,
    ...purpose,
    output: { ...EMPTY_TERMINAL, busy: true },
    versions: [],
  };
  return { data: { ...data, runs: [...data.runs, run].slice(-RUNS_MAX) }, run, interrupted };
}

/** Changes a terminal's latest command. Returns `data` unchanged if there is none. */
export function withChangedRun(
  data: DataState,
  terminal: string,
  change: (run: RunState) => RunState,
): DataState {
  const at = data.runs.findLastIndex((run) => run.terminal === terminal);
  const run = data.runs[at];
  return run === undefined ? data : { ...data, runs: data.runs.with(at, change(run)) };
}

/**
 * Returns the current user's latest matching command whose newest output applies at the displayed
 * time.
 */
export const lastShownRun = (
  state: TimelineState & { readonly data: DataState; readonly drafts: Drafts },
  matches: (run: RunState) => boolean,
): RunState | undefined =>
  state.data.runs.findLast(
    (run) =>
      matches(run) && run.runAs === state.drafts.runAs && shownOutput(run, state) === run.output,
  );
