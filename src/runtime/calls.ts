/** Controller methods that are available once a run exists. */

import { branchControls } from '#runtime/controller/branch-controls.ts';
import { breakpointControls } from '#runtime/controller/breakpoint-controls.ts';
import { clipControls } from '#runtime/clips/controls.ts';
import { explainer } from '#runtime/controller/explainer.ts';
import { lessonControls } from '#runtime/course/controls.ts';
import { lookups } from '#runtime/controller/lookups.ts';
import { externalControls } from '#runtime/controller/external-controls.ts';
import { planControls } from '#runtime/controller/plan-controls.ts';
import { runControls } from '#runtime/controller/run-controls.ts';
import { savedRunControls } from '#runtime/controller/saved-run-controls.ts';
import type { Session } from '#runtime/controller/session.ts';
import { takeoverControls } from '#runtime/takeover/controls.ts';
import { terminalControls } from '#runtime/controller/terminal-controls.ts';
import { timeControls } from '#runtime/controller/time-controls.ts';
import type { SimController } from '#protocol/controller.ts';

export type ControllerMethods = Omit<SimController, 'boot'>;

export function createControllerMethods(session: Session): ControllerMethods {
  return {
    ...timeControls(session),
    ...terminalControls(session),
    ...runControls(session),
    ...savedRunControls(session),
    ...planControls(session),
    ...branchControls(session),
    ...breakpointControls(session),
    ...lessonControls(session),
    ...takeoverControls(session),
    ...externalControls(session),
    ...lookups(session),
    ...clipControls(session),
    ...explainer(session),
  };
}
