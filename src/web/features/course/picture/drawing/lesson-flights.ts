/** Chooses the messages and tallies of a lesson's picture, and words the messages in detail. */

import type { FeedItem } from '#protocol/feed.ts';
import type { Frame, MessageView, TallyView } from '#protocol/frame.ts';
import { isAtStepEnd, viewerOf, type LessonView } from '#protocol/lesson.ts';
import type { GuidedView, LessonPicture } from '#protocol/lesson-picture.ts';
import { namedTallies } from '#protocol/step-ending.ts';
import { messageForm } from '#web/features/cluster/drawing/flight/message-place.ts';
import type { PictureWords } from '#web/features/course/picture/drawing/member-text.ts';

const CLIENT_KINDS: ReadonlySet<MessageView['kind']> = new Set(['call', 'reply', 'watch-event']);

/** Returns whether the picture draws a message. Client requests are always drawn. */
const isShown = ({ kind }: MessageView, { details }: LessonPicture): boolean =>
  CLIENT_KINDS.has(kind) ||
  details.includes(messageForm(kind) === 'heartbeat' ? 'heartbeats' : 'messages');

/** Returns the messages to draw. A no-op means nothing without the log, so it gets no chip. */
export const shownMessages = (
  messages: readonly MessageView[],
  picture: LessonPicture,
): readonly MessageView[] =>
  messages
    .filter((message) => isShown(message, picture))
    .map((message) =>
      picture.panel !== 'log' && message.carried?.every(({ kind }) => kind === 'empty')
        ? { ...message, carried: [] }
        : message,
    );

/** Returns the messages that a member receives next. It cannot know of those behind them. */
export function arrivingNext(
  messages: readonly MessageView[],
  member: string,
): readonly MessageView[] {
  const incoming = messages.filter(({ to, lost }) => to === member && lost === undefined);
  const next = Math.min(...incoming.map(({ arrivesAt }) => arrivesAt));
  return incoming.filter(({ arrivesAt }) => arrivesAt === next);
}

/** Returns a message's name, followed by details in order of importance. */
export function messageParts(
  { kind, term, entries, fields }: MessageView,
  { details, panel, valueKey }: LessonPicture,
  { page, picture }: PictureWords,
): readonly string[] {
  const field = (name: string): number => Number(fields.find(([key]) => key === name)?.[1]);
  const { message: words } = picture;
  const ifTerms = details.includes('terms') ? [picture.term(term)] : [];
  const ifLog = (text: typeof words.last): string[] =>
    panel === 'log' ? [text(field('index'), field('logTerm'))] : [];
  switch (kind) {
    case 'append': {
      // A picture of values without terms comes before the lessons that name this message.
      if (panel === undefined && valueKey !== undefined && !details.includes('terms'))
        return [entries === 0 ? words.update : words.copy];
      if (panel !== 'log') return ['AppendEntries', ...ifTerms];
      if (entries === 0) return [words.commit(field('commit')), 'AppendEntries'];
      const carried = page.stage.entries(field('index') + 1, field('index') + entries);
      return ['AppendEntries', carried, ...ifLog(words.previous)];
    }
    case 'append-ack':
      // A member tells an outdated leader its term with an acknowledgment of nothing.
      return field('index') === 0
        ? [words.response, picture.term(term)]
        : [panel === 'log' ? words.stored(field('index')) : words.response];
    case 'append-nack':
      return [words.rejected];
    case 'vote':
      return ['RequestVote', picture.term(term), ...ifLog(words.last)];
    case 'pre-vote':
      return ['PreVote', ...ifLog(words.last)];
    case 'vote-refusal':
      return [words.voteRefused];
    case 'heartbeat':
      return [words.heartbeat, ...ifTerms];
    case 'snapshot':
      return [words.snapshot];
    case 'forward':
      return [words.forwarded];
    case 'non-raft':
      return [fields[0]?.[1] === 'LeaseQuestion' ? words.forwarded : page.kinds[kind]];
    default:
      return CLIENT_KINDS.has(kind) ? [] : [page.kinds[kind]];
  }
}

/** Returns the tallies whose subject the picture has introduced. */
function shownTallies(
  tallies: readonly TallyView[],
  { details, panel, valueKey }: LessonPicture,
  seenBy: string | undefined,
): readonly TallyView[] {
  if (details.includes('no-counts')) return [];
  const isAboutElections = details.includes('timers') && valueKey === undefined;
  const hasCopies =
    panel === 'log' ||
    (details.includes('messages') && !isAboutElections) ||
    details.includes('quorum');
  const shown = tallies.filter(({ subject }) =>
    subject === 'vote' || subject === 'pre-vote'
      ? details.includes('votes')
      : hasCopies || (subject === 'read' && details.includes('heartbeats')),
  );
  if (seenBy === undefined) return shown;
  // A member knows only its own count.
  const own = shown.find(({ member }) => member === seenBy);
  return own === undefined ? [] : [{ ...own, uncounted: 0 }];
}

/** Returns the tallies beside the members. A step ends on those that it names, or on none. */
export function stepTallies(
  lesson: LessonView,
  { picture, ending }: GuidedView,
  frame: Frame,
  feed: readonly FeedItem[],
): readonly TallyView[] {
  // The number that is needed is often the answer.
  if (lesson.phase === 'asking') return [];
  const isPlayed = lesson.phase === 'playing' || lesson.phase === 'standing';
  const named = isPlayed ? namedTallies(ending.tallies, frame, feed) : [];
  if (isAtStepEnd(lesson, frame.now)) return named;
  const others = (frame.tallies ?? []).filter(({ member }) =>
    named.every((each) => each.member !== member),
  );
  return shownTallies([...named, ...others], picture, viewerOf(lesson));
}
