/**
 * Actions for imported histories, which are checked in the background. The result is kept until it
 * is cleared or replaced.
 */

import type { HistoryOptions } from '#protocol/explain/client-history.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { showTool } from '#web/store/navigation/analyze-route.ts';

export function historyActions({ env, store }: ActionContext) {
  let end: (() => void) | undefined;
  const judge = (name: string, file: Uint8Array, options: HistoryOptions): void => {
    end?.();
    const asked = env.judgeHistory(file, options);
    end = asked.end;
    const history = { name, file, options, answer: undefined };
    store.setState({ ...showTool('history'), history, unopened: undefined });
    void asked.answer.then((answer) => {
      // Ignore the result if a newer check has started.
      store.setState((state) =>
        state.history === history ? { history: { ...history, answer } } : {},
      );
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
