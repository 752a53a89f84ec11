/** Combines all action groups. Each group is defined in its own file. */

import { clusterActions } from '#web/store/actions/cluster-actions.ts';
import { dataActions } from '#web/store/actions/data-actions.ts';
import { decisionPointActions } from '#web/store/actions/decision-point-actions.ts';
import { lessonActions } from '#web/store/actions/lesson-actions.ts';
import { pageActions } from '#web/store/actions/page-actions.ts';
import { reachabilityActions } from '#web/store/actions/reachability-actions.ts';
import { requestActions } from '#web/store/actions/request-actions.ts';
import { runActions } from '#web/store/actions/run-actions.ts';
import { savedRunActions } from '#web/store/actions/saved-run-actions.ts';
import { shareActions } from '#web/store/actions/share-actions.ts';
import { takeoverActions } from '#web/store/actions/takeover-actions.ts';
import { terminalActions } from '#web/store/actions/terminal-actions.ts';
import { timeActions } from '#web/store/actions/time-actions.ts';
import type { ActionContext } from '#web/store/actions/action-context.ts';
import { navigationActions } from '#web/store/actions/navigation-actions.ts';

export const createActions = (tools: ActionContext) => ({
  ...runActions(tools),
  ...savedRunActions(tools),
  ...timeActions(tools),
  ...clusterActions(tools),
  ...requestActions(tools),
  ...dataActions(tools),
  ...terminalActions(tools),
  ...pageActions(tools),
  ...shareActions(tools),
  ...navigationActions(tools),
  ...lessonActions(tools),
  ...takeoverActions(tools),
  ...reachabilityActions(tools),
  ...decisionPointActions(tools),
});

export type Actions = ReturnType<typeof createActions>;
