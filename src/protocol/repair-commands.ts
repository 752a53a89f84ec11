/** Decides which commands form one repair, which has one row in Events and one explanation. */

import type { FeedItem } from '#protocol/feed.ts';

export const REPAIR_LINE = 'play heal --all';

export const isRepairCommand = ({ fact }: FeedItem): boolean =>
  fact.type === 'command' && fact.line === REPAIR_LINE;

/** The commands of one shell line follow each other within this many virtual µs. */
const LINE_MICROS = 1_000;

const isRestart = (line: string): boolean => /^play restart \S+$/.test(line);

/** A repair restarts each member with a separate command. */
export const continuesRepair = (line: string, next: string, gapMicros: number): boolean =>
  (line === REPAIR_LINE || isRestart(line)) && isRestart(next) && gapMicros <= LINE_MICROS;
