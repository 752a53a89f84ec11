import type { RestoredWatch } from '#protocol/controller.ts';
import { outputSoFar, recorded } from '#web/store/terminal/recorded-output.ts';
import type { PlaygroundState, RequestState } from '#web/store/state.ts';
import { EMPTY_TERMINAL } from '#web/store/terminal/terminal-history.ts';

/**
 * Lists a watch that is still running in a restored run, so that the user can stop it. If the panel
 * already knows the watch, it continues from the events that it had received by the displayed time.
 */
export function withRestoredWatch(
  state: PlaygroundState,
  terminal: string,
  { key, prefix, members }: RestoredWatch,
): PlaygroundState {
  const known = state.requests.findLast(
    (each) =>
      each.terminal === terminal &&
      each.input.method === 'watch' &&
      each.input.key === key &&
      each.input.prefix === prefix &&
      outputSoFar(each, state).output?.busy === true,
  );
  const watch: RequestState = known ?? {
    // The form counts up from 1, so these count down.
    id: Math.min(0, ...state.requests.map(({ id }) => id)) - 1,
    terminal,
    input: { method: 'watch', key, prefix },
    endpoint: members.length === 1 ? members[0] : undefined,
    sent: { at: Math.floor(state.frame?.now ?? 0), members },
    output: { ...EMPTY_TERMINAL, busy: true },
    versions: [],
  };
  const output = outputSoFar(watch, state).output ?? watch.output;
  // It goes last, because a terminal's output belongs to its latest request.
  const others = state.requests.filter((each) => each !== known);
  return { ...state, requests: [...others, recorded(watch, output, state)] };
}
