/** How the operator compares a member's data with the kept data, and which side it chooses. */

import type { COMPARISON_STEPS } from '#analysis/findings/procedures/comparison-steps.ts';
import type { Machine } from '#node/cli/diagnose/procedures/testing/machine.ts';
import {
  nothingToDo,
  type Desk,
  type Objection,
  type Reading,
} from '#node/cli/diagnose/procedures/testing/desk.ts';

type Attempt = (machine: Machine, desk: Desk) => Promise<Objection | undefined>;

const onEach =
  (attempt: Attempt): Reading =>
  async (desk) =>
    (await Promise.all(desk.on.map((machine) => attempt(machine, desk)))).find(Boolean);

/** The operator skips the listings for a member whose database cannot be read. */
const onReadable = (attempt: Attempt): Reading =>
  onEach(async (machine, desk) =>
    desk.notesOn(machine).isReadable === true ? attempt(machine, desk) : undefined,
  );

const succeed: Attempt = async (machine, desk) => {
  const { isOk, output } = await desk.run(machine);
  return isOk ? undefined : { reason: output.slice(-200) };
};

const listKept = onReadable((machine, desk) => desk.insist(() => succeed(machine, desk)));

const findLast = (kept: string): Reading =>
  onEach(async (machine, desk) => {
    const lines = (await desk.run(machine)).stdout.split('\n');
    const notes = desk.notesOn(machine);
    if (lines.some((line) => line === desk.values.get(kept))) return undefined;
    if (notes.isReadable === true && lines.includes(machine.database))
      notes.rescue = 'rebuild-from-member';
    else if (
      notes.isReadable !== true &&
      !desk.incompleteWals.has(machine) &&
      lines.some((line) => line.endsWith('.wal'))
    )
      notes.rescue = 'replay-wal';
    return undefined;
  });

/** The operator gives up a member's data, unless only that side has the last key. */
function accept(desk: Desk, candidates = desk.on): Promise<Objection | undefined> {
  for (const alternative of ['rebuild-from-member', 'replay-wal'] as const) {
    const subject = candidates.find((one) => desk.notesOn(one).rescue === alternative);
    if (subject === undefined) continue;
    return Promise.resolve({ reason: 'the kept data lacks the last key', alternative, subject });
  }
  for (const machine of desk.on) {
    const { result } = desk.notesOn(machine);
    if (result !== undefined) desk.disclosures.push({ machine: machine.name, result });
  }
  return Promise.resolve(undefined);
}

export const COMPARISON_READINGS: Record<keyof typeof COMPARISON_STEPS, Reading> = {
  // The operator is never sure, so it takes the optional steps too.
  askHistory: nothingToDo,
  makeScratch: onEach(succeed),
  unpackOwn: onEach(async (machine, desk) => {
    if (!(await machine.shell(`ls ${machine.dataDir}/member`)).isOk) return undefined;
    const notes = desk.notesOn(machine);
    notes.isReadable = (await desk.run(machine)).isOk;
    if (!notes.isReadable) notes.result = 'unknown';
    return undefined;
  }),
  unpackDatabase: onReadable(succeed),
  unpackSnapshot: onReadable(succeed),
  unpackSaved: onReadable(succeed),
  listOwn: onReadable(async (machine, desk) => {
    const notes = desk.notesOn(machine);
    notes.isReadable = (await desk.run(machine)).stdout.includes('"Count"');
    if (!notes.isReadable) notes.result = 'unknown';
    return undefined;
  }),
  listChosen: listKept,
  compareKeys: onReadable(async (machine, desk) => {
    const { stdout } = await desk.run(machine);
    desk.notesOn(machine).isBehind = /^Only in the kept data: [1-9]/m.test(stdout);
    const result = /^Result: (.*)/m.exec(stdout)?.[1];
    if (result !== 'identical' && result !== 'later changes')
      desk.notesOn(machine).result = result === 'diverged' ? 'differs' : 'unknown';
    return undefined;
  }),
  findLastInSaved: findLast('saved-snapshot'),
  findLastInSnapshot: findLast('snapshot-file'),
  // The operator takes the default, which never drops a running cluster's writes.
  acceptCluster: (desk) =>
    accept(
      desk,
      desk.on.filter((one) => desk.notesOn(one).isBehind !== true),
    ),
  acceptChosen: accept,
};
