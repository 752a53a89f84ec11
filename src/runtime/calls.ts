/** What the page can ask of the conductor once there is a run, by group. */

import { branchControls } from '#runtime/conductor/branch-controls.ts';
import { breakpointControls } from '#runtime/conductor/breakpoint-controls.ts';
import { explainer } from '#runtime/conductor/explainer.ts';
import { lessonControls } from '#runtime/course/controls.ts';
import { lookups } from '#runtime/conductor/lookups.ts';
import { externalControls } from '#runtime/conductor/outside-controls.ts';
import { runControls } from '#runtime/conductor/run-controls.ts';
import type { Session } from '#runtime/conductor/session.ts';
import { takeoverControls } from '#runtime/deciding/controls.ts';
import { terminalControls } from '#runtime/conductor/terminal-controls.ts';
import { timeControls } from '#runtime/conductor/time-controls.ts';
import type { SimController } from '#protocol/conductor.ts';

export type Calls = Omit<SimController, 'boot'>;

export function callsOf(session: Session): Calls {
  return {
    ...timeControls(session),
    ...terminalControls(session),
    ...runControls(session),
    ...branchControls(session),
    ...breakpointControls(session),
    ...lessonControls(session),
    ...takeoverControls(session),
    ...externalControls(session),
    ...lookups(session),
    ...explainer(session),
  };
}
