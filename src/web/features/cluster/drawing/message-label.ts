/** Chooses the messages that carry their Raft name, and finds room for those labels. */

import type { MessageView } from '#protocol/frame.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { between, type Point } from '#web/shared/drawing/point.ts';
import {
  boxAt,
  isFree,
  occupy,
  textWidth,
  type Space,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import {
  messageForm,
  messagePath,
  placeMessages,
  type MessageForm,
} from '#web/features/cluster/drawing/message-place.ts';

export interface MessageLabel {
  readonly id: number;
  readonly form: MessageForm;
  readonly text: string;
  readonly box: Box;
}

/** Either the virtual time at which the run is paused, or its speed in virtual µs per real µs. */
export type Playback = { readonly pausedAt: number } | { readonly rate: number };

/** With more messages than this in flight, labels would be noise. */
const LABELS_MAX = { playing: 6, paused: 24 } as const;
/** A label that is shown for less real time than this (µs) would only flicker. */
export const READABLE_MICROS = 200_000;
/** The font size and the outline around the text, in pixels. */
const PILL = { font: 13, height: 20, padding: 7 } as const;
/** Distance from a label to the path of its message, in pixels. */
const CLEARANCE = 15;
/** Where a label may go while its message moves, as fractions of the path. */
const ALONG = [0.5, 0.35, 0.65, 0.2, 0.8];

/** Returns a message's Raft name with the entries that it is about, and then the name alone. */
function textsOf(message: MessageView, messages: LocaleMessages): string[] {
  const { kind, entries, fields, name = messages.kinds[kind] } = message;
  const field = fields.find(([key]) => key === 'index');
  if (field === undefined) return [name];
  const index = Number(field[1]);
  // The index of an AppendEntries message is that of the entry before the new ones.
  if (kind === 'append' && entries > 0)
    return [`${name} · ${messages.stage.entries(index + 1, index + entries)}`, name];
  if (kind === 'append-ack') return [`${name} · ${messages.stage.entries(index, index)}`, name];
  return [name];
}

/** Returns the size of a label's outline, in pixels. */
export const labelSize = (text: string): { readonly width: number; readonly height: number } => ({
  width: Math.round(textWidth(text, PILL.font)) + 2 * PILL.padding,
  height: PILL.height,
});

/** Returns the first free box beside a path at one of `spots`, preferring its right side. */
export function findLabelBox(
  text: string,
  [start, end]: readonly [Point, Point],
  spots: readonly Point[],
  space: Space,
): Box | undefined {
  const { width } = labelSize(text);
  const length = Math.max(1, Math.hypot(end.x - start.x, end.y - start.y));
  const normal = { x: (start.y - end.y) / length, y: (end.x - start.x) / length };
  // The label's nearest corner or edge points at the spot.
  const lean = (part: number): number => (Math.abs(part) < 0.3 ? 0 : Math.sign(part));
  for (const side of [1, -1])
    for (const { x, y } of spots) {
      const [dx, dy] = [side * normal.x, side * normal.y];
      const isSteep = Math.abs(dx) > 0.6;
      const left = x + (isSteep ? lean(dx) * 1.5 : dx) * CLEARANCE + ((lean(dx) - 1) * width) / 2;
      const top = isSteep
        ? y - PILL.height / 2
        : y + dy * CLEARANCE + ((lean(dy) - 1) * PILL.height) / 2;
      const inside = Math.max(2, Math.min(left, space.width - width - 2));
      const box = boxAt(Math.round(inside), Math.round(top), width, PILL.height);
      if (isFree(box, space)) return box;
    }
  return undefined;
}

const isHeartbeat = ({ kind }: MessageView): boolean => messageForm(kind) === 'heartbeat';

/**
 * Returns the labels that fit. While time runs, a label stands still beside its message's path, so
 * that it can be read, and heartbeats have none. While time is paused, it is next to the message.
 */
export function labelMessages(
  scene: ClusterViewScene,
  inFlight: readonly MessageView[],
  playback: Playback,
  messages: LocaleMessages,
  { still }: { readonly still: boolean },
): readonly MessageLabel[] {
  const isPaused = 'pausedAt' in playback;
  const wanted = isPaused
    ? inFlight.toSorted((a, b) => Number(isHeartbeat(a)) - Number(isHeartbeat(b)))
    : inFlight.filter((message) => !isHeartbeat(message));
  if (wanted.length > LABELS_MAX[isPaused ? 'paused' : 'playing']) return [];
  const { shapes } = isPaused
    ? placeMessages(scene, { messages: wanted, crowd: [] }, playback.pausedAt, { still })
    : { shapes: [] };
  // The boxes of an AppendEntries message's entries are to its right.
  let space = occupy(
    scene.space,
    shapes.map(({ place, message }) =>
      boxAt(place.x - 8, place.y - 8, 16 + 9 * Math.min(message.entries, 6), 16),
    ),
  );
  const labels: MessageLabel[] = [];
  for (const message of wanted) {
    const path = messagePath(scene, message);
    if (path === undefined) continue;
    if (!isPaused && message.arrivesAt - message.sentAt < READABLE_MICROS * playback.rate) continue;
    const spots = isPaused
      ? shapes.filter((shape) => shape.message === message).map(({ place }) => place)
      : ALONG.map((along) => between(...path, along * (message.lost?.at ?? 1)));
    for (const text of textsOf(message, messages)) {
      const box = findLabelBox(text, path, spots, space);
      if (box === undefined) continue;
      labels.push({ id: message.id, form: messageForm(message.kind), text, box });
      space = occupy(space, [box]);
      break;
    }
  }
  return labels;
}
