/**
 * Chooses the narration: the most important new event, held long enough to be read while the
 * simulation runs. It comes to rest on an outcome, and never on a routine event.
 */

import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { Frame, MessageView } from '#protocol/frame.ts';
import { writeOutcome, type WriteOutcome } from '#web/features/cluster/write-outcome.ts';
import { firstViolation } from '#protocol/safety.ts';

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
/** The events with which members catch up. They are worth showing only while they happen. */
const ROUTINE: ReadonlySet<FeedEvent['type']> = new Set([
  'became-follower',
  'replicated',
  'saved',
  'acknowledged',
  'applied',
]);
/** The events with which the remaining members catch up after an outcome. */
const CATCHING_UP: ReadonlySet<FeedEvent['type']> = new Set([
  ...ROUTINE,
  'vote-granted',
  'appended',
  'message-lost',
]);
/** While a leader has a quorum, these come from a member that campaigns in vain. */
const CAMPAIGNING: ReadonlySet<FeedEvent['type']> = new Set([
  'election-timeout',
  'became-pre-candidate',
  'became-candidate',
]);
/** These change who leads or takes part, so an older caption would contradict the drawing. */
const TURNING_POINTS: ReadonlySet<FeedEvent['type']> = new Set([
  'became-leader',
  'stepped-down',
  'killed',
  'crashed',
  'stopped',
  'started',
  'frozen',
  'thawed',
  'partitioned',
  'healed',
  'violated',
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
export interface CaptionInput extends Pick<
  Frame,
  'now' | 'playing' | 'messages' | 'members' | 'membership' | 'headline' | 'safety'
> {
  readonly generation: number;
  readonly feed: readonly FeedItem[];
}

export type CaptionEvent =
  | { readonly type: 'fact'; readonly item: FeedItem }
  | { readonly type: 'arrived' | 'sent'; readonly message: MessageView }
  | WriteOutcome;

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
  const turn = items.findLast(({ fact }) => TURNING_POINTS.has(fact.type));
  if (turn !== undefined) return turn;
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

/** Returns whether an event is a message that a fault lost, as it does with every heartbeat. */
const isLoss = ({ fact }: FeedItem): boolean =>
  fact.type === 'message-lost' && fact.reason !== 'dropped';

const isRoutine = (item: FeedItem): boolean => ROUTINE.has(item.fact.type) || isLoss(item);

const isInVain = ({ fact }: FeedItem, { headline }: CaptionInput): boolean =>
  headline.type === 'leader' && CAMPAIGNING.has(fact.type);

/** Returns the caption that takes over once an event is no longer news, if there is one. */
function restAfter(item: FeedItem, input: CaptionInput): CaptionEvent | undefined {
  const { fact } = item;
  const isWritten = fact.type === 'answered' && fact.ok && /^(put|del|txn)\b/.test(fact.label);
  const isPassing = isRoutine(item) || isInVain(item, input) || fact.type === 'committed';
  if (!isWritten && !isPassing) return undefined;
  const outcome = writeOutcome(input, input.feed);
  // A success says enough if every member has the write.
  if (isWritten) return outcome?.lacking.length ? outcome : undefined;
  if (outcome !== undefined || !isRoutine(item)) return outcome;
  const cause = lastNews(input);
  return cause && { type: 'fact', item: cause };
}

/** Returns whether an event names a different guarantee than the headline does. */
const isOtherViolation = ({ fact }: FeedItem, safety: Frame['safety']): boolean =>
  fact.type === 'violated' && fact.property !== firstViolation(safety)?.property;

const lastNews = ({ feed, now, safety }: CaptionInput): FeedItem | undefined =>
  latest(
    feed.filter((item) => !isRoutine(item) && !isOtherViolation(item, safety)),
    now,
  );

/** Keeps a shown outcome true as members catch up. It keeps its identity until it changes. */
function refreshed(event: CaptionEvent | undefined, input: CaptionInput): CaptionEvent | undefined {
  if (event?.type !== 'outcome') return event;
  const outcome = writeOutcome(input, input.feed);
  if (outcome !== undefined)
    return JSON.stringify(outcome) === JSON.stringify(event) ? event : outcome;
  const item = lastNews(input);
  return item && { type: 'fact', item };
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
  /** A step stops at its own events. At any later time, the caption rests. */
  const stopped = (item: FeedItem | undefined): CaptionState => {
    const event = item && item.at < now ? restAfter(item, input) : undefined;
    return event === undefined ? showing(item) : { event, since: wall, seen };
  };
  const isTold = (item: FeedItem): boolean =>
    !isOtherViolation(item, input.safety) && (!isLoss(item) || (!playing && item.at === now));
  if (generation !== previous.generation || now < previous.now)
    return stopped(latest(feed.filter(isTold), now));

  const event = refreshed(state.event, input);
  const shown = event?.type === 'fact' ? event.item : undefined;
  const unseen = feed.filter((item) => item.seq > previous.seq && isTold(item));
  const isStep = !playing && !previous.playing && now > previous.now;
  const fresh = isStep
    ? unseen
    : event?.type === 'outcome' && event.isCommitted
      ? unseen.filter((item) => !isRoutine(item) && !isInVain(item, input))
      : withoutAftermath(shown, unseen);
  if (playing) {
    const next = upcoming(shown, fresh, wall - state.since);
    if (next !== undefined) {
      // The events after one of these are still to be told.
      const { type } = next.fact;
      const hasSequel =
        type === 'became-candidate' || OUTCOMES.has(type) || TURNING_POINTS.has(type);
      return showing(next, hasSequel ? next.seq : seen.seq);
    }
    const rest = shown && wall - state.since >= READ_MILLIS ? restAfter(shown, input) : undefined;
    if (rest !== undefined) return { event: rest, since: wall, seen };
    return { ...state, event, seen: fresh.length > 0 ? { ...seen, seq: previous.seq } : seen };
  }
  const item = latest(fresh, now);
  if (item !== undefined) return stopped(item);
  const message = isStep ? moved(previous.messages, input) : undefined;
  if (message !== undefined) return { event: message, since: wall, seen };
  const rest = shown && previous.playing ? restAfter(shown, input) : undefined;
  return { ...state, event: rest ?? event, seen };
}
