/** The three roles. Each arrow between them is a rule on the card. */

import { useId, type JSX } from 'react';
import { englishRules } from '#i18n/en/rules.ts';
import type { RaftRule } from '#protocol/raft-rules.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

const ROLES = [
  ['follower', 42],
  ['candidate', 160],
  ['leader', 278],
] as const;

/** The rule, the arrow's path and the position of its label. */
const ARROWS = [
  ['restart', 'M26 20L31 53', 24, 14],
  ['election-timeout', 'M68 66Q100 46 130 64', 96, 48],
  ['retry-election', 'M148 58C134 10 186 10 173 55', 160, 14],
  ['win', 'M186 66Q218 46 248 64', 234, 48],
  ['yield', 'M134 118Q102 138 72 120', 156, 145],
  ['higher-term', 'M278 128V144Q278 160 262 160H58Q42 160 42 144V132', 160, 177],
] as const;

export function RoleDiagram({ shown }: { readonly shown: readonly RaftRule[] }): JSX.Element {
  const { roles } = useMessages(englishRules);
  const head = useId();
  return (
    <svg className="role-diagram" viewBox="0 0 320 184" role="img" aria-label={roles.description}>
      <marker id={head} orient="auto" refX={4} refY={2.5} markerWidth={5} markerHeight={5}>
        <polygon points="0,0 5,2.5 0,5" />
      </marker>
      {ARROWS.filter(([rule]) => rule === 'restart' || shown.includes(rule)).map(
        ([rule, path, x, y]) => (
          <g key={rule}>
            <path d={path} markerEnd={`url(#${head})`} />
            <text x={x} y={y}>
              {roles.arrows[rule]}
            </text>
          </g>
        ),
      )}
      {ROLES.map(([role, x]) => (
        <g key={role} data-shape={role} transform={`translate(${x} 92)`}>
          <circle r={36} />
          {role === 'leader' && <polygon points="-9,-11 -10,-22 -4,-17 0,-24 4,-17 10,-22 9,-11" />}
          <text y={4}>{roles[role]}</text>
        </g>
      ))}
    </svg>
  );
}
