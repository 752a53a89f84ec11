/**
 * Creates the controls for manually deciding for a member. The implementation is loaded on first
 * use.
 */

import type { Session } from '#runtime/controller/session.ts';
import type { TakeoverControls } from '#protocol/controller.ts';

export function takeoverControls(session: Session): TakeoverControls {
  return {
    takeOver: async (member) => {
      const { Takeover } = await import('#runtime/takeover/takeover.ts');
      await session.withRun((run) => void Takeover.begin(session, run, member));
    },
    decide: (event, decision) => session.withRun(() => session.decider?.answer(event, decision)),
    handBack: () =>
      session.turn(() => {
        const wasAsked = session.decider?.isAsked === true;
        session.handBack();
        if (wasAsked && session.run !== undefined && session.travel.viewedPast === undefined)
          session.resume(session.run);
      }),
  };
}
