import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

/** Returns the error for a link to missing content, unless an update may still bring it. */
export function useLinkError(error: string | undefined): string | undefined {
  const { notices } = useMessages();
  const update = useAppState((state) => state.update);
  if (error === undefined || update === 'none') return error;
  // In the other states, the notice at the top offers the way to the newer version.
  return update === 'checking' ? notices.awaitingUpdate : undefined;
}
