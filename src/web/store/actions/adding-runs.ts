import type { OnRunProgress } from '#protocol/shared-run.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';

/**
 * Shows the progress of a call that may store runs.
 * @param dialog opens with the first report
 */
export async function whileAddingRuns<T>(
  { store, plans }: ActionContext,
  add: (onProgress: OnRunProgress) => Promise<T>,
  dialog?: 'runs',
): Promise<T> {
  // Reports and the result travel separately, so a report may arrive last.
  let isDone = false;
  const onProgress: OnRunProgress = (addingRuns) => {
    const opens = dialog !== undefined && store.getState().addingRuns === undefined;
    if (!isDone) store.setState({ addingRuns, ...(opens && { dialog }) });
  };
  try {
    return await plans.changing(() => add(onProgress));
  } finally {
    isDone = true;
    store.setState({ addingRuns: undefined });
  }
}
