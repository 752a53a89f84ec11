/** Tests for the files that lead to the Analyze page. */
import { describe, expect, it, vi } from 'vitest';

import type { IncidentReportResult } from '#analysis/incident/imported-logs.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';
import { toolRoute } from '#web/store/navigation/analyze-route.ts';
import { PLAYGROUND_ROUTE } from '#web/store/navigation/route.ts';
import { PATIENCE, testPlayground } from '#web/store/testing/test-playground.ts';

// The contents do not matter in these tests.
const REPORT = { type: 'told' } as IncidentReportResult;
const file = (name: string): File => new File(['text'], name);

/** @param reason why the controller does not open a single file as a run */
function setUp(reason: OpenFileError = { type: 'other', kind: 'member-log' }) {
  const playground = testPlayground({
    readIncident: (files) => {
      const answer: IncidentReportResult = files.every(({ name }) => name.endsWith('.log'))
        ? REPORT
        : { type: 'error', file: 'x.txt', problem: { type: 'no-log', kind: undefined } };
      return { answer: Promise.resolve(answer), end: () => undefined };
    },
  });
  playground.controller.openFile = async () => ({ type: 'error', reason });
  const expectReportOf = (...names: readonly string[]): Promise<void> =>
    vi.waitFor(() => {
      const { incident } = playground.store.getState();
      expect(incident?.files.map(({ name }) => name)).toEqual(names);
      expect(incident?.answer).toBe(REPORT);
    }, PATIENCE);
  return { ...playground, expectReportOf };
}

describe('imported logs', () => {
  it('open on the Analyze page, where further files join them', async () => {
    const { actions, store, expectReportOf } = setUp();
    actions.show('share');
    actions.openFile(file('a.log'));
    await expectReportOf('a.log');
    expect(store.getState()).toMatchObject({ route: toolRoute('logs'), dialog: undefined });
    actions.openFile(file('b.log'));
    await expectReportOf('a.log', 'b.log');
    actions.clearLogs();
    expect(store.getState().incident).toBeUndefined();
  });

  it('replace the sample instead of joining it', async () => {
    const { actions, expectReportOf } = setUp();
    actions.openSampleLogs([file('sample.log')]);
    await expectReportOf('sample.log');
    actions.openFile(file('mine.log'));
    await expectReportOf('mine.log');
  });

  it('are kept after they are reproduced, and after files that are not logs', async () => {
    const { actions, store, controller, expectReportOf } = setUp();
    actions.openFile(file('a.log'), file('b.log'));
    await expectReportOf('a.log', 'b.log');
    controller.openFile = async () => ({ type: 'ok' });
    await actions.playFirst('incident.play', ['play new']);
    expect(store.getState().route).toEqual(PLAYGROUND_ROUTE);
    actions.openFile(file('c.log'), file('x.txt'));
    await expectReportOf('a.log', 'b.log');
    expect(store.getState()).toMatchObject({
      route: PLAYGROUND_ROUTE,
      unopened: { name: 'x.txt', reason: { type: 'no-log' } },
    });
  });
});

describe('an imported history', () => {
  it('opens on the Analyze page and is kept until it is cleared', async () => {
    const { actions, store } = setUp({ type: 'other', kind: 'history' });
    actions.openFile(file('h.edn'));
    await vi.waitFor(() => expect(store.getState().route).toEqual(toolRoute('history')), PATIENCE);
    actions.navigate(PLAYGROUND_ROUTE);
    actions.show('help');
    expect(store.getState().history?.name).toBe('h.edn');
    actions.clearHistory();
    expect(store.getState().history).toBeUndefined();
  });

  it('may be any unrecognized text that is opened on the history page', async () => {
    const { actions, store } = setUp({ type: 'script', message: 'command not found' });
    actions.navigate(toolRoute('history'));
    actions.openFile(file('odd.txt'));
    await vi.waitFor(() => expect(store.getState().history?.name).toBe('odd.txt'), PATIENCE);
    expect(store.getState().unopened).toBeUndefined();
  });
});
