/** Chooses the sentence that says what an obstacle means for a watch. */

import type { LocaleMessages } from '#i18n/en/page.ts';
import type { Obstacle } from '#protocol/request-record.ts';

type WatchWait = keyof LocaleMessages['client']['watchWaits'];

/** These leave the call open, so the client does not try another member. */
const HELD_BY: Partial<Readonly<Record<Obstacle['type'], WatchWait>>> = {
  frozen: 'frozen',
  unreachable: 'unreachable',
  'not-serving': 'not-serving',
  'cut-off': 'isolated',
  'no-quorum': 'isolated',
  'majority-down': 'isolated',
  'leader-unreachable': 'isolated',
  'cut-link': 'isolated',
};

export const watchWaitOf = (obstacle: Obstacle | undefined): WatchWait =>
  (obstacle && HELD_BY[obstacle.type]) ?? 'retrying';
