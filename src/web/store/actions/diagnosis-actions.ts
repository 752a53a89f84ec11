/** Actions for the files of a real cluster. Each change diagnoses them again in the background. */

import type { DiagnosedFiles } from '#analysis/findings/diagnosed-files.ts';
import { errorMessage } from '#base/error-message.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';
import { showTool, toolOf } from '#web/store/navigation/analyze-route.ts';
import { NO_DIAGNOSIS, type DiagnosisInput, type DiagnosisState } from '#web/store/state.ts';

interface Callbacks {
  /** Called instead of reporting that the only added file belongs to another part of the site. */
  readonly onOpensElsewhere?: (file: File) => void;
  /** Called instead of reporting that the only added file is unusable. */
  readonly onUnusable?: () => void;
}

export function diagnosisActions({ env, store }: ActionContext) {
  let job: { readonly end: () => void } | undefined;
  const update = (change: Partial<DiagnosisState>): void =>
    store.setState(({ diagnosis }) => ({ diagnosis: { ...diagnosis, ...change } }));
  const currentInput = (): DiagnosisInput | undefined => {
    const { reading, done } = store.getState().diagnosis;
    return reading ?? done;
  };
  const stop = (change: Partial<DiagnosisState>): void => {
    job?.end();
    job = undefined;
    update({ reading: undefined, ...change });
  };

  const finish = (
    { files, isSample }: DiagnosisInput,
    { diagnosis: result, refusals }: DiagnosedFiles,
    added: readonly File[],
    { onOpensElsewhere, onUnusable }: Callbacks,
  ): void => {
    const kept = files.filter((_, at) => refusals[at] === undefined);
    const refused = files.flatMap(({ name }, at) => {
      const reason = refusals[at];
      return reason === undefined ? [] : [{ name, reason }];
    });
    if (result !== undefined) stop({ done: { files: kept, isSample, result }, refused });
    // An unusable file does not displace the sample.
    else stop(added.length > 0 ? { refused } : { done: undefined, refused });
    const [only, ...more] = added;
    const refusal = refusals.at(-1);
    if (only === undefined || more.length > 0 || refusal === undefined) return;
    const handle = refusal.type === 'opens-elsewhere' ? onOpensElsewhere : onUnusable;
    // A user who has moved on to another page is not taken away from it.
    if (handle === undefined || toolOf(store.getState().route) !== 'logs') return;
    update({ refused: refused.slice(0, -1) });
    handle(only);
  };

  /** @param added the files at the end of the input that are new */
  const start = (
    input: DiagnosisInput,
    added: readonly File[],
    callbacks: Callbacks = {},
  ): void => {
    stop({ reading: { ...input, part: 0 }, refused: [] });
    const started = env.diagnoseFiles(input.files, (part) => {
      if (job === started) update({ reading: { ...input, part } });
    });
    job = started;
    const isShown = toolOf(store.getState().route) === 'logs';
    store.setState({ ...(isShown ? {} : showTool('logs')), unopened: undefined });
    void started.answer.then(
      (answer) => {
        if (job === started) finish(input, answer, added, callbacks);
      },
      (error: unknown) => {
        if (job !== started) return;
        const name = (added.length > 0 ? added : input.files).map((file) => file.name).join(', ');
        const detail = errorMessage(error);
        stop(
          isLoadFailure(error) ? {} : { refused: [{ name, reason: { type: 'failed', detail } }] },
        );
        if (isLoadFailure(error)) store.setState({ loadFailed: true });
      },
    );
  };

  const clearDiagnosis = (): void => stop(NO_DIAGNOSIS);
  return {
    addToDiagnosis: (added: readonly File[], callbacks?: Callbacks) => {
      const input = currentInput();
      const earlier = input === undefined || input.isSample ? [] : input.files;
      start({ files: [...earlier, ...added], isSample: false }, added, callbacks);
    },
    diagnoseSample: (files: readonly File[]) => start({ files, isSample: true }, files),
    removeFromDiagnosis: (index: number) => {
      const input = currentInput();
      const files = input?.files.filter((_, at) => at !== index) ?? [];
      if (input === undefined || files.length === 0) clearDiagnosis();
      else start({ files, isSample: input.isSample }, []);
    },
    /** Stops reading, and returns to the previous files and their diagnosis. */
    cancelDiagnosis: () => stop({}),
    clearDiagnosis,
  };
}
