/** Links from a rule to the step that teaches it, and to the runs that lack it. */

import type { JSX } from 'react';
import { BROKEN_RULES } from '#base/broken-rule.ts';
import { englishRules } from '#i18n/en/rules.ts';
import { exampleSectionOf } from '#protocol/examples.ts';
import { RULE_BROKEN_BY, type RaftRule } from '#protocol/raft-rules.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import '#web/features/course/rules/course-rules.css';
import { stepsTeaching } from '#web/features/course/rules/taught-rules.ts';
import { useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { puzzleRoute, PUZZLES } from '#web/shared/course/puzzle-catalog.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Experiments are named after their switch, except for the first one. */
const exampleWithout = (rule: RaftRule): string | undefined =>
  BROKEN_RULES.filter((broken) => RULE_BROKEN_BY[broken] === rule)
    .map((broken) => (broken === 'vote-twice' ? 'rule-broken' : `break-${broken}`))
    .find((name) => exampleSectionOf(name) !== undefined);

export function RuleLinks({ rule }: { readonly rule: RaftRule }): JSX.Element {
  const messages = useMessages(englishRules);
  const localize = useLocalizeLessonText();
  const [step] = stepsTeaching(rule);
  const puzzle = PUZZLES.find(({ missingRule }) => missingRule === rule);
  const example = exampleWithout(rule);
  return (
    <p className="rule-links">
      {step && (
        <OpenLessonLink name={step.name} stepIndex={step.stepIndex}>
          {messages.lesson(localize(step.title)[1], step.stepIndex + 1)}
        </OpenLessonLink>
      )}
      {puzzle && <PageLink to={puzzleRoute(puzzle.id)}>{messages.puzzle}</PageLink>}
      {example !== undefined && <OpenLessonLink name={example}>{messages.example}</OpenLessonLink>}
    </p>
  );
}
