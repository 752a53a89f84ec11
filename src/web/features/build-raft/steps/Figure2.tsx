/** The part of the rule card that a solution implements, with the names of the API. */

import { type JSX } from 'react';
import { englishSteps } from '#i18n/en/build-raft-steps.ts';
import { englishRules } from '#i18n/en/rules.ts';
import { RULE_SECTIONS } from '#protocol/raft-rules.ts';
import { Loadable } from '#web/shared/components/Loadable.tsx';
import { RuleLinks } from '#web/features/course/rules/RuleLinks.tsx';
import { RuleCard } from '#web/features/rules/RuleCard.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { PAPER_URL } from '#web/features/build-raft/steps/step-resources.ts';
import '#web/features/build-raft/steps/steps.css';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

const { everyone, elections, voting, leading, following } = RULE_SECTIONS;
const FIGURE_2 = [...everyone, ...elections, ...voting, ...leading, ...following];

function Summary(): JSX.Element {
  const { openPaper } = useMessages(englishSteps);
  const { api } = useMessages(englishRules);
  return (
    <Stack gap={16}>
      <div className="raft-text">
        <p>
          {api.about}{' '}
          <a href={PAPER_URL} target="_blank" rel="noreferrer">
            {openPaper}
          </a>
        </p>
      </div>
      <RuleCard shown={FIGURE_2} hasApi Links={RuleLinks} />
    </Stack>
  );
}

export function Figure2(): JSX.Element {
  return (
    <Loadable>
      <Summary />
    </Loadable>
  );
}
