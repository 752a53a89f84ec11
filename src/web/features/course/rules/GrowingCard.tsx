/** The rule card, with the rules that the learner has not met folded away. */

import { useState, type JSX, type ReactNode } from 'react';
import { englishRules } from '#i18n/en/rules.ts';
import type { RuleActivity } from '#protocol/explain/rule-activity.ts';
import { RAFT_RULES, type RaftRule } from '#protocol/raft-rules.ts';
import { RuleLinks } from '#web/features/course/rules/RuleLinks.tsx';
import { RuleCard } from '#web/features/rules/RuleCard.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Segmented } from '#web/shared/components/Segmented.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface GrowingCardProps {
  readonly learned: readonly RaftRule[];
  /** A rule to open, even if it has not been taught. */
  readonly linked?: RaftRule | undefined;
  readonly activity?: RuleActivity | undefined;
  /** Further controls. */
  readonly children: ReactNode;
}

export function GrowingCard({
  learned,
  linked,
  activity,
  children,
}: GrowingCardProps): JSX.Element {
  const messages = useMessages(englishRules);
  const [showsAll, setShowsAll] = useState(linked !== undefined && !learned.includes(linked));
  const [isExpanded, setExpanded] = useState(false);
  const isPartial = learned.length > 0 && learned.length < RAFT_RULES.length;
  return (
    <>
      <Row gap={8} wrap className="rule-controls">
        {isPartial && (
          <Segmented
            aria-label={messages.scope}
            value={showsAll}
            options={[
              [false, messages.learned(learned.length)],
              [true, messages.all(RAFT_RULES.length)],
            ]}
            onChange={setShowsAll}
          />
        )}
        <Button aria-pressed={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          {messages.expand}
        </Button>
        {children}
      </Row>
      <RuleCard
        shown={isPartial && !showsAll ? learned : RAFT_RULES}
        expanded={RAFT_RULES.filter((rule) => isExpanded || rule === linked)}
        Links={RuleLinks}
        {...activity}
      />
    </>
  );
}
