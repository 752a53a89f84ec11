/** Selects the member whose store is read and that receives commands. */

import type { JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { Select } from '#web/shared/components/Select.tsx';
import { useDataMember } from '#web/features/data/parts/use-data.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

export function MemberSelect(): JSX.Element {
  const messages = useMessages(englishData);
  const { lives, roles, stage } = useMessages();
  const { askMember } = useActions();
  const chosen = useDataMember();
  const members = useAppState((state) => state.frame?.members) ?? [];
  return (
    <label className="field" title={messages.askExplained}>
      <span>{messages.ask}</span>
      <Select
        value={chosen?.name ?? ''}
        options={members.map(({ name, life, learner, role, ended }) => {
          if (ended === 'removed') return [name, `${name} · ${stage.removed}`];
          const status = learner ? messages.members.learner : roles[role];
          return [name, `${name} · ${life === 'up' ? status : lives[life]}`];
        })}
        onChange={askMember}
      />
    </label>
  );
}
