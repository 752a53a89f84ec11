/** Runs a job of the problem generator, and shows its result. A different job needs a new key. */

import { useEffect, useState, type ReactNode } from 'react';
import { assertDefined } from '#base/assert.ts';
import { errorMessage } from '#base/error-message.ts';
import { englishPractice } from '#i18n/en/practice.ts';
import type { PracticeJob, PracticeJobs } from '#protocol/practice.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useMessages, usePage } from '#web/shared/hooks/playground-context.ts';

interface GeneratedProps<T> {
  readonly start: (jobs: PracticeJobs) => PracticeJob<T>;
  readonly children: (result: T) => ReactNode;
}

export function Generated<T>({ start, children }: GeneratedProps<T>): ReactNode {
  const words = useMessages(englishPractice);
  const jobs = assertDefined(usePage().practiceJobs, 'a page that can generate problems');
  const [state, setState] = useState<{ start: typeof start } | { result: T } | { error: string }>({
    start,
  });
  useEffect(() => {
    if (!('start' in state)) return undefined;
    const { answer, end } = state.start(jobs);
    answer.then(
      (result) => setState({ result }),
      (error: unknown) => setState({ error: errorMessage(error) }),
    );
    return end;
  }, [jobs, state]);
  if ('result' in state) return children(state.result);
  return (
    <p className="practice-waiting" role="status">
      {'error' in state ? words.failed(state.error) : words.loading}
      {'error' in state && <Button onClick={() => setState({ start })}>{words.retry}</Button>}
    </p>
  );
}
