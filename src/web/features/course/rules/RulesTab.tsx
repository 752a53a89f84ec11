/** The playground's rule card, which follows the rule that was applied last. */

import { useEffect, useRef, type JSX } from 'react';
import { BROKEN_RULES } from '#base/broken-rule.ts';
import { englishRules } from '#i18n/en/rules.ts';
import { RULE_BROKEN_BY } from '#protocol/raft-rules.ts';
import { RuleLinks } from '#web/features/course/rules/RuleLinks.tsx';
import { AppliedRules } from '#web/features/rules/AppliedRules.tsx';
import { rankRules } from '#web/features/rules/rank-rules.ts';
import { RuleCard } from '#web/features/rules/RuleCard.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useLiveQuery } from '#web/shared/hooks/use-live-query.ts';

export function RulesTab(): JSX.Element {
  const messages = useMessages(englishRules);
  const { explainer } = useActions();
  const broken = useAppState(({ frame }) => frame?.run.broken);
  const activity = useLiveQuery('rules', () => explainer.ruleActivity({}));
  const applied = activity?.applied ?? [];
  const [first] = rankRules(applied);
  const scroller = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const list = scroller.current;
    const line = list?.querySelector<HTMLElement>(`[data-rule="${first}"]`);
    // Stay in place while the user is reading a rule.
    if (!list || !line || list.querySelector('[open]') !== null) return;
    const top = line.offsetTop - list.scrollTop;
    const room = list.clientHeight - line.offsetHeight;
    if (top < 0 || top > room) list.scrollTo({ top: line.offsetTop - room / 2 });
  }, [first]);
  return (
    <div className="rules-tab">
      <div className="rules-now">
        {first === undefined ? (
          <p className="quiet">{messages.idle}</p>
        ) : (
          <AppliedRules applied={applied} limit={4} isBrief />
        )}
      </div>
      <div ref={scroller} className="scroll">
        <RuleCard
          {...activity}
          missing={BROKEN_RULES.filter((each) => broken?.includes(each) === true).flatMap(
            (each) => RULE_BROKEN_BY[each] ?? [],
          )}
          Links={RuleLinks}
        />
        <p className="rule-links">
          <PageLink to={{ page: 'course', path: 'rules' }}>{messages.openPage}</PageLink>
        </p>
      </div>
    </div>
  );
}
