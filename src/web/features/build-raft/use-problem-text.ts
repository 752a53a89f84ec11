/** Translates the sandbox's errors. Those that a student's code throws keep their own text. */

import { useMemo } from 'react';
import {
  explainViolation,
  type Explanation,
} from '#analysis/build-raft/explain/explain-violation.ts';
import { englishExplanations } from '#i18n/en/explanations.ts';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';
import { translateProblem } from '#web/features/build-raft/translate-problem.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Returns a function that translates the `detail` of a problem or load error. */
export function useProblemText(): (detail: string) => string {
  const { problems } = useMessages(englishWorkbench);
  const catalog = useMessages(englishExplanations);
  return useMemo(
    () => (detail) => translateProblem(detail, problems, catalog),
    [problems, catalog],
  );
}

/** Returns a function that explains a violation, with its problem translated too. */
export function useExplainViolation(): (violation: Violation) => Explanation {
  const catalog = useMessages(englishExplanations);
  const translate = useProblemText();
  return (violation) => {
    const facts = violation.facts.map((fact) => {
      const { detail } = fact.values;
      if (typeof detail !== 'string') return fact;
      return { ...fact, values: { ...fact.values, detail: translate(detail) } };
    });
    return explainViolation({ ...violation, facts }, catalog);
  };
}
