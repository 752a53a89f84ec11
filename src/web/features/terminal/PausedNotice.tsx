/**
 * Shows a notice when a terminal's command is waiting because the simulation is stopped by a
 * breakpoint, pause or step.
 */

import type { JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { screenOf } from '#web/store/terminal/terminal-tabs.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

export function PausedNotice({ name }: { readonly name: string }): JSX.Element | undefined {
  const messages = useMessages().transport;
  const { play } = useActions();
  const waits = useAppState(
    ({ terminals, frame }) =>
      screenOf(terminals, name).busy && frame?.playing === false && !frame.isRewound,
  );
  const member = useAppState(({ takeover }) =>
    takeover?.asked === undefined ? undefined : takeover.member,
  );
  if (!waits) return undefined;
  if (member !== undefined)
    return (
      <div className="tline quiet terminal-waits" role="status">
        {messages.needsDecision(member)}
      </div>
    );
  return (
    <div className="tline quiet terminal-waits" role="status">
      {messages.needsTime}{' '}
      <Button variant="text" onClick={play}>
        {messages.run}
      </Button>
    </div>
  );
}
