/**
 * Chooses the caption under the headline: the most important new event, held long enough to be read
 * while the simulation runs.
 */

import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { Frame, MessageView } from '#protocol/frame.ts';

/** Wall-clock time that a caption stays while the simulation runs. */
const READ_MILLIS = 1_600;
/** A more important event can replace it after this long. */
const SHOWN_MILLIS = 800;

/** Priority among simultaneous events. Unlisted types get 2. */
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

/** The parts of the run that the caption depends on. */
export interface CaptionInput extends Pick<Frame, 'now' | 'playing' | 'messages'> {
  readonly generation: number;
  readonly feed: readonly FeedItem[];
}

export type CaptionEvent =
  | { readonly type: 'fact'; readonly at: number; readonly item: FeedItem }
  | { readonly type: 'arrived' | 'sent'; readonly at: number; readonly message: MessageView };

export interface CaptionState {
  readonly event: CaptionEvent | undefined;
  /** Wall-clock time in milliseconds. */
  readonly since: number;
  /** The state when the caption was chosen. Events after `seq` have not been shown. */
  readonly seen: Pick<CaptionInput, 'generation' | 'now' | 'messages'> & { readonly seq: number };
}

export const EMPTY_CAPTION: CaptionState = {
  event: undefined,
  since: -Infinity,
  seen: { generation: -1, now: 0, messages: [], seq: 0 },
};

/** Returns the newest of the highest-priority events. */
function mostImportant(items: readonly FeedItem[]): FeedItem | undefined {
  let best: FeedItem | undefined;
  for (const item of items)
    if (weightOf(item) > 0 && (best === undefined || weightOf(item) >= weightOf(best))) best = item;
  return best;
}

/**
 * Describes a message that was sent or delivered, which is all that a step does in an idle cluster.
 */
function moved(
  before: readonly MessageView[],
  { now, messages }: CaptionInput,
): CaptionEvent | undefined {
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

/**
 * Returns the next caption state.
 * @param wall Wall-clock time in milliseconds.
 */
export function updateCaption(
  telling: CaptionState,
  seen: CaptionInput,
  wall: number,
): CaptionState {
  const { generation, feed, now, playing, messages } = seen;
  const last = feed.at(-1);
  const previous = telling.seen;
  const isElsewhere = generation !== previous.generation || now < previous.now;
  const fresh = isElsewhere ? feed : feed.filter(({ seq }) => seq > previous.seq);
  const here = { generation, now, messages, seq: last?.seq ?? 0 };
  // While paused, consider only the most recent step.
  const best = mostImportant(playing ? fresh : fresh.filter(({ at }) => at === last?.at));
  if (best === undefined) {
    const event =
      playing || isElsewhere || now === previous.now ? undefined : moved(previous.messages, seen);
    if (event !== undefined) return { event, since: wall, seen: here };
    return isElsewhere
      ? { event: undefined, since: wall, seen: here }
      : { ...telling, seen: { ...here, seq: previous.seq } };
  }
  const shown = telling.event?.type === 'fact' ? weightOf(telling.event.item) : 0;
  const stays = weightOf(best) > shown ? SHOWN_MILLIS : READ_MILLIS;
  if (playing && !isElsewhere && wall - telling.since < stays)
    return { ...telling, seen: { ...here, seq: previous.seq } };
  return { event: { type: 'fact', at: best.at, item: best }, since: wall, seen: here };
}
