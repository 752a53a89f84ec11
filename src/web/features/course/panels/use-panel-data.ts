import { useLive } from '#web/features/data/parts/use-data.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

/**
 * Returns the newest result of `read`, which is repeated as the cluster changes. Results from a
 * previous cluster or for a different `subject` are never returned.
 */
export function usePanelData<T>(
  subject: string,
  read: (() => Promise<T>) | undefined,
): T | undefined {
  // A lesson can change the cluster while time stands still.
  const changes = useAppState(({ frame }) =>
    (frame?.members ?? []).reduce(
      (sum, { term, lastIndex, applied, saving }) =>
        sum + term + lastIndex + applied + (saving ? 0.5 : 0),
      0,
    ),
  );
  return useLive(subject, read, 'time', changes);
}
