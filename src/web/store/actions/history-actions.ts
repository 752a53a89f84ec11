/** Histories that somebody brings: judged beside the cluster, which goes on. */

import type { HistoryOptions } from '#protocol/explain/client-history.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';

export function historyActions({ env, store }: ActionContext) {
  let end: (() => void) | undefined;
  const judge = (name: string, file: Uint8Array, options: HistoryOptions): void => {
    end?.();
    const asked = env.judgeHistory(file, options);
    end = asked.end;
    const history = { name, file, options, answer: undefined };
    store.setState({ history, dialog: 'history', unopened: undefined });
    void asked.answer.then((answer) => {
      // Another one may have been asked for meanwhile.
      store.setState((state) =>
        state.history === history ? { history: { ...history, answer } } : {},
      );
    });
  };
  return {
    openHistory: (name: string, file: Uint8Array) => judge(name, file, {}),
    /** Judges the history that was brought once more, against another model or from another initial value. */
    judgeAs: (options: HistoryOptions) => {
      const { history } = store.getState();
      if (history !== undefined)
        judge(history.name, history.file, { ...history.options, ...options });
    },
    leaveHistory: () => {
      end?.();
      end = undefined;
      if (store.getState().history !== undefined) store.setState({ history: undefined });
    },
  };
}
