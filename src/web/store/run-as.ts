/** The user that the Client panel and the Data tab send their requests as. */

import { isLogin } from '#base/text/login.ts';
import type { PlaygroundState } from '#web/store/state.ts';

export type RunAsState = Pick<PlaygroundState, 'stored' | 'drafts'>;

/** While every member is down, a user who has logged in stays logged in. */
export const isAuthEnabled = ({ stored, drafts }: RunAsState): boolean =>
  stored.hasAuth ?? drafts.runAs !== '';

/**
 * Returns `NAME:PASSWORD`, or '' to send requests without a user. A name alone does not count,
 * because etcdctl would ask for the password in a terminal that the page does not show.
 */
export const loginOf = (state: RunAsState): string =>
  isAuthEnabled(state) && isLogin(state.drafts.runAs) ? state.drafts.runAs : '';
