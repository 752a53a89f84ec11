// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { assertDefined } from '#base/assert.ts';
import { englishRuns } from '#i18n/en/runs.ts';
import type { Plan } from '#protocol/course/plan.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';
import { RunsDialog } from '#web/features/runs/RunsDialog.tsx';
import { createFrameTicker } from '#web/shared/hooks/frame-ticker.ts';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';
import { lessonView, testPlayground, update } from '#web/store/testing/test-playground.ts';

vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);

const RUN: SavedRun = {
  id: 'a',
  name: 'Staging',
  origin: { type: 'new' },
  members: 3,
  changedAt: 0,
  bytes: 2048,
  hasRealData: false,
  openIn: undefined,
  isStored: true,
};

async function showRuns(runs: readonly SavedRun[], plans: readonly Plan[] = []) {
  const playground = testPlayground();
  playground.controller.listRuns = async () => runs;
  playground.controller.listPlans = async () => plans;
  playground.actions.receive(update());
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => act(() => root.unmount()));
  const ticker = createFrameTicker(playground.clock, AbortSignal.abort());
  await act(async () =>
    root.render(
      <PlaygroundContext value={{ playground, ticker }}>
        <RunsDialog />
      </PlaygroundContext>,
    ),
  );
  return playground;
}

const field = (selector: string): HTMLInputElement =>
  assertDefined(document.querySelector<HTMLInputElement>(selector) ?? undefined, selector);
const rows = (): readonly Element[] => [...document.querySelectorAll('li')];

async function enter(input: HTMLInputElement, text: string): Promise<void> {
  await act(async () => {
    // React ignores a value that is set through the element's own setter.
    Reflect.set(HTMLInputElement.prototype, 'value', text, input);
    input.dispatchEvent(new Event('input', { bubbles: true }));
  });
  await act(async () =>
    input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true })),
  );
}

async function click(text: string): Promise<void> {
  const button = [...document.querySelectorAll('button')].find((each) => each.textContent === text);
  await act(async () => assertDefined(button, text).click());
}

it('says that a run was not renamed because it has been deleted', async () => {
  const { controller } = await showRuns([RUN]);
  controller.listRuns = async () => [];
  controller.renameRun = async () => false;
  await enter(field('li input'), 'Demo');
  expect(rows()).toEqual([]);
  expect(document.body.textContent).not.toContain('Renamed');
  expect(document.activeElement?.querySelector('[role=alert]')?.textContent).toContain(
    '“Staging” was not renamed, because it has been deleted',
  );
});

it('asks before it clears the name that keeps real keys', async () => {
  const { sent } = await showRuns([{ ...RUN, hasRealData: true }]);
  await enter(field('li input'), '');
  await click('Cancel');
  expect(field('li input').value).toBe('Staging');
  expect(document.activeElement).toBe(field('li input'));
  expect(sent.filter((call) => /^(rename|delete)Run/.test(call))).toEqual([]);
  await enter(field('li input'), '');
  await click('Delete run');
  expect(sent).toContain('deleteRun a');
});

it('renders a long list in portions, and filters all of it', async () => {
  await showRuns(Array.from({ length: 500 }, (_, id) => ({ ...RUN, id: `${id}`, name: `#${id}` })));
  expect(rows()).toHaveLength(30);
  await click('Show more (470 left)');
  expect(rows()).toHaveLength(60);
  expect(document.activeElement).toBe(rows()[30]);
  await enter(field('[type=search]'), '#499');
  expect(rows().map((row) => row.querySelector('strong')?.textContent)).toEqual(['#499']);
});

it.each([
  ['5 members', ['Demo 2']],
  [' demo  1', ['Demo 1']],
])('matches the number in the filter "%s" together with its word', async (text, names) => {
  await showRuns([
    { ...RUN, name: 'Demo 1', bytes: 5 },
    { ...RUN, id: 'b', name: 'Demo 2', members: 5, bytes: 1 },
  ]);
  await enter(field('[type=search]'), text);
  expect(rows().map((row) => row.querySelector('strong')?.textContent)).toEqual(names);
});

it('deletes only the unnamed runs that the question was about', async () => {
  const unnamed = { ...RUN, name: '' };
  const { controller } = await showRuns([unnamed, { ...RUN, id: 'b' }]);
  const deleteUnnamedRuns = (controller.deleteUnnamedRuns = vi.fn(async () => 1));
  await click('Delete unnamed runs');
  controller.listRuns = async () => [unnamed, { ...unnamed, id: 'b' }];
  await act(async () => window.dispatchEvent(new Event('focus')));
  await click('Delete 1 unnamed run');
  expect(deleteUnnamedRuns).toHaveBeenCalledWith(['a']);
});

it.each([
  [{ name: 'leader-killed' }, englishRuns.useLink],
  [{ name: '' }, englishRuns.useFile],
  [{ run: { name: 'Demo', problem: undefined, branch: undefined } }, englishRuns.presented],
])('offers no name for the unchanged lesson %o', async (lesson, text) => {
  const { actions } = await showRuns([{ ...RUN, name: '', isUnchangedLesson: true }]);
  await act(async () => actions.receive(update({ lesson: lessonView(lesson) })));
  expect(rows()[0]?.textContent).toContain(text);
  expect(rows()[0]?.querySelector('input')).toBeNull();
});

it.each([
  ['demo 1 failover', ['Demo 1: failover']],
  ['failover, demo 1:', ['Demo 1: failover']],
  ['failover 1', ['Demo 1: failover', 'Demo 12: failover']],
  ['Demo 1:', ['Demo 1: failover']],
  ['Demo 2:', ['Demo 2: split vote']],
  ['demo2 split-vote 3 members', ['Demo 2: split vote']],
  ['demo 2:30 PM', ['Demo 1: failover', 'Demo 12: failover', 'Demo 2: split vote']],
  ['演示 1 故障转移', ['演示1：故障转移']],
  ['演示２：', ['演示 2：脑裂，恢复']],
  ['演示2脑裂恢复', ['演示 2：脑裂，恢复']],
  ['#', []],
])('finds runs by "%s", whatever the punctuation of their names', async (text, expected) => {
  const names = ['Demo 1: failover', 'Demo 2: split vote', 'Demo 12: failover'];
  const changedAt = new Date(2026, 1, 2, 14, 30).getTime();
  await showRuns(
    [...names, '演示1：故障转移', '演示 2：脑裂，恢复'].map((name) => {
      return { ...RUN, id: name, name, changedAt };
    }),
  );
  await enter(field('[type=search]'), text);
  const shown = rows().map((row) => row.querySelector('strong')?.textContent);
  expect(new Set(shown)).toEqual(new Set(expected));
});

it('names the plans that use a run before deleting it or clearing its name', async () => {
  const { sent } = await showRuns(
    [RUN],
    [
      { id: '1', name: 'Week 1', scenes: ['run:Staging'], editedAt: 0 },
      { id: '2', name: 'Week 2', scenes: ['quorum'], editedAt: 0 },
    ],
  );
  const warning = 'This run is used by the lecture plan “Week 1”.';
  await click(englishRuns.delete);
  expect(document.body.textContent).toContain(`${warning} ${englishRuns.confirm}`);
  await click(englishRuns.cancel);
  await enter(field('li input'), '');
  expect(document.body.textContent).toContain(`${warning} ${englishRuns.confirmUnname}`);
  expect(sent).toEqual([]);
  await click(englishRuns.unname);
  expect(sent).toEqual(['renameRun a ']);
});

const versionOf = (type: 'earlier' | 'separate', id: string): SavedRun => ({
  ...RUN,
  id,
  name: `Staging (${id})`,
  standing: { type, current: RUN.name },
});

it('warns that earlier versions are deleted with their run', async () => {
  await showRuns([{ ...RUN, earlier: [versionOf('earlier', 'b'), versionOf('earlier', 'c')] }]);
  expect(rows()).toHaveLength(1);
  await click('Delete');
  expect(document.body.textContent).toContain('Its 2 earlier versions will be deleted too.');
});

it('deletes only one version of a run that has a separate edit', async () => {
  await showRuns([{ ...RUN, earlier: [versionOf('earlier', 'b')] }, versionOf('separate', 'c')]);
  await click('Delete');
  expect(document.body.textContent).toContain(englishRuns.versions.confirm);
  expect(document.body.textContent).not.toContain('deleted too');
});

it('says that this tab shows an earlier version, and that a deleted one cannot return', async () => {
  const own: SavedRun = { ...versionOf('earlier', 'b'), openIn: 'this-tab' };
  const { controller } = await showRuns([own, { ...RUN, earlier: [own] }]);
  expect(rows()[0]?.textContent).toContain('This is an earlier version of “Staging”.');
  controller.returnToVersion = async () => false;
  await click('Return to this version');
  expect(document.activeElement?.textContent).toBe(englishRuns.failed.versionGone);
});
