import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { elementAt } from '#base/assert.ts';
import type { Naming } from '#runtime/run/run-version.ts';
import {
  givenNameOf,
  inPlacingOrder,
  placeRun,
  type NamedVersion,
} from '#runtime/share/place-run.ts';
import { RUN_NAME_MAX } from '#protocol/saved-runs.ts';

interface Run extends NamedVersion {
  readonly contents: number;
}

const compare = (a: Run, b: Run) =>
  a.contents === b.contents && a.version.id === b.version.id ? 'equal' : 'different';
const withName = (run: Run, { name, ...version }: Naming): Run => ({
  ...run,
  name,
  version: { ...version, id: run.version.id },
});
const keyOf = ({ version, contents }: Run): string => `${version.id}/${contents}`;
const isCurrent = ({ version }: Run): boolean => version.isSuperseded !== true;

function restore(before: readonly Run[], file: readonly Run[]): readonly Run[] {
  let runs = before;
  for (const run of inPlacingOrder(file, compare)) {
    const { twin, naming, displaced } = placeRun(runs, run, compare, file);
    runs = runs.map((each) => {
      if (each === displaced?.run) return withName(each, displaced.naming);
      return each === twin && naming ? withName(each, naming) : each;
    });
    if (twin === undefined && naming) runs = [...runs, withName(run, naming)];
  }
  return runs;
}

function checkRestore(before: readonly Run[], file: readonly Run[]): readonly Run[] {
  const after = restore(before, file);
  const all = [...before, ...file];
  expect(new Set(after.map(({ name }) => name)).size).toBe(after.length);
  expect(after.filter(({ name }) => name.length > RUN_NAME_MAX)).toEqual([]);
  // Each version is there exactly once.
  expect(after.map(keyOf).toSorted()).toEqual([...new Set(all.map(keyOf))].toSorted());
  for (const id of new Set(all.map(({ version }) => version.id))) {
    const versions = all.filter(({ version }) => version.id === id);
    const last = Math.max(...versions.map(({ version }) => version.editedAt ?? 0));
    const current = after.filter((run) => run.version.id === id && isCurrent(run));
    const earlier = before.find((run) => run.version.id === id && isCurrent(run));
    expect(current).toMatchObject([{ version: { editedAt: last } }]);
    if (earlier) expect(current).toMatchObject([{ name: earlier.name }]);
  }
  expect(restore(after, file)).toEqual(after);
  return after;
}

const NAMES = ['Demo', 'Demo (2)', 'x'.repeat(RUN_NAME_MAX)];
const move = fc.record({
  type: fc.constantFrom('new', 'edit', 'edit', 'backup', 'save', 'restore', 'restore'),
  machine: fc.nat(2),
  choice: fc.nat(50),
  // Edits can return to earlier contents.
  contents: fc.nat(3),
});

it('gives each name to the last edit, and neither loses nor multiplies a version', async () => {
  const property = fc.property(fc.array(move, { minLength: 20, maxLength: 60 }), (moves) => {
    const machines: (readonly Run[])[] = [[], [], []];
    const files: (readonly Run[])[] = [[]];
    for (const [step, { type, machine, choice, contents }] of moves.entries()) {
      const runs = elementAt(machines, machine);
      const current = runs.filter(isCurrent);
      const run = current[choice % current.length];
      const editedAt = step * 10_000;
      const name = elementAt(NAMES, choice % NAMES.length);
      if (type === 'new' && runs.every((each) => each.name !== name))
        machines[machine] = [...runs, { name, contents, version: { id: `${step}`, editedAt } }];
      else if (type === 'edit' && run) {
        const edited = { ...run, contents, version: { ...run.version, editedAt } };
        // The user does not keep a superseded version that is the same again.
        const others = runs.filter((each) => each !== run && keyOf(each) !== keyOf(edited));
        machines[machine] = [...others, edited];
      } else if (type === 'backup') files.push(runs);
      else if (type === 'save' && run) files.push([run]);
      else if (type === 'restore')
        machines[machine] = checkRestore(runs, elementAt(files, choice % files.length));
    }
    // A fresh machine gets the same names, so that a lecture's link works there.
    const namesOf = (runs: readonly Run[]) =>
      runs.map((run) => [keyOf(run), run.name, givenNameOf(run)].join()).toSorted();
    for (const runs of machines) expect(namesOf(restore([], runs))).toEqual(namesOf(runs));
  });
  await fc.assert(property, { seed: 165, numRuns: 150 });
});
