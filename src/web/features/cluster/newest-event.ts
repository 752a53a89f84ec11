/**
 * Chooses the narration: the most important new event, held long enough to be read
 * while the simulation runs.
 */

import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { Frame, MessageView } from '#protocol/frame.ts';

/** Wall-clock time that a caption stays while the simulation runs. */
const READ_MILLIS = 1_600;
/** A more important event can replace it after this long. */
const SHOWN_MILLIS = 800;
/** Even a stream of commits changes it no faster than this. */
const FLICKER_MILLIS = 300;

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

const OUTCOMES: ReadonlySet<FeedEvent['type']> = new Set([
  'became-leader',
  'committed',
  'answered',
]);
/** The events with which the remaining members catch up after an outcome. */
const CATCHING_UP: ReadonlySet<FeedEvent['type']> = new Set([
  'vote-granted',
  'became-follower',
  'appended',
  'replicated',
  'saved',
  'acknowledged',
  'applied',
  'message-lost',
]);
/** Events that are this close, in virtual µs, belong to the same election or request. */
const EPISODE_MICROS = 200_000;

/** Drops the events that merely follow from the shown outcome, so that the caption rests on it. */
function withoutAftermath(
  shown: FeedItem | undefined,
  items: readonly FeedItem[],
): readonly FeedItem[] {
  if (shown === undefined || !OUTCOMES.has(shown.fact.type)) return items;
  // A new leader commits its no-op, and the members of a new cluster forward their names to it.
  const isInternal = (fact: FeedEvent): boolean =>
    shown.fact.type === 'became-leader' && (fact.type === 'committed' || fact.type === 'forwarded');
  const next = items.findIndex(
    ({ at, fact }) =>
      at > shown.at + EPISODE_MICROS || !(CATCHING_UP.has(fact.type) || isInternal(fact)),
  );
  return next < 0 ? [] : items.slice(next);
}

/** The parts of the run that the caption depends on. */
export interface CaptionInput extends Pick<Frame, 'now' | 'playing' | 'messages'> {
  readonly generation: number;
  readonly feed: readonly FeedItem[];
}

export type CaptionEvent =
  | { readonly type: 'fact'; readonly item: FeedItem }
  | { readonly type: 'arrived' | 'sent'; readonly message: MessageView };

export interface CaptionState {
  readonly event: CaptionEvent | undefined;
  /** Wall-clock time in milliseconds. */
  readonly since: number;
  /** The state when the caption was chosen. Events after `seq` have not been shown. */
  readonly seen: Pick<CaptionInput, 'generation' | 'now' | 'playing' | 'messages'> & {
    readonly seq: number;
  };
}

export const EMPTY_CAPTION: CaptionState = {
  event: undefined,
  since: -Infinity,
  seen: { generation: -1, now: 0, playing: false, messages: [], seq: 0 },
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
  if (arrived !== undefined) return { type: 'arrived', message: arrived };
  const sent = messages.find(
    ({ id, sentAt }) => sentAt === now && before.every((one) => one.id !== id),
  );
  return sent === undefined ? undefined : { type: 'sent', message: sent };
}

/** Chooses among the events that led up to a paused moment, or to the target of a jump. */
function latest(items: readonly FeedItem[], now: number): FeedItem | undefined {
  const told = items.filter((item) => weightOf(item) > 0);
  const end = told.at(-1)?.at ?? now;
  // A step stops at its own events. At any later time, their outcome matters more.
  const recent = end === now ? [] : told.filter(({ at }) => at >= end - EPISODE_MICROS);
  const outcome = recent.find(
    (item, at) =>
      OUTCOMES.has(item.fact.type) && withoutAftermath(item, recent.slice(at + 1)).length === 0,
  );
  return outcome ?? mostImportant(told.filter(({ at }) => at === end));
}

/** Chooses among the new events while time runs. Returns undefined to keep the shown one. */
function upcoming(
  shown: FeedItem | undefined,
  items: readonly FeedItem[],
  shownMillis: number,
): FeedItem | undefined {
  // An election can be over before the previous caption has been read, so its start does not wait.
  const start = items.findLast(({ fact }) => fact.type === 'became-candidate');
  if (start !== undefined && shown?.fact.type !== 'became-candidate') return start;
  // A caption must not lag behind a commit that the drawing already shows.
  const commit = items.findLast(({ fact }) => fact.type === 'committed');
  const best = mostImportant(items);
  if (commit !== undefined && best === commit && shownMillis >= FLICKER_MILLIS) return commit;
  if (best === undefined) return undefined;
  const isUrgent = shown === undefined || weightOf(best) > weightOf(shown);
  return shownMillis < (isUrgent ? SHOWN_MILLIS : READ_MILLIS) ? undefined : best;
}

/**
 * Returns the next caption state.
 * @param wall Wall-clock time in milliseconds.
 */
export function updateCaption(
  state: CaptionState,
  input: CaptionInput,
  wall: number,
): CaptionState {
  const { generation, feed, now, playing, messages } = input;
  const previous = state.seen;
  const seen = { generation, now, playing, messages, seq: feed.at(-1)?.seq ?? 0 };
  const showing = (item: FeedItem | undefined, seq = seen.seq): CaptionState => ({
    event: item && { type: 'fact', item },
    since: wall,
    seen: { ...seen, seq },
  });
  if (generation !== previous.generation || now < previous.now) return showing(latest(feed, now));

  const shown = state.event?.type === 'fact' ? state.event.item : undefined;
  const unseen = feed.filter(({ seq }) => seq > previous.seq);
  const isStep = !playing && !previous.playing && now > previous.now;
  const fresh = isStep ? unseen : withoutAftermath(shown, unseen);
  if (playing) {
    const next = upcoming(shown, fresh, wall - state.since);
    if (next === undefined) return { ...state, seen: { ...seen, seq: previous.seq } };
    // The events after the start of an election, or after an outcome, are still to be told.
    return showing(
      next,
      next.fact.type === 'became-candidate' || OUTCOMES.has(next.fact.type) ? next.seq : seen.seq,
    );
  }
  const item = latest(fresh, now);
  if (item !== undefined) return showing(item);
  const event = isStep ? moved(previous.messages, input) : undefined;
  return event === undefined ? { ...state, seen } : { event, since: wall, seen };
}
