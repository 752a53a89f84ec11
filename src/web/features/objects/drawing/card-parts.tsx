/** The shapes that all object cards are made of. */

import type { JSX, ReactNode } from 'react';
import type { englishObjects } from '#i18n/en/objects.ts';
import { isUser } from '#i18n/user.ts';
import type { KeyItem, ObjectClient } from '#protocol/data/objects.ts';
import type { LessonHighlight } from '#protocol/lesson-picture.ts';
import { textWidth, truncate } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';

export type ObjectWords = typeof englishObjects;

export interface CardContext {
  /** The width of the card's body. */
  readonly width: number;
  /** In virtual µs. */
  readonly now: number;
  readonly words: ObjectWords;
  readonly highlights: readonly LessonHighlight[];
}

export interface ObjectCard {
  readonly title: string;
  /** A summary, opposite the title. */
  readonly note?: string | undefined;
  readonly isFailure?: boolean;
  /** The height of the body. */
  readonly height: number;
  readonly body: ReactNode;
}

export type Tone = 'plain' | 'quiet' | 'failure';

/** Must match objects.css. */
const FONT_SIZE = 13;
export const CHIP_HEIGHT = 24;
const CHIP_PADDING = 6;
/** A longer key is shown as the last part of its path. */
const KEY_CHARS_MAX = 14;

export const labelWidth = (text: string): number => textWidth(text, FONT_SIZE);
export const chipWidth = (text: string): number =>
  Math.ceil(labelWidth(text)) + 2 * CHIP_PADDING + 4;
export const lastPart = (key: string): string => key.slice(key.lastIndexOf('/') + 1) || key;
export const shortKey = (key: string): string => (key.length > KEY_CHARS_MAX ? lastPart(key) : key);

export const itemText = ({ key, value }: KeyItem, name = shortKey(key)): string =>
  value === undefined ? `del ${name}` : `${name}=${value}`;

export const clientLabel = (client: string, words: ObjectWords): string =>
  isUser(client) ? words.you : client || words.client;

export const clientText = ({ client, isFrozen }: ObjectClient, words: ObjectWords): string =>
  isFrozen ? words.frozen(clientLabel(client, words)) : clientLabel(client, words);

/** Returns the highlight attribute of an element that shows these things. */
export const marks = (
  { highlights }: CardContext,
  shown: Partial<Record<LessonHighlight['kind'], string | number>>,
): ReturnType<typeof highlightProps> =>
  highlightProps(
    highlights,
    ({ kind, name, index }) => kind in shown && shown[kind] === (name ?? index),
  );

interface LabelProps {
  readonly x: number;
  /** The middle of the line. */
  readonly y: number;
  readonly text: string;
  readonly room?: number;
  readonly anchor?: 'middle' | 'end';
  readonly tone?: Tone | undefined;
  readonly isBold?: boolean;
}

export function Label({
  x,
  y,
  text,
  room = Infinity,
  anchor,
  tone,
  isBold,
}: LabelProps): JSX.Element {
  return (
    <text
      x={x}
      y={y + 4.5}
      textAnchor={anchor}
      data-tone={tone}
      fontWeight={isBold === true ? 650 : undefined}
    >
      {truncate(text, FONT_SIZE, room)}
    </text>
  );
}

interface ChipProps {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly text: string;
  readonly tone?: Tone;
  readonly look?: 'solid' | 'absent' | 'deleted';
  readonly 'data-highlight'?: string;
}

/** A key in a store. Unlike a log entry, it has no term, and so no color. */
export function KeyChip({ x, y, width, text, tone, look, ...highlight }: ChipProps): JSX.Element {
  return (
    <g className="object-chip" data-tone={tone} data-look={look} {...highlight}>
      <rect x={x} y={y} width={width} height={CHIP_HEIGHT} rx={CHIP_HEIGHT / 2} />
      <Label
        x={x + width / 2}
        y={y + CHIP_HEIGHT / 2}
        anchor="middle"
        text={text}
        room={width - CHIP_PADDING}
      />
    </g>
  );
}

/** Outlines on a grid of 24 by 24. */
const ICONS = {
  client: 'M12 3a4 4 0 1 0 .01 0M4 22v-1a8 7 0 0 1 16 0v1z',
  lock: 'M5 11h14v11H5zM8 11V7a4 4 0 0 1 8 0v4M12 15v3',
  wait: 'M6 3h12M6 21h12M8 3v4l8 10v4M16 3v4L8 17v4',
  cross: 'M6 6l12 12M18 6L6 18',
  watch: 'M2 12q10-14 20 0q-10 14-20 0zM12 9a3 3 0 1 0 .01 0',
  member: 'M4 6a8 3 0 0 0 16 0a8 3 0 0 0-16 0v12a8 3 0 0 0 16 0V6M4 12a8 3 0 0 0 16 0',
  file: 'M5 2h9l5 5v15H5zM14 2v5h5M9 13h6M9 17h6',
} as const;

export interface IconProps {
  readonly name: keyof typeof ICONS;
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly tone?: Tone;
}

export function Icon({ name, x, y, size, tone }: IconProps): JSX.Element {
  return (
    <path
      className="object-icon"
      data-icon={name}
      data-tone={tone}
      d={ICONS[name]}
      transform={`translate(${x} ${y}) scale(${size / 24})`}
    />
  );
}

/** Returns a card that has only a remark. */
export const remarkCard = (
  title: string,
  text: string,
  { width }: CardContext,
  height = CHIP_HEIGHT,
): ObjectCard => ({
  title,
  height,
  body: <Label x={width / 2} y={height / 2} anchor="middle" tone="quiet" text={text} />,
});

/** Returns the left edges of boxes in a row, for as many of them as fit. */
export function rowPlaces(widths: readonly number[], room: number, gap = 6): readonly number[] {
  const places: number[] = [];
  let x = 0;
  for (const width of widths) {
    if (x + width > room) break;
    places.push(x);
    x += width + gap;
  }
  return places;
}
