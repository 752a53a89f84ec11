/** List of name-value pairs. */

import type { JSX, ReactNode } from 'react';

interface DescriptionListProps {
  readonly facts: readonly (readonly [string, string])[];
  readonly tight?: boolean;
  /** Content rendered before the pairs. */
  readonly children?: ReactNode;
}

export function DescriptionList({
  facts,
  tight = false,
  children,
}: DescriptionListProps): JSX.Element {
  return (
    <dl className={tight ? 'facts facts-tight' : 'facts'}>
      {children}
      {facts.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd className="mono">{value}</dd>
        </div>
      ))}
    </dl>
  );
}
