/**
 * Reads storage format 1, which consists of `slot-N` files. Each has a 512-byte header that names
 * its content:
 * - `spec`: engine, seed and options
 * - `commands`: append-only, each with a CRC
 * - `present`: two cells written alternately, so one survives a torn write
 * - `checkpoint-N`: the latest two checkpoints
 * - `branches` (optional)
 * - `origin` (optional): the first checkpoint of a run that started from non-empty disks
 */

import { EMPTY_BYTES, type Bytes } from '#base/bytes.ts';
import { DecodeError, Reader } from '#base/codec.ts';
import { crc32c } from '#base/crc32c.ts';
import { decodePlain } from '#base/serializable.ts';
import { branchesFrom } from '#runtime/run/branches.ts';
import { unseal, unsealCheckpoint } from '#runtime/run/checksummed.ts';
import { intact } from '#runtime/run/repair.ts';
import type { StoredPosition, StoredCheckpoint, StoredRun } from '#runtime/run/stored-run.ts';
import { decodeRunSpec, validateRunSpec } from '#sim/commands/spec.ts';

const HEADER_BYTES = 512;
const MAGIC = 0x65506731;
const CELL_BYTES = 64;

type Files = ReadonlyMap<string, Bytes>;

/**
 * Returns the run stored in these slots, or undefined if there is none.
 * @throws DecodeError if the run is unusable
 */
export function readVersion1(slots: Files): StoredRun | undefined {
  const { files, damaged } = namedFiles(slots);
  const read = (name: string): Bytes => files.get(name) ?? EMPTY_BYTES;
  if (!files.has('spec')) {
    if (damaged === 0) return undefined;
    throw new DecodeError(`the names of ${damaged} stored files are damaged`);
  }
  const decoded = decodeRunSpec(unseal(read('spec'), 'the stored options'));
  if (decoded.type === 'error')
    throw new DecodeError(`the stored run: ${decoded.where} ${decoded.message}`.trim());
  const checked = validateRunSpec({ ...decoded.spec, commands: readCommands(read('commands')) });
  if (checked.type === 'error')
    throw new DecodeError(`the stored commands: ${checked.where} ${checked.message}`.trim());
  const { spec } = checked;
  const present = readPresent(read('present'));
  const first = intact(() => unsealCheckpoint(read('origin'), 'origin'));
  const checkpoint = newestCheckpoint(files, present.played) ?? first;
  if (files.has('origin') && checkpoint === undefined)
    throw new DecodeError('the first checkpoint of the run cannot be read');
  const origin = files.has('origin') ? (first ?? checkpoint) : undefined;
  // If this record is corrupt, the other branches are lost but the run still loads.
  const branches = files.has('branches')
    ? intact(() => branchesFrom(decodePlain(unseal(read('branches'), 'branches')), spec))
    : undefined;
  return { spec, present, checkpoint, newest: checkpoint, origin, branches, takeOver: undefined };
}

/**
 * Indexes the slots by name. If the tab closed while replacing a slot, two have the same name and
 * the newer one wins.
 */
function namedFiles(slots: Files): { readonly files: Files; readonly damaged: number } {
  const found = new Map<string, { readonly generation: number; readonly content: Bytes }>();
  let damaged = 0;
  for (const slot of slots.values()) {
    const header = intact(() => readHeader(slot));
    if (header === undefined) {
      // An unfinished replacement has an all-zero header, and a freed slot is empty.
      if (slot.subarray(0, HEADER_BYTES).some((byte) => byte !== 0)) damaged++;
    } else if (header.generation > (found.get(header.name)?.generation ?? -1))
      found.set(header.name, {
        generation: header.generation,
        content: slot.subarray(HEADER_BYTES),
      });
  }
  return { files: new Map([...found].map(([name, { content }]) => [name, content])), damaged };
}

function readHeader(slot: Bytes): { readonly generation: number; readonly name: string } {
  const r = new Reader(slot.subarray(0, HEADER_BYTES));
  const [magic, crc, body] = [r.u32(), r.u32(), r.bytes()];
  if (magic !== MAGIC || crc32c(body) !== crc) throw new DecodeError('no header');
  const inner = new Reader(body);
  return { generation: inner.varint(), name: inner.text() };
}

function readPresent(bytes: Bytes): StoredPosition {
  const cells = [0, 1].flatMap(
    (cell) =>
      intact(() => readCell(bytes.subarray(cell * CELL_BYTES, (cell + 1) * CELL_BYTES))) ?? [],
  );
  const newest = cells.sort((a, b) => b.sequence - a.sequence)[0];
  if (newest === undefined) throw new DecodeError('the stored state cannot be read');
  return newest.present;
}

function readCell(cell: Bytes): { readonly sequence: number; readonly present: StoredPosition } {
  const r = new Reader(unseal(new Reader(cell).bytes(), 'cell'));
  const [sequence, now, played] = [r.varint(), r.varint(), r.varint() - 1];
  r.varint(); // Skip the members' disk position, which is no longer used.
  return { sequence, present: { now, played, paused: r.bool() } };
}

/** Ignores a torn final record, because its command had not been accepted when the tab closed. */
function readCommands(bytes: Bytes): unknown[] {
  const r = new Reader(bytes);
  const commands: unknown[] = [];
  while (!r.done) {
    const record = intact(() => r.bytes());
    if (record === undefined) break;
    const plain = decodePlain(unseal(record, `stored command ${commands.length + 1}`));
    if (!Array.isArray(plain))
      throw new DecodeError(`stored command ${commands.length + 1} is not a pair`);
    // Array.isArray narrows to any[]. The whole spec is validated later.
    commands.push({ at: plain[0] as unknown, command: plain[1] as unknown });
  }
  return commands;
}

/** Skips corrupt checkpoints, which only makes the replay longer. */
function newestCheckpoint(files: Files, played: number): StoredCheckpoint | undefined {
  const whole = [...files].flatMap(([name, sealed]) =>
    name.startsWith('checkpoint-') ? (intact(() => unsealCheckpoint(sealed, name)) ?? []) : [],
  );
  return whole.filter(({ at }) => at <= played).sort((a, b) => b.at - a.at)[0];
}
