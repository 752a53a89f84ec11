/** Controller methods for breakpoints. `play break` is the terminal equivalent. */

import type { Session } from '#runtime/controller/session.ts';
import type { AddBreakpointResult } from '#protocol/breakpoint.ts';
import type { BreakpointControls } from '#protocol/controller.ts';

export function breakpointControls(session: Session): BreakpointControls {
  const { breakpoints } = session;
  return {
    breakpoints: () => session.ask(() => breakpoints.list()),
    addBreakpoint: async (condition) => {
      let answer: AddBreakpointResult = { type: 'error', message: 'the engine failed', column: 0 };
      await session.turn(async () => {
        answer = await breakpoints.add(condition);
      });
      return answer;
    },
    removeBreakpoint: (id) => session.turn(() => void breakpoints.remove(id)),
    enableBreakpoint: (id, enabled) =>
      session.turn(async () => {
        await breakpoints.enable(id, enabled);
      }),
  };
}
