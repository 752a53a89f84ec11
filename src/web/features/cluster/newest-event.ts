/**
 * What is told under the headline: the newest event, and of several the one that matters most; long enough to be read
 * while time runs.
 */

import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { Frame, MessageView } from '#protocol/frame.ts';

/** Wall time for which a sentence stays while time runs, ms. */
const READ_MILLIS = 1_600;
/** What matters more may come sooner. */
const SHOWN_MILLIS = 800;

/** How much each matters beside the others of the same moment; what is not named is in between. */
const WEIGHT: Partial<Readonly<Record<FeedEvent['type'], number>>> = {
  command: 0,
  'timer-set': 0,
  'ticks-lost': 1,
  'election-timeout': 1,
  'became-follower': 1,
  recovered: 1,
  replicated: 1,
  applied: 1,
  forwarded: 3,
  acknowledged: 3,
  'vote-granted': 3,
  'became-candidate': 3,
  answered: 4,
  committed: 5,
  truncated: 5,
  'snapshot-applied': 5,
  'stepped-down': 5,
  killed: 5,
  partitioned: 5,
  healed: 5,
  'became-leader': 6,
  crashed: 6,
  violated: 7,
};
const weightOf = ({ fact }: FeedItem): number => WEIGHT[fact.type] ?? 2;

/** What is seen of the run. */
export interface Seen extends Pick<Frame, 'now' | 'playing' | 'messages'> {
  readonly generation: number;
  readonly feed: readonly FeedItem[];
}

export type Event =
  | { readonly type: 'fact'; readonly at: number; readonly item: FeedItem }
  | { readonly type: 'arrived' | 'sent'; readonly at: number; readonly message: MessageView };

export interface Telling {
  readonly event: Event | undefined;
  /** Wall time, ms. */
  readonly since: number;
  /** What was seen when it was told; later facts are not told yet. */
  readonly seen: Pick<Seen, 'generation' | 'now' | 'messages'> & { readonly seq: number };
}

export const NOTHING_TOLD: Telling = {
  event: undefined,
  since: -Infinity,
  seen: { generation: -1, now: 0, messages: [], seq: 0 },
};

/** The newest of those that matter most. */
function mostImportant(items: readonly FeedItem[]): FeedItem | undefined {
  let best: FeedItem | undefined;
  for (const item of items)
    if (weightOf(item) > 0 && (best === undefined || weightOf(item) >= weightOf(best))) best = item;
  return best;
}

/** A step through a calm cluster moves a message, and no more. */
function moved(before: readonly MessageView[], { now, messages }: Seen): Event | undefined {
  const arrived = before.find(
    ({ id, arrivesAt, lost }) =>
      arrivesAt <= now && lost === undefined && messages.every((one) => one.id !== id),
  );
  if (arrived !== undefined) return { type: 'arrived', at: now, message: arrived };
  const sent = messages.find(
    ({ id, sentAt }) => sentAt === now && before.every((one) => one.id !== id),
  );
  return sent === undefined ? undefined : { type: 'sent', at: now, message: sent };
}

/** What is told after something was seen. @param wall ms */
export function tell(telling: Telling, seen: Seen, wall: number): Telling {
  const { generation, feed, now, playing, messages } = seen;
  const last = feed.at(-1);
  const told = telling.seen;
  const isElsewhere = generation !== told.generation || now < told.now;
  const fresh = isElsewhere ? feed : feed.filter(({ seq }) => seq > told.seq);
  const here = { generation, now, messages, seq: last?.seq ?? 0 };
  // Where time stands it is the newest instant that is seen.
  const best = mostImportant(playing ? fresh : fresh.filter(({ at }) => at === last?.at));
  if (best === undefined) {
    const event =
      playing || isElsewhere || now === told.now ? undefined : moved(told.messages, seen);
    if (event !== undefined) return { event, since: wall, seen: here };
    return isElsewhere
      ? { event: undefined, since: wall, seen: here }
      : { ...telling, seen: { ...here, seq: told.seq } };
  }
  const shown = telling.event?.type === 'fact' ? weightOf(telling.event.item) : 0;
  const stays = weightOf(best) > shown ? SHOWN_MILLIS : READ_MILLIS;
  if (playing && !isElsewhere && wall - telling.since < stays)
    return { ...telling, seen: { ...here, seq: told.seq } };
  return { event: { type: 'fact', at: best.at, item: best }, since: wall, seen: here };
}
