import { useEffect, useState } from 'react';
import { errorMessage } from '#base/error-message.ts';
import { useActions } from '#web/shared/hooks/playground-context.ts';
import { isLoadFailure } from '#web/store/load-failure.ts';

type Task<T> = (signal: AbortSignal) => Promise<T>;

export interface TaskState<T> {
  /** While a task is pending, this is the result of the one before it. */
  readonly value?: T | undefined;
  readonly error?: string;
  readonly isPending: boolean;
}

/** Runs a task whenever its identity changes, and aborts the previous one's signal. */
export function useTask<T>(task: Task<T>): TaskState<T> {
  const [done, setDone] = useState<TaskState<T> & { readonly task: Task<T> }>();
  const { setLoadFailed } = useActions();
  useEffect(() => {
    const controller = new AbortController();
    const settle = (result: Omit<TaskState<T>, 'isPending'>): void => {
      if (!controller.signal.aborted) setDone({ ...result, task, isPending: false });
    };
    task(controller.signal).then(
      (value) => settle({ value }),
      (error: unknown) => {
        if (isLoadFailure(error)) setLoadFailed(true);
        settle({ error: errorMessage(error) });
      },
    );
    return () => controller.abort();
  }, [task, setLoadFailed]);
  return done?.task === task ? done : { value: done?.value, isPending: true };
}
