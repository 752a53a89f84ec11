/** Renders bookmarks and branches on the timeline's axis as SVG buttons. */

import type { JSX, KeyboardEvent } from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import {
  STRIP,
  type StripBranch,
  type StripFlag,
  type TimelineStrip,
} from '#web/features/timeline/drawing/timeline-strip.ts';
import { shortenToFit } from '#base/text/shorten.ts';
import { textColumns } from '#web/shared/drawing/entry-chip.ts';

interface TimelineStripProps {
  readonly strip: TimelineStrip;
  readonly messages: LocaleMessages;
  readonly onBookmark: (at: number) => void;
  readonly onBranch: (id: number) => void;
}

/** Returns props that make an SVG element behave like a button. */
function asButton(label: string, press: () => void) {
  return {
    role: 'button',
    tabIndex: 0,
    'aria-label': label,
    onClick: press,
    onKeyDown: (event: KeyboardEvent): void => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      event.stopPropagation();
      press();
    },
  };
}

/** The characters that fit beside an item: Latin ones, and the wider Chinese ones. */
const LABEL_MAX = { narrow: 12, wide: 7 } as const;

function shortLabel(name: string): string {
  const label = shortenToFit(name, LABEL_MAX.narrow);
  return textColumns(label) > 2 * LABEL_MAX.wide ? shortenToFit(name, LABEL_MAX.wide) : label;
}

/** The clickable area of an item and, if it fits, its name. */
function Label({ name, named }: { readonly name: string; readonly named: boolean }): JSX.Element {
  const width = named ? STRIP.named : STRIP.unnamed;
  return (
    <>
      <title>{name}</title>
      <rect className="strip-touch" x={-3} width={width} height={STRIP.height} rx={4} />
      {named && (
        <text x={15} y={13}>
          {shortLabel(name)}
        </text>
      )}
    </>
  );
}

function Flag({
  flag,
  messages,
  onBookmark,
}: { readonly flag: StripFlag } & Pick<
  TimelineStripProps,
  'messages' | 'onBookmark'
>): JSX.Element {
  const { bookmark, x, named } = flag;
  const name = bookmark.name || messages.controls.bookmark.name(bookmark.id);
  return (
    <g
      className="strip-flag"
      transform={`translate(${x} 0)`}
      {...asButton(messages.controls.bookmark.flag(name), () => {
        onBookmark(bookmark.at);
      })}
    >
      <Label name={name} named={named} />
      <path d="M0 15V3H9L6.5 6.2L9 9.5H0" />
    </g>
  );
}

function Branch({
  shape,
  messages,
  onBranch,
}: { readonly shape: StripBranch } & Pick<
  TimelineStripProps,
  'messages' | 'onBranch'
>): JSX.Element {
  const { branch, x, named, indirect } = shape;
  const name = messages.branches.name(branch.id, branch.name);
  return (
    <g
      className="strip-branch"
      transform={`translate(${x} 0)`}
      {...asButton(messages.branches.fork(name), () => {
        onBranch(branch.id);
      })}
    >
      <Label name={name} named={named} />
      <path className={indirect ? 'strip-line strip-indirect' : 'strip-line'} d="M0 0Q0 9 8 9" />
      <circle cx={9} cy={9} r={3} />
    </g>
  );
}

export function TimelineStripDrawing({
  strip,
  messages,
  onBookmark,
  onBranch,
}: TimelineStripProps): JSX.Element {
  return (
    <svg
      className="timeline-strip"
      width={strip.width}
      height={STRIP.height}
      role="group"
      aria-label={messages.branches.title}
    >
      {strip.branches.map((shape) => (
        <Branch key={shape.branch.id} shape={shape} messages={messages} onBranch={onBranch} />
      ))}
      {strip.flags.map((flag) => (
        <Flag key={flag.bookmark.id} flag={flag} messages={messages} onBookmark={onBookmark} />
      ))}
    </svg>
  );
}
