/** Chooses the messages of a lesson's picture, words their labels and finds room for them. */

import { groups, mean, sort } from 'd3';
import { isDown } from '#base/process-status.ts';
import type { MessageView } from '#protocol/frame.ts';
import type { LessonPicture } from '#protocol/lesson-picture.ts';
import { between, type Point } from '#web/shared/drawing/point.ts';
import { discBox, occupy, type Space } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  findLabelBox,
  labelSize,
  READABLE_MICROS,
  type MessageLabel,
  type Playback,
} from '#web/features/cluster/drawing/message-label.ts';
import {
  messageForm,
  messagePath,
  placeMessages,
  type MessageEnds,
} from '#web/features/cluster/drawing/message-place.ts';
import { freeBoxNear } from '#web/features/course/picture/drawing/free-box.ts';
import type { PictureWords } from '#web/features/course/picture/drawing/member-text.ts';

const CLIENT_KINDS: ReadonlySet<MessageView['kind']> = new Set(['call', 'reply', 'watch-event']);
/** With more labels than this, the learner cannot tell which one the text is about. */
const LABELS_MAX = 5;
/** Where a label may go while its message moves, as fractions of the path. */
const ALONG = [0.5, 0.35, 0.65];

/** Returns whether the picture draws a message. Client requests are always drawn. */
export const isShown = ({ kind }: MessageView, { details }: LessonPicture): boolean =>
  CLIENT_KINDS.has(kind) ||
  details.includes(messageForm(kind) === 'heartbeat' ? 'heartbeats' : 'messages');

/** Returns a message's name, followed by details in order of importance. */
function partsOf(
  { kind, term, entries, fields }: MessageView,
  { details, panel }: LessonPicture,
  { page, picture }: PictureWords,
): readonly string[] {
  const field = (name: string): number => Number(fields.find(([key]) => key === name)?.[1]);
  const { message: words } = picture;
  const ifTerms = details.includes('terms') ? [picture.term(term)] : [];
  const ifLog = (text: typeof words.last): string[] =>
    panel === 'log' ? [text(field('index'), field('logTerm'))] : [];
  switch (kind) {
    case 'append': {
      if (entries === 0) return ['AppendEntries', words.commit(field('commit'))];
      const carried = page.stage.entries(field('index') + 1, field('index') + entries);
      return ['AppendEntries', carried, ...ifLog(words.previous)];
    }
    case 'append-ack':
      // A member tells an outdated leader its term with an acknowledgment of nothing.
      return field('index') === 0
        ? [words.response, picture.term(term)]
        : [words.stored(field('index'))];
    case 'append-nack':
      return [words.appendRejected];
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
    default:
      return CLIENT_KINDS.has(kind) ? [] : [page.kinds[kind]];
  }
}

/** Returns the possible labels of a message, longest first. Client messages have none. */
export function messageTexts(
  message: MessageView,
  picture: LessonPicture,
  words: PictureWords,
): readonly string[] {
  const parts = partsOf(message, picture, words);
  const texts = parts.map((_, dropped) => parts.slice(0, parts.length - dropped).join(' · '));
  if (message.kind === 'append-nack') return [...texts, words.picture.message.rejected];
  if (message.kind !== 'append') return texts;
  // The entry or the commit index says more than the name does.
  return [...texts.slice(0, -1), ...parts.slice(1, 2)];
}

export interface LabelContext {
  readonly ends: MessageEnds;
  readonly space: Space;
  readonly playback: Playback;
  /** Whether the step highlights the messages, so that minor ones get labels too. */
  readonly isHighlighted: boolean;
  /** Whether messages with the same text each get a label. */
  readonly repeats: boolean;
  readonly picture: LessonPicture;
  readonly words: PictureWords;
}

/** Reverses a path if needed, so that its right side, where labels go, faces out of the ring. */
function outward(
  [a, b]: readonly [Point, Point],
  { members }: MessageEnds,
): readonly [Point, Point] {
  const center = {
    x: mean(members, ({ place }) => place.x) ?? 0,
    y: mean(members, ({ place }) => place.y) ?? 0,
  };
  const isCenterOnRight = (b.x - a.x) * (center.y - a.y) > (b.y - a.y) * (center.x - a.x);
  return isCenterOnRight ? [b, a] : [a, b];
}

/** How much a message matters, most significant first. */
const RANK = { request: 0, response: 1, heartbeat: 2, minor: 3 } as const;

function rankOf({ kind, entries, to, lost }: MessageView, { members }: MessageEnds): number {
  const isUndeliverable =
    lost !== undefined && members.some(({ member }) => member.name === to && isDown(member));
  if (isUndeliverable || (kind === 'append' && entries === 0)) return RANK.minor;
  const form = messageForm(kind);
  if (form === 'heartbeat') return RANK.heartbeat;
  return ['append', 'vote', 'snapshot'].includes(form) ? RANK.request : RANK.response;
}

/** Returns the most significant message of each link, most significant first. */
function significant(
  messages: readonly MessageView[],
  { ends, isHighlighted }: LabelContext,
): readonly MessageView[] {
  const ranked = sort(messages, (each) => rankOf(each, ends));
  const major = ranked.filter((each) => rankOf(each, ends) !== RANK.minor);
  const wanted = isHighlighted || major.length === 0 ? ranked : major;
  return groups(wanted, ({ from, to }) => [from, to].toSorted().join(' ')).flatMap(([, own]) =>
    own.slice(0, 1),
  );
}

export interface PictureLabel extends MessageLabel {
  /** The position of the message, if time is paused. A line connects it to the label. */
  readonly dot: Point | undefined;
}

/**
 * Returns the labels that fit. While time runs, a label stands still beside its message's path, so
 * that it can be read. While time is paused, it is next to the message.
 */
export function placeLabels(
  messages: readonly MessageView[],
  context: LabelContext,
): readonly PictureLabel[] {
  const { ends, space: free, playback, repeats, picture, words } = context;
  const shapes =
    'pausedAt' in playback
      ? placeMessages(ends, { messages, crowd: [] }, playback.pausedAt, { still: false }).shapes
      : [];
  // With reduced motion, a running message waits at the middle of its path.
  const dots =
    'pausedAt' in playback
      ? shapes.map(({ place }) => place)
      : messages.flatMap((message) => {
          const path = messagePath(ends, message);
          return path === undefined ? [] : [between(...path, 0.5)];
        });
  let space = occupy(
    free,
    dots.map((place) => discBox(place, 10)),
  );
  const labels: PictureLabel[] = [];
  const used = new Set<string>();
  const readable = messages.filter(
    (message) =>
      !CLIENT_KINDS.has(message.kind) &&
      ('rate' in playback
        ? message.arrivesAt - message.sentAt >= READABLE_MICROS * playback.rate
        : shapes.some((each) => each.message === message)),
  );
  for (const message of significant(readable, context)) {
    const path = messagePath(ends, message);
    const shape = shapes.find((each) => each.message === message);
    const texts = messageTexts(message, picture, words).map((text) =>
      shape?.lost === true ? `${text} · ${words.picture.message.lost}` : text,
    );
    const [longest] = texts;
    if (path === undefined || longest === undefined) continue;
    if (used.has(longest) && !repeats) continue;
    const along = ALONG.map((share) => between(...path, share * (message.lost?.at ?? 1)));
    const spots = shape === undefined ? along : [shape.place];
    for (const text of texts) {
      // A moving message has no line to its label, so only one short label may leave its path.
      const mayStray =
        shape === undefined ? labels.length === 0 && text === texts.at(-1) : !used.has(longest);
      const box =
        findLabelBox(text, outward(path, ends), spots, space) ??
        (mayStray ? freeBoxNear(spots[0] ?? path[0], labelSize(text), space) : undefined);
      // A second, shorter label would suggest a different message.
      if (box === undefined && used.has(longest)) break;
      if (box === undefined) continue;
      labels.push({
        id: message.id,
        form: messageForm(message.kind),
        text,
        box,
        dot: shape?.place,
      });
      space = occupy(space, [box]);
      break;
    }
    used.add(longest);
    if (labels.length === LABELS_MAX) break;
  }
  return labels;
}
