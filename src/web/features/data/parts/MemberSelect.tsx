/** Selects the member whose store is read and that receives commands. */

import type { JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { useDataMember } from '#web/features/data/parts/use-data.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

export function MemberSelect(): JSX.Element {
  const messages = useMessages(englishData);
  const { lives, roles } = useMessages();
  const { askMember } = useActions();
  const chosen = useDataMember();
  const members = useAppState((state) => state.frame?.members) ?? [];
  return (
    <label className="field" title={messages.askExplained}>
      <span>{messages.ask}</span>
      <select
        value={chosen?.name ?? ''}
        onChange={(event) => {
          askMember(event.target.value);
        }}
      >
        {members.map((member) => (
          <option key={member.name} value={member.name}>
            {member.name} ·{' '}
            {member.life === 'up'
              ? member.learner
                ? messages.members.learner
                : roles[member.role]
              : lives[member.life]}
          </option>
        ))}
      </select>
    </label>
  );
}
