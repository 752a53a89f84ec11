/** Chooses the endpoints of a command that runs until it is stopped, such as a watch. */

import type { JSX } from 'react';
import { ChoiceField } from '#web/shared/components/TextField.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

interface StreamEndpointProps {
  readonly label: string;
  /** A member's name, or empty for all members. */
  readonly value: string;
  readonly onChange: (member: string) => void;
}

export function StreamEndpoint({ label, value, onChange }: StreamEndpointProps): JSX.Element {
  const { terminal } = useMessages();
  const names = (useAppState(({ frame }) => frame?.members) ?? []).map(({ name }) => name);
  return (
    <ChoiceField
      label={label}
      value={names.includes(value) ? value : ''}
      choices={[['', terminal.allMembers], ...names.map((name) => [name, name] as const)]}
      onChange={onChange}
    />
  );
}
