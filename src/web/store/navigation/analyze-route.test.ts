/** Tests for the files that lead to the Analyze page. */
import { describe, expect, it, vi } from 'vitest';
import { BARE_SETUP } from '#analysis/findings/testing/bare-diagnosis.ts';

import type { Refusal } from '#analysis/findings/diagnosed-files.ts';
import type { Diagnosis } from '#analysis/findings/diagnosis.ts';
import type { OpenFileError } from '#protocol/shared-run.ts';
import { toolRoute } from '#web/store/navigation/analyze-route.ts';
import { PLAYGROUND_ROUTE } from '#web/store/navigation/route.ts';
import { PATIENCE, testPlayground } from '#web/store/testing/test-playground.ts';

const RESULT: Diagnosis = {
  files: [],
  members: [],
  findings: [],
  setup: BARE_SETUP,
  timeline: undefined,
  configuredCluster: undefined,
};
const REFUSALS: Readonly<Record<string, Refusal>> = {
  'x.txt': { type: 'no-log', kind: undefined },
  'h.edn': { type: 'opens-elsewhere' },
};
const file = (name: string): File => new File(['text'], name);

/** @param reason why the controller does not open a single file as a run */
function setUp(reason: OpenFileError = { type: 'other', kind: 'member-log' }) {
  const end = vi.fn<() => void>();
  const playground = testPlayground({
    diagnoseFiles: (files) => {
      const refusals = files.map(({ name }) => REFUSALS[name]);
      const diagnosis = refusals.includes(undefined) ? RESULT : undefined;
      const answer = files.some(({ name }) => name === 'huge.log')
        ? Promise.reject(new Error('out of memory'))
        : Promise.resolve({ diagnosis, refusals });
      return { answer, end };
    },
  });
  playground.controller.openFile = async () => ({ type: 'error', reason });
  const expectDiagnosisOf = (...names: readonly string[]): Promise<void> =>
    vi.waitFor(() => {
      const { reading, done } = playground.store.getState().diagnosis;
      expect(reading).toBeUndefined();
      expect(done?.files.map(({ name }) => name)).toEqual(names);
      expect(done?.result).toBe(RESULT);
    }, PATIENCE);
  return { ...playground, end, expectDiagnosisOf };
}

describe('files to diagnose', () => {
  it('open on the Analyze page, where they can be added and removed', async () => {
    const { actions, store, expectDiagnosisOf } = setUp();
    actions.show('share');
    actions.openFile(file('a.log'));
    await expectDiagnosisOf('a.log');
    expect(store.getState()).toMatchObject({ route: toolRoute('logs'), dialog: undefined });
    // The second file arrives while the first is being read.
    actions.openFile(file('b.log'));
    actions.openFile(file('c.log'));
    await expectDiagnosisOf('a.log', 'b.log', 'c.log');
    actions.removeFromDiagnosis(1);
    await expectDiagnosisOf('a.log', 'c.log');
    actions.clearDiagnosis();
    expect(store.getState().diagnosis.done).toBeUndefined();
  });

  it('replace the sample instead of joining it', async () => {
    const { actions, expectDiagnosisOf } = setUp();
    actions.diagnoseSample([file('sample.log')]);
    await expectDiagnosisOf('sample.log');
    actions.openFile(file('mine.log'));
    await expectDiagnosisOf('mine.log');
  });

  it('are kept after they are reproduced, and after unusable files', async () => {
    const { actions, store, controller, expectDiagnosisOf } = setUp();
    actions.openFile(file('a.log'), file('b.log'));
    await expectDiagnosisOf('a.log', 'b.log');
    controller.openFile = async () => ({ type: 'ok' });
    await actions.playFirst('incident.play', ['play new']);
    expect(store.getState().route).toEqual(PLAYGROUND_ROUTE);
    actions.openFile(file('x.txt'), file('c.log'));
    await expectDiagnosisOf('a.log', 'b.log', 'c.log');
    expect(store.getState().diagnosis.refused).toEqual([
      { name: 'x.txt', reason: REFUSALS['x.txt'] },
    ]);
  });

  it('are kept when the job is canceled or fails', async () => {
    const { actions, store, end, expectDiagnosisOf } = setUp();
    actions.openFile(file('a.log'));
    await expectDiagnosisOf('a.log');
    actions.openFile(file('b.log'));
    end.mockClear();
    actions.cancelDiagnosis();
    expect(end).toHaveBeenCalledOnce();
    actions.openFile(file('huge.log'));
    await expectDiagnosisOf('a.log');
    expect(store.getState().diagnosis.refused).toEqual([
      { name: 'huge.log', reason: { type: 'failed', detail: 'out of memory' } },
    ]);
  });

  it('are never run as a script when they are opened on the Analyze page', async () => {
    const { actions, store, controller, expectDiagnosisOf } = setUp();
    controller.openFile = async () => ({ type: 'ok' });
    actions.navigate(toolRoute('logs'));
    actions.openFile(file('start.sh'));
    await expectDiagnosisOf('start.sh');
    expect(store.getState().route).toEqual(toolRoute('logs'));
  });

  it('include text that fails as a scenario, but only if it is from etcd', async () => {
    const reason = { type: 'script', message: 'command not found' } as const;
    const { actions, store, expectDiagnosisOf } = setUp(reason);
    actions.openFile(file('x.txt'));
    await vi.waitFor(() => expect(store.getState().unopened?.reason).toEqual(reason), PATIENCE);
    expect(store.getState().route).toEqual(PLAYGROUND_ROUTE);
    actions.openFile(file('status.txt'));
    await expectDiagnosisOf('status.txt');
    expect(store.getState()).toMatchObject({ route: toolRoute('logs'), unopened: undefined });
  });

  it('return to the previous page if they only might have been logs', async () => {
    const reason = { type: 'problem', problem: { type: 'not-text' } } as const;
    const { actions, store } = setUp(reason);
    actions.openFile(file('x.txt'));
    await vi.waitFor(() => expect(store.getState().unopened?.reason).toEqual(reason), PATIENCE);
    expect(store.getState()).toMatchObject({ route: PLAYGROUND_ROUTE, diagnosis: { refused: [] } });
  });

  it('are kept when a history joins them, which goes to the checker', async () => {
    const { actions, store, expectDiagnosisOf } = setUp({ type: 'other', kind: 'history' });
    actions.openFile(file('a.log'), file('b.log'));
    actions.openFile(file('h.edn'));
    await vi.waitFor(() => expect(store.getState().route).toEqual(toolRoute('history')), PATIENCE);
    await expectDiagnosisOf('a.log', 'b.log');
    expect(store.getState().diagnosis.refused).toEqual([]);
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
