/**
 * Actions for imported histories, which are checked in the background. The result is kept until it
 * is cleared or replaced.
 */

import { errorMessage } from '#base/error-message.ts';
import type { HistoryCheckResult, HistoryOptions } from '#protocol/explain/client-history.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';
import { showTool } from '#web/store/navigation/analyze-route.ts';

export function historyActions({ env, store }: ActionContext) {
  let end: (() => void) | undefined;
  const judge = (name: string, file: Uint8Array, options: HistoryOptions): void => {
    end?.();
    const asked = env.judgeHistory(file, options);
    end = asked.end;
    const history = { name, file, options, answer: undefined };
    store.setState({ ...showTool('history'), history, unopened: undefined });
    const show = (answer: HistoryCheckResult): void => {
      // Ignore the result if a newer check has started.
      store.setState((state) =>
        state.history === history ? { history: { ...history, answer } } : {},
      );
    };
    asked.answer.then(show, (error: unknown) => {
      if (isLoadFailure(error)) store.setState({ history: undefined, loadFailed: true });
      else show({ type: 'error', line: 0, message: errorMessage(error) });
    });
  };
  return {
    openHistory: (name: string, file: Uint8Array) => judge(name, file, {}),
    /** Rechecks the imported history with a different model or initial value. */
    recheckHistory: (options: HistoryOptions) => {
      const { history } = store.getState();
      if (history !== undefined)
        judge(history.name, history.file, { ...history.options, ...options });
    },
    clearHistory: () => {
      end?.();
      end = undefined;
      if (store.getState().history !== undefined) store.setState({ history: undefined });
    },
  };
}
