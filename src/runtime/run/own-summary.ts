/**
 * A run's own copy of its summary. Any tab can write the list, but only the run's owner can write
 * this record (ownership.ts), and it does so together with the changes that it describes.
 *
 * Earlier releases neither write nor update the record, so it counts only if no other tab has owned
 * the run since. Otherwise, the run's contents decide.
 */

import type { Bytes } from '#base/bytes.ts';
import { asSerializable, decodeAs, encodePlain } from '#base/serializable.ts';
import { readRun } from '#runtime/run/owned-run.ts';
import { OWNER_PREFIX } from '#runtime/run/ownership.ts';
import { hasWork, type RunSummary } from '#runtime/run/retention.ts';
import { hasRealData } from '#runtime/run/run-details.ts';
import { holdsRun } from '#runtime/run/store.ts';
import type { StoredRun } from '#runtime/run/stored-run.ts';
import type { RecordStorage } from '#runtime/workers/environment.ts';

const FORMAT_VERSION = 1;

interface SummaryRecord {
  readonly form: number;
  /** The owner that wrote it. */
  readonly owner: number;
  readonly summary: RunSummary;
}

/** The records that show a run's work and keys. Checkpoints add nothing, and can be huge. */
const OUTLINE = ['form', 'spec', 'commands-', 'branches', 'present', 'settings'];

export const encodeSummary = (summary: RunSummary, owner: number): Bytes =>
  encodePlain(asSerializable({ form: FORMAT_VERSION, owner, summary }));

async function readRecord(records: RecordStorage): Promise<SummaryRecord | undefined> {
  const bytes = (await records.read('summary')).get('summary');
  try {
    const record = bytes && decodeAs<SummaryRecord>(bytes); // Written by `encodeSummary`.
    return record?.form === FORMAT_VERSION ? record : undefined;
  } catch {
    return undefined;
  }
}

/** Returns undefined if the run cannot be read. */
async function readOutline(records: RecordStorage): Promise<StoredRun | undefined> {
  // Reading a run of the first release would migrate it.
  if (!(await holdsRun(records))) return undefined;
  const parts = await Promise.all(OUTLINE.map((prefix) => records.read(prefix)));
  const outline = new Map(parts.flatMap((part) => [...part]));
  const stored = await readRun({ ...records, read: () => Promise.resolve(outline) });
  return stored.type === 'run' ? stored.run : undefined;
}

/** In doubt, it says yes: the run may have started with its commands or breakpoints. */
const mayHaveWork = ({ spec, branches, settings }: StoredRun): boolean =>
  spec.commands.length > 0 ||
  (branches?.bookmarks ?? []).length > 0 ||
  (branches?.branches ?? []).some(({ name, parent }) => name !== '' || parent !== undefined) ||
  (settings?.breakpoints ?? []).length > 0 ||
  settings?.note !== undefined;

/** Returns whether nothing of a run has been written. Earlier releases left `turn-N` records. */
export async function isEmptyRun(records: RecordStorage): Promise<boolean> {
  if (await holdsRun(records)) return false;
  const [stored, legacy] = await Promise.all([records.read(), records.readLegacyFiles()]);
  const isContent = (name: string): boolean =>
    !name.startsWith(OWNER_PREFIX) && !name.startsWith('turn-');
  return legacy.size === 0 && ![...stored.keys()].some(isContent);
}

/**
 * Returns a locked run's summary according to its own records.
 * @param listed supplies whatever they do not say
 * @param owner the latest owner that may have written the run
 */
export async function readOwnSummary(
  records: RecordStorage,
  listed: RunSummary,
  owner: number,
): Promise<RunSummary> {
  const record = await readRecord(records);
  // A write cannot record the size that it results in.
  if (record?.owner === owner)
    return { ...record.summary, bytes: listed.bytes || record.summary.bytes };
  const run = await readOutline(records);
  const isChanged = listed.isChanged || record?.summary.isChanged === true;
  const known = { ...listed, isChanged, name: '' };
  return {
    ...listed,
    isChanged: isChanged || (!hasWork(known) && (run === undefined || mayHaveWork(run))),
    hasRealData: run === undefined ? listed.hasRealData : hasRealData(run),
  };
}
