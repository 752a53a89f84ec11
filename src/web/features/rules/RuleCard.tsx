/** The whole algorithm: the roles, the rules, and the fields of the state and the messages. */

import type { ComponentType, JSX } from 'react';
import { englishRules } from '#i18n/en/rules.ts';
import {
  RAFT_RULES,
  RULE_SECTIONS,
  type AppliedRule,
  type RaftRule,
  type RuleSection,
} from '#protocol/raft-rules.ts';
import { RuleLine } from '#web/features/rules/AppliedRules.tsx';
import { RoleDiagram } from '#web/features/rules/RoleDiagram.tsx';
import { MarkedList, MarkedText } from '#web/shared/glossary/MarkedText.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

const PAPER_SECTIONS: readonly (readonly [RuleSection, string])[] = [
  ['everyone', '§5.1, §5.3'],
  ['elections', '§5.2'],
  ['voting', '§5.2, §5.4.1'],
  ['leading', '§5.3, §5.4.2'],
  ['following', '§5.3'],
  ['snapshots', '§7'],
  ['clients', '§8'],
  ['membership', '§6'],
];
const NONE = [] as const;

interface RuleCardProps {
  /** The rules to list. A partial card has no fields, which only the full algorithm explains. */
  readonly shown?: readonly RaftRule[];
  readonly expanded?: readonly RaftRule[];
  readonly applied?: readonly AppliedRule[] | undefined;
  /** The rules that were applied shortly before, which are lit faintly. */
  readonly recent?: readonly AppliedRule[] | undefined;
  readonly missing?: RaftRule | readonly RaftRule[] | undefined;
  /** Shows the details for Build Raft instead of the notes about etcd. */
  readonly hasApi?: boolean;
  readonly Links?: ComponentType<{ readonly rule: RaftRule }>;
}

function Rule({
  rule,
  expanded = NONE,
  applied = NONE,
  recent = NONE,
  missing,
  hasApi = false,
  Links,
}: RuleCardProps & { readonly rule: RaftRule }): JSX.Element {
  const messages = useMessages(englishRules);
  const { exact, api, without, etcd } = messages.rules[rule];
  const isIn = (list: readonly AppliedRule[]): boolean => list.some((each) => each.rule === rule);
  const lit = isIn(applied) ? 'now' : isIn(recent) ? 'recently' : undefined;
  const isMissing = [missing].flat().includes(rule);
  const precise = [exact, hasApi ? api : undefined].join(' ').trim();
  const details = precise !== '' && (
    <span className="rule-exact">
      <MarkedText text={precise} />
    </span>
  );
  return (
    <details data-rule={rule} open={expanded.includes(rule)}>
      <summary className="rule-line" data-lit={lit} data-missing={isMissing}>
        <RuleLine rule={rule} applied={lit === 'now' ? applied : recent} />
        {isMissing && <b className="rule-members">{messages.missing}</b>}
        {hasApi && details}
      </summary>
      <div className="rule-details">
        {!hasApi && details}
        <p>
          <b>{messages.without}</b> {without}
        </p>
        {!hasApi && etcd !== undefined && (
          <p>
            <b>{messages.inEtcd}</b> <MarkedText text={etcd} />
          </p>
        )}
        {Links && <Links rule={rule} />}
      </div>
    </details>
  );
}

function Fields({ hasApi }: { readonly hasApi: boolean }): JSX.Element[] {
  const { fields, api } = useMessages(englishRules);
  const extend = (group: 'persistent' | 'volatile' | 'append') => ({
    ...fields[group],
    items: [...fields[group].items, api[group]],
  });
  const groups = hasApi
    ? [extend('persistent'), extend('volatile'), fields.vote, extend('append')]
    : Object.values(fields);
  return groups.map((group) => <MarkedList key={group.title} {...group} />);
}

export function RuleCard(props: RuleCardProps): JSX.Element {
  const messages = useMessages(englishRules);
  const { shown = RAFT_RULES, hasApi = false } = props;
  return (
    <div className="rule-card">
      <section>
        <h3>{messages.roles.title}</h3>
        <RoleDiagram shown={shown} />
      </section>
      {hasApi && <Fields hasApi />}
      {PAPER_SECTIONS.map(([section, source]) => {
        const rules = RULE_SECTIONS[section].filter((rule) => shown.includes(rule));
        return (
          rules.length > 0 && (
            <section key={section}>
              <h3>
                {messages.sections[section]} <small>{source}</small>
              </h3>
              {rules.map((rule) => (
                <Rule key={rule} rule={rule} {...props} />
              ))}
            </section>
          )
        );
      })}
      {shown.length === RAFT_RULES.length && <Fields hasApi={false} />}
    </div>
  );
}
