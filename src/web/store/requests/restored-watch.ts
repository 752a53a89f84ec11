import type { RestoredWatch } from '#protocol/controller.ts';
import type { PlaygroundState, RequestState } from '#web/store/state.ts';
import { EMPTY_TERMINAL } from '#web/store/terminal/terminal-history.ts';

/** Lists a watch that is still running in a restored run, so that the user can stop it. */
export function withRestoredWatch(
  state: PlaygroundState,
  terminal: string,
  { key, prefix, members }: RestoredWatch,
): PlaygroundState {
  const watch: RequestState = {
    // The form counts up from 1, so these count down.
    id: Math.min(0, ...state.requests.map(({ id }) => id)) - 1,
    terminal,
    input: { method: 'watch', key, prefix },
    endpoint: members.length === 1 ? members[0] : undefined,
    sent: { at: Math.floor(state.frame?.now ?? 0), members },
    output: { ...EMPTY_TERMINAL, busy: true },
  };
  return { ...state, requests: [...state.requests, watch] };
}
