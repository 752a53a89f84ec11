import { useMemo } from 'react';
import type { MemberStates } from '#protocol/data/member-states.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { useQueries } from '#web/shared/hooks/playground-context.ts';
import { useThrottledQuery } from '#web/features/client/use-throttled-query.ts';

const versionOf = ({ frame, lesson, branches }: PlaygroundState): string =>
  JSON.stringify([
    lesson?.stepIndex,
    lesson?.phase,
    frame?.run.generation,
    branches.find(({ current }) => current)?.id,
    frame?.members.map((each) => [each.life, each.incarnation, each.applied, each.isLost]),
  ]);

/** Returns each member's value for a key, or undefined until they are known. */
export function useMemberStates(key: string | undefined): MemberStates | undefined {
  const { memberStates } = useQueries();
  const result = useThrottledQuery(
    useMemo(
      () => ({ versionOf, ask: async () => ({ key, states: await memberStates(key) }) }),
      [memberStates, key],
    ),
  );
  // The previous key's values must not appear under the new key's name.
  return useMemo(
    () => (result === undefined || result.key === key ? result?.states : { values: {} }),
    [result, key],
  );
}
