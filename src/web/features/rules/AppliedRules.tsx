/** The rules that members have just applied, without the rest of the card. */

import type { JSX } from 'react';
import { englishRules } from '#i18n/en/rules.ts';
import type { AppliedRule, RaftRule } from '#protocol/raft-rules.ts';
import { membersApplying, rankRules } from '#web/features/rules/rank-rules.ts';
import '#web/features/rules/rules.css';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** More names than this leave no room for the rule. */
const NAMES_MAX = 2;

interface RuleLineProps {
  readonly rule: RaftRule;
  readonly applied: readonly AppliedRule[];
  /** Shows the rule's name instead of its text. */
  readonly isBrief?: boolean;
}

/** The contents of a `.rule-line`: a rule and the members that applied it. */
export function RuleLine({ rule, applied, isBrief = false }: RuleLineProps): JSX.Element {
  const messages = useMessages(englishRules);
  const members = membersApplying(applied, rule);
  return (
    <>
      <span>{messages.rules[rule][isBrief ? 'name' : 'text']}</span>{' '}
      {members.length > 0 && (
        <b className="rule-members" title={members.join(', ')}>
          {members.length > NAMES_MAX ? messages.members(members.length) : members.join(', ')}
        </b>
      )}
    </>
  );
}

interface AppliedRulesProps extends Omit<RuleLineProps, 'rule'> {
  /** The number of rules that there is room for. */
  readonly limit?: number;
}

export function AppliedRules({ limit = 3, ...line }: AppliedRulesProps): JSX.Element {
  const { inUse } = useMessages(englishRules);
  return (
    <ul className="applied-rules" aria-label={inUse} data-brief={line.isBrief}>
      {rankRules(line.applied)
        .slice(0, limit)
        .map((rule) => (
          <li key={rule} className="rule-line" data-lit="now">
            <RuleLine rule={rule} {...line} />
          </li>
        ))}
    </ul>
  );
}
