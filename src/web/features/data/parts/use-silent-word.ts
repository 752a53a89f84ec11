/** Words a member that reports no status. */

import { englishData } from '#i18n/en/data.ts';
import { useFlags } from '#web/features/data/parts/use-data.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

/** Only a simulated cluster shows why a member does not respond. */
export function useSilentWord(name: string): string {
  const { members } = useMessages(englishData);
  const { stage } = useMessages();
  const { internals } = useFlags();
  const ended = useAppState(
    ({ frame }) => frame?.members.find((each) => each.name === name)?.ended,
  );
  if (!internals) return members.silent;
  return ended === 'removed' ? stage.removed : members.down;
}
