/** Decides which commands form one repair, which has one row in Events and one explanation. */

import { elementAt } from '#base/assert.ts';
import type { FeedItem } from '#protocol/feed.ts';

export const REPAIR_LINE = 'play heal --all';

export const isRepairCommand = ({ fact }: FeedItem): boolean =>
  fact.type === 'command' && fact.line === REPAIR_LINE;

/** The commands of one shell line follow each other within this many virtual µs. */
export const LINE_MICROS = 1_000;

const RESTART = /^play (?:re)?start \S+$/;
/** The commands that can precede {@link REPAIR_LINE} in a repair, the nearest first. */
const PRELUDES = [/^play timers spread(?: all)?$/, /^play thaw /];

const lineOf = ({ fact }: FeedItem): string => (fact.type === 'command' ? fact.line : '');

/** Groups a feed's `play` commands by action. Only a repair has more than one. */
export function commandsByAction(feed: readonly FeedItem[]): readonly (readonly FeedItem[])[] {
  const actions: FeedItem[][] = [];
  /** Removes and returns the previous action if `next` continues it. */
  const takePrevious = (next: FeedItem, fits: (last: FeedItem) => boolean): FeedItem[] => {
    const last = actions.at(-1)?.at(-1);
    const continues = last !== undefined && next.at - last.at <= LINE_MICROS && fits(last);
    return continues ? actions.splice(-1).flat() : [];
  };
  for (const command of feed.filter((item) => lineOf(item).startsWith('play '))) {
    const action = [command];
    if (RESTART.test(lineOf(command)))
      action.unshift(
        ...takePrevious(command, (last) => isRepairCommand(last) || RESTART.test(lineOf(last))),
      );
    if (isRepairCommand(command))
      for (const prelude of PRELUDES)
        action.unshift(...takePrevious(elementAt(action, 0), (last) => prelude.test(lineOf(last))));
    actions.push(action);
  }
  return actions;
}
