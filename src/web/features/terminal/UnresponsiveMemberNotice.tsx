/**
 * Warns when a terminal's endpoint is unresponsive and offers a different member. As with etcdctl,
 * commands would otherwise just time out.
 */

import type { JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { endpointsLine } from '#web/store/command-lines.ts';
import { screenOf } from '#web/store/terminal/terminal-tabs.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import type { MemberView } from '#protocol/frame.ts';

const answers = ({ life }: MemberView): boolean => life === 'up';

export function UnresponsiveMemberNotice({
  name,
}: {
  readonly name: string;
}): JSX.Element | undefined {
  const messages = useMessages().terminal;
  const { type } = useActions();
  const busy = useAppState((state) => screenOf(state.terminals, name).busy);
  const prompt = useAppState((state) => screenOf(state.terminals, name).prompt);
  const members = useAppState((state) => state.frame?.members) ?? [];
  const silent = members.find((member) => prompt === `${member.name} $`);
  if (silent === undefined || answers(silent)) return undefined;
  const other = members.find((member) => answers(member) && member.clientUrl !== '');
  return (
    <div className="tline quiet terminal-silent" role="status">
      {messages.silent(silent.name)}
      {other !== undefined && !busy && (
        <Button
          variant="text"
          onClick={() => {
            type(name, endpointsLine([other.clientUrl]));
          }}
        >
          {messages.talkTo(other.name)}
        </Button>
      )}
    </div>
  );
}
