import { expect, it } from 'vitest';
import type { BranchState } from '#runtime/run/branches.ts';
import { runsToFile, runToFile, shareRun } from '#runtime/share/export-run.ts';
import { FILE_CHARACTERS_MAX, FileRoom } from '#runtime/share/file-size.ts';
import { parseRuns, parseSharedRun } from '#runtime/share/parse-run.ts';
import { newRunSpec, type TimedCommand } from '#sim/commands/spec.ts';
import { defaultRunOptions } from '#sim/run/options.ts';

const heal = (at: number): TimedCommand => ({ at, command: { type: 'heal' } });
const spec = { ...newRunSpec(1, defaultRunOptions()), commands: [heal(10), heal(30)] };
const side = { id: 1, name: 'Side', parent: undefined, forkedAt: 0, head: 50 };
const current = { id: 4, name: '', parent: 1, forkedAt: 15, head: 60, commands: spec.commands };
const branches: BranchState = {
  current: 4,
  branches: [{ ...side, commands: [heal(10), heal(20)], actions: [{ from: 10, to: 20 }] }, current],
  bookmarks: [{ id: 1, branch: 1, at: 25, name: 'Here' }],
};
const breakpoints = [{ id: 1, condition: 'term > 2', enabled: false }];
const run = { spec, head: undefined, view: {}, name: 'Demo', branches, breakpoints };
const file = runToFile(spec, run);

it('reads a file of format 3 as it was written', () => {
  expect(file).toContain('"etcd-playground run": 3');
  expect(parseSharedRun(file)).toEqual({ type: 'ok', run: { ...run, bookmarks: [] } });
});

it.each([
  ['"id":4', '"id":1', 'branches.1.id'],
  ['"parent":1', '"parent":4', 'branches.1.parent'],
  ['"name":"Side"', '"name":"Side","parent":4', 'branches.0.parent'],
  ['"current":true', '"commands":[]', 'branches ('],
  ['"shared":1', '"shared":3', 'branches.0.shared'],
  ['{"at":20,', '{"at":5,', 'branches.0.commands'],
  ['{"at":20,', '{"at":-1,', 'branches.0.commands.0.at'],
  ['"head":50', '"head":"50"', 'branches.0.head'],
  ['"Side"', `"${'x'.repeat(61)}"`, 'branches.0.name'],
  ['"Demo"', '7', 'name'],
  ['term > 2', 'term >', 'breakpoints.0.condition'],
])('rejects %s changed to %s, and says where', (good, bad, where) => {
  const read = parseSharedRun(file.replace(good, bad));
  expect(read.type === 'error' && read.where.slice(0, where.length)).toBe(where);
});

it.each([
  [runsToFile([]), 'runs'],
  [runsToFile([file]).replace('runs": 1', 'runs": 4'), 'etcd-playground runs'],
  [runsToFile([file]).replace('runs": 1', 'runs": 2, "plans": {}'), 'plans'],
])('rejects a list of runs that is empty or newer (%#)', (text, where) => {
  expect(parseRuns(text)).toMatchObject({ type: 'error', where });
});

it('still shares the link and the current branch if the whole run is too large', () => {
  const huge = { ...side, name: 'x'.repeat(FILE_CHARACTERS_MAX), commands: [] };
  const shared = shareRun(spec, { ...run, branches: { current: 4, branches: [huge, current] } });
  expect(shared.fragment).toBeDefined();
  expect(shared.contents).toMatchObject({ branches: 1, isCut: true });
  expect(parseSharedRun(shared.file)).toMatchObject({ run: { spec, name: 'Demo' } });
});

it('leaves room for a small run after refusing a large one', () => {
  const room = new FileRoom('x'.repeat(FILE_CHARACTERS_MAX - 5));
  expect(['中文', 'abc', 'abc'].map((part) => room.take(part))).toEqual([false, true, false]);
});
