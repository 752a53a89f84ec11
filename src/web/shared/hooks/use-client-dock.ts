import { layoutOf } from '#web/store/navigation/layout.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { UPRIGHT_PHONE } from '#web/shared/styles/breakpoints.ts';

/**
 * Returns the state of the dock that pins the Client panel below the cluster. Only the playground
 * on an upright phone has one.
 */
export function useClientDock(): 'open' | 'closed' | undefined {
  const isPhone = useMedia(UPRIGHT_PHONE);
  return useAppState((state) => {
    if (!isPhone || layoutOf(state) !== 'playground') return undefined;
    return state.isClientDocked ? 'open' : 'closed';
  });
}
