/** Reads a run from its records (store.ts), and leaves out those that a replay can replace. */

import * as v from 'valibot';
import { EMPTY_BYTES, fromUtf8, type Bytes } from '#base/bytes.ts';
import { DecodeError, Reader } from '#base/codec.ts';
import { decodeAs, decodePlain } from '#base/serializable.ts';
import { branchesFrom, BranchTree, type BranchState } from '#runtime/run/branches.ts';
import { unsealCheckpoint } from '#runtime/run/checksummed.ts';
import type { PackedCheckpoints } from '#runtime/run/packed-checkpoints.ts';
import { fitOf, intact, reconcile } from '#runtime/run/repair.ts';
import type {
  EngineHandover,
  RunSettings,
  StoredCheckpoint,
  StoredPosition,
  StoredRun,
} from '#runtime/run/stored-run.ts';
import { ENGINE_VERSION } from '#sim/run/engine-version.ts';
import { decodeRunSpec, validateRunSpec, type RunSpec } from '#sim/commands/spec.ts';

type Records = ReadonlyMap<string, Bytes>;

export const FORMAT_VERSION = '4';
/** It has no packed checkpoints. Like format 3, it splits the feed (stored-feed.ts). */
export const UNPACKED_FORMAT_VERSION = '2';
/** It has had a bookmark that is not plain, whose texts a reader of format 4 would drop. */
export const SLIDES_FORMAT_VERSION = '5';
const READABLE_FORMATS = [UNPACKED_FORMAT_VERSION, '3', FORMAT_VERSION, SLIDES_FORMAT_VERSION];
/** Number of commands per record. */
export const COMMANDS_PER_RECORD = 100;

const positionSchema = v.object({ now: v.number(), played: v.number(), paused: v.boolean() });

export const formatOf = (records: Records): string => fromUtf8(records.get('form') ?? EMPTY_BYTES);

/** Returns the number of command records before the first missing one. */
export function commandParts(records: Records): number {
  let parts = 0;
  while (records.has(`commands-${parts}`)) parts++;
  return parts;
}

/** @throws DecodeError if the run is unusable, or if opening it would erase a part of it */
export function readRecords(records: Records, packed: PackedCheckpoints): StoredRun {
  const form = formatOf(records);
  if (records.has('form') && !READABLE_FORMATS.includes(form))
    throw new DecodeError(`it was saved by a newer version, in format ${form}`);
  const { written, parts } = readSpec(records);
  const listed = readBranches(records.get('branches'), written);
  const { commands, branches } = reconcile(written.commands, listed);
  const stored = readPosition(records.get('present'));
  const isMixed = commands !== written.commands || branches !== listed;
  let isRepaired = isMixed || !records.has('form') || parts < commandParts(records);

  const takeOver = intact(() => readTakeOver(records.get('engine')));
  const large = packed.read(records);
  const checkpointOf = (name: string): StoredCheckpoint | undefined => {
    const sealed = records.get(name);
    return sealed === undefined ? large.get(name) : intact(() => unsealCheckpoint(sealed, name));
  };
  const matching = (name: string): StoredCheckpoint | undefined => {
    if (!records.has(name) && !large.has(name)) return undefined;
    const found = checkpointOf(name);
    const fit = found && fitOf(found, commands, branches);
    if (fit?.type === 'fits') return found;
    if (fit?.type === 'ambiguous') {
      // Without a sign of damage, the replay must be quick and give the same state.
      const isCheap = fit.isShort && written.engine === ENGINE_VERSION && takeOver === undefined;
      return isCheap || isRepaired ? undefined : found;
    }
    // A record that is only outdated ends the commands early, but a missing one has lost them.
    const isMissing =
      fit === undefined
        ? !records.has(`commands-${parts}`) && records.has(`commands-${parts + 1}`)
        : fit.applied > written.commands.length &&
          written.commands.length === parts * COMMANDS_PER_RECORD &&
          !(branches?.branches ?? []).some((branch) => branch.commands.length >= fit.applied);
    if (isMissing) throw new DecodeError(`the record commands-${parts} is missing`);
    isRepaired = true;
    return undefined;
  };
  const first = records.get('origin');
  const origin = first && unsealCheckpoint(first, 'origin');
  const stood = matching('standing');
  const checkpoint = matching('checkpoint') ?? takeOver?.from ?? origin;
  const at = checkpoint?.at ?? -1;
  isRepaired ||= stored === undefined || (records.has('engine') && takeOver === undefined);
  const end = Math.max(
    new BranchTree(branches).current.head,
    commands.at(-1)?.at ?? 0,
    stood?.at ?? 0,
  );
  const present = stored ?? { now: end, played: end, paused: true };
  const settings = records.get('settings');
  return {
    spec: { ...written, commands },
    // After a refused rewind, earlier releases could store a position before the checkpoint.
    present: at > present.played ? { ...present, now: at, played: at } : present,
    checkpoint,
    newest: stood !== undefined && stood.at > at ? stood : checkpoint,
    origin,
    branches,
    takeOver,
    // Written by RunStore.settings.
    ...(settings !== undefined && { settings: decodeAs<RunSettings>(settings) }),
    ...(isRepaired && { isRepaired }),
  };
}

/** Also returns how many records the commands came from. */
function readSpec(records: Records): { readonly written: RunSpec; readonly parts: number } {
  const decoded = decodeRunSpec(records.get('spec') ?? EMPTY_BYTES);
  if (decoded.type === 'error')
    throw new DecodeError(`the stored run: ${decoded.where} ${decoded.message}`.trim());
  const commands: unknown[] = [];
  let parts = 0;
  // The records after one that is not full belong to a write that the browser refused.
  while (commands.length === parts * COMMANDS_PER_RECORD && records.has(`commands-${parts}`)) {
    const name = `commands-${parts++}`;
    const some = decodePlain(records.get(name) ?? EMPTY_BYTES);
    if (!Array.isArray(some)) throw new DecodeError(`the record ${name} is not a list`);
    // Array.isArray narrows to any[].
    commands.push(...(some as readonly unknown[]));
  }
  const checked = validateRunSpec({ ...decoded.spec, commands });
  if (checked.type === 'error')
    throw new DecodeError(`the stored commands: ${checked.where} ${checked.message}`.trim());
  return { written: checked.spec, parts };
}

function readPosition(bytes: Bytes | undefined): StoredPosition | undefined {
  const position = bytes && intact(() => decodePlain(bytes));
  return v.is(positionSchema, position) ? position : undefined;
}

/** @throws DecodeError if a branch is unusable, because opening the others would erase it */
function readBranches(bytes: Bytes | undefined, spec: RunSpec): BranchState | undefined {
  if (bytes === undefined) return undefined;
  const branches = branchesFrom(decodePlain(bytes), spec);
  if (branches === undefined) throw new DecodeError('one of its branches cannot be read');
  return branches;
}

function readTakeOver(bytes: Bytes | undefined): EngineHandover | undefined {
  if (bytes === undefined) return undefined;
  const r = new Reader(bytes);
  return {
    by: r.text(),
    isPastLost: r.bool(),
    from: r.done ? undefined : unsealCheckpoint(r.bytes(), 'engine'),
  };
}
