import { useShallow } from 'zustand/react/shallow';
import type { PanelRequest } from '#protocol/panel-request.ts';
import { isRunning, shownRequests } from '#web/store/requests/shown-requests.ts';
import { ACTIVE_REQUESTS_MAX, type PlaygroundState } from '#web/store/state.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

/** Returns the requests as they were at the displayed time, oldest first. */
export const useShownRequests = (): readonly PanelRequest[] =>
  useAppState(useShallow(shownRequests));

/** Returns whether too many requests are running to send another. */
export const isFull = (state: PlaygroundState): boolean =>
  shownRequests(state).filter(isRunning).length >= ACTIVE_REQUESTS_MAX;

export const useIsFull = (): boolean => useAppState(isFull);
