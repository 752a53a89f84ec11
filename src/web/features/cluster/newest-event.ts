/**
 * Paces the caption. It holds each event long enough to be read, shows the events of a step, and
 * otherwise rests on the latest result.
 */

import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import type { Frame, MemberView, MessageView } from '#protocol/frame.ts';
import {
  latestResult,
  restingEvent,
  categoryOf,
  type NarratedRun,
  type RestingEvent,
} from '#web/features/cluster/latest-result.ts';
import { foldActions, isActionResult } from '#web/shared/text/fold-actions.ts';
import { firstViolation } from '#protocol/safety.ts';
import { keepUnchanged } from '#web/store/structural-share.ts';

/** Wall-clock time that a caption stays while the simulation runs. */
const READ_MILLIS = 1_600;
/** A more important event can replace it after this long. */
const SHOWN_MILLIS = 800;
/** Even a stream of commits changes it no faster than this. */
const FLICKER_MILLIS = 300;
/** Once the newest event is this old, in virtual µs, time alone cannot change the latest result. */
const QUIET_MICROS = 250_000;

/** Priority among simultaneous events. Unlisted faults get 5, and other types 2. */
const WEIGHT: Partial<Readonly<Record<FeedEvent['type'], number>>> = {
  command: 0,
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
  'became-leader': 6,
  crashed: 6,
  'request-waiting': 6,
  'request-resumed': 6,
  'read-stale': 6,
  'request-failed': 6,
  'write-settled': 6,
  violated: 7,
};
const weightOf = ({ fact }: FeedItem): number =>
  WEIGHT[fact.type] ?? (isActionResult(fact) ? 5 : 2);

/** The parts of the run that the caption depends on. */
export interface CaptionInput
  extends NarratedRun, Pick<Frame, 'playing' | 'messages' | 'safety' | 'requests'> {
  readonly generation: number;
  /** Branches share times and sequence numbers, so neither reveals a switch. */
  readonly branch?: number | undefined;
}

export type CaptionEvent =
  | RestingEvent
  | { readonly type: 'arrived' | 'sent'; readonly message: MessageView };

export interface CaptionState {
  readonly event: CaptionEvent | undefined;
  /** Wall-clock time in milliseconds. */
  readonly since: number;
  /** The state when the caption was chosen. Events after `seq` have not been shown. */
  readonly seen: Pick<CaptionInput, 'generation' | 'branch' | 'now' | 'playing' | 'messages'> & {
    readonly seq: number;
  };
  /** Set if the caption stays for as long as time runs and nothing else in this input changes. */
  readonly restsOn?: CaptionInput | undefined;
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

/** Returns whether an older caption would contradict the drawing after this event. */
const isTurningPoint = (item: FeedItem): boolean =>
  ['news', 'failure'].includes(categoryOf(item)) || item.fact.type === 'stepped-down';

/** Chooses among the new events while time runs. Returns undefined to keep the shown one. */
function upcoming(
  shown: FeedItem | undefined,
  items: readonly FeedItem[],
  shownMillis: number,
): FeedItem | undefined {
  const turn = items.findLast(isTurningPoint);
  if (turn !== undefined) return turn;
  // An election can be over before the previous caption has been read, so its start does not wait.
  const start = items.findLast(({ fact }) => fact.type === 'became-candidate');
  if (start !== undefined && shown?.fact.type !== 'became-candidate') return start;
  // A caption must not lag behind a commit that the drawing already shows.
  const commit = items.findLast(({ fact }) => fact.type === 'committed');
  const best = mostImportant(items);
  if (commit !== undefined && best === commit && (!shown || shownMillis >= FLICKER_MILLIS))
    return commit;
  if (best === undefined) return undefined;
  const isUrgent = shown === undefined || weightOf(best) > weightOf(shown);
  return shownMillis < (isUrgent ? SHOWN_MILLIS : READ_MILLIS) ? undefined : best;
}

/** Returns whether an event names a different guarantee than the headline does. */
const isOtherViolation = ({ fact }: FeedItem, safety: Frame['safety']): boolean =>
  fact.type === 'violated' && fact.property !== firstViolation(safety)?.property;

/** Compares members without their election timers, which every heartbeat resets. */
function isSameMember(before: MemberView | undefined, after: MemberView): boolean {
  if (before === undefined || before === after) return before === after;
  return keepUnchanged(before, { ...after, timer: before.timer }) === before;
}

/** Returns whether only time has passed. The store reuses the unchanged parts of a frame. */
const isIdle = (before: CaptionInput, input: CaptionInput): boolean =>
  input.playing &&
  input.feed === before.feed &&
  input.headline === before.headline &&
  input.membership === before.membership &&
  input.requests === before.requests &&
  firstViolation(input.safety)?.property === firstViolation(before.safety)?.property &&
  input.members.length === before.members.length &&
  input.members.every((member, at) => isSameMember(before.members[at], member));

/**
 * Returns the next caption state.
 * @param wall Wall-clock time in milliseconds.
 */
export function updateCaption(
  state: CaptionState,
  input: CaptionInput,
  wall: number,
): CaptionState {
  const { generation, branch, now, playing, messages, safety } = input;
  const previous = state.seen;
  const seen = { generation, branch, now, playing, messages, seq: input.feed.at(-1)?.seq ?? 0 };
  const hasJumped =
    generation !== previous.generation || branch !== previous.branch || now < previous.now;
  // Rereading the feed on every frame would be a noticeable part of an idle page's work.
  if (!hasJumped && state.restsOn !== undefined && isIdle(state.restsOn, input))
    return { ...state, seen: { ...seen, seq: previous.seq }, restsOn: input };
  const feed = foldActions(input.feed).filter((item) => !isOtherViolation(item, safety));
  const run = { ...input, feed };
  const result = latestResult(run);
  const rest = (): CaptionEvent | undefined => restingEvent(run, result);
  /** An unchanged event keeps its identity, so that the caption does not render again. */
  const show = (event: CaptionEvent | undefined, seq = seen.seq): CaptionState => ({
    ...(JSON.stringify(event) === JSON.stringify(state.event) ? state : { event, since: wall }),
    seen: { ...seen, seq },
    restsOn: undefined,
  });
  /** A step shows its own events, unless a request ends with it. */
  const stopAt = (items: readonly FeedItem[]): CaptionState => {
    const own = input.requests?.endedAt === now ? [] : items.filter(({ at }) => at === now);
    const item = mostImportant(own);
    return show(item === undefined ? rest() : { type: 'fact', item });
  };
  if (hasJumped) return stopAt(feed);

  // An outcome changes as members catch up.
  const current = state.event?.type === 'outcome' ? rest() : state.event;
  const isUnseen = (item: FeedItem): boolean => item.seq > previous.seq && weightOf(item) > 0;
  if (playing) {
    const fresh = result.items.filter(isUnseen);
    const shown = current?.type === 'fact' ? current.item : undefined;
    const item = upcoming(shown, fresh, wall - state.since);
    if (item === undefined) {
      if (wall - state.since < READ_MILLIS) return show(current, previous.seq);
      const next = show(rest(), previous.seq);
      const isQuiet = now - (feed.at(-1)?.at ?? -Infinity) > QUIET_MICROS;
      return isQuiet ? { ...next, restsOn: input } : next;
    }
    const hasSequel =
      isTurningPoint(item) || ['became-candidate', 'committed'].includes(item.fact.type);
    return show({ type: 'fact', item }, hasSequel ? item.seq : seen.seq);
  }
  if (previous.playing) return stopAt(result.items);
  if (feed.some(isUnseen) || input.requests?.endedAt === now) return stopAt(feed);
  return show((now > previous.now ? moved(previous.messages, input) : undefined) ?? current);
}
