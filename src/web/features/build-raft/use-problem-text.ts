/** Translates the sandbox's fixed texts. The errors of a student's code keep their own text. */

import { useMemo } from 'react';
import {
  explainViolation,
  type Explanation,
} from '#analysis/build-raft/explain/explain-violation.ts';
import { ownValue } from '#base/text/own-value.ts';
import { englishExplanations } from '#i18n/en/explanations.ts';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import { LIMIT_DETAILS } from '#protocol/build-raft/limits.ts';
import type { Violation } from '#protocol/build-raft/verdict.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

const LIMIT_NAMES = new Map(Object.entries(LIMIT_DETAILS).map(([name, text]) => [text, name]));

/** Returns a function that translates the `detail` of a problem or load error. */
export function useProblemText(): (detail: string) => string {
  const { limits } = useMessages(englishWorkbench);
  return useMemo(
    () => (detail) => {
      const name = LIMIT_NAMES.get(detail);
      return (name === undefined ? undefined : ownValue(limits, name)) ?? detail;
    },
    [limits],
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
