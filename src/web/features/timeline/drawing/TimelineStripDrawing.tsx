/** Renders bookmarks and branches below the timeline as SVG buttons. */

import type { JSX, KeyboardEvent } from 'react';
import type { LocaleMessages } from '#web/i18n/en/messages.ts';
import {
  STRIP,
  type StripBranch,
  type StripFlag,
  type TimelineStrip,
} from '#web/features/timeline/drawing/timeline-strip.ts';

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

function Flag({
  flag,
  messages,
  onBookmark,
}: { readonly flag: StripFlag } & Pick<
  TimelineStripProps,
  'messages' | 'onBookmark'
>): JSX.Element {
  const { bookmark, x, named } = flag;
  return (
    <g
      className="strip-flag"
      transform={`translate(${x} 0)`}
      {...asButton(messages.controls.bookmark.go(bookmark.name), () => {
        onBookmark(bookmark.at);
      })}
    >
      <title>{bookmark.name}</title>
      <rect className="strip-touch" x={-4} width={named ? 92 : 16} height={STRIP.row} rx={4} />
      <path d="M0 15V3H9L6.5 6.2L9 9.5H0" />
      {named && (
        <text x={13} y={12.5}>
          {bookmark.name.length > 12 ? `${bookmark.name.slice(0, 11)}…` : bookmark.name}
        </text>
      )}
    </g>
  );
}

function Branch({
  shape,
  width,
  messages,
  onBranch,
}: { readonly shape: StripBranch; readonly width: number } & Pick<
  TimelineStripProps,
  'messages' | 'onBranch'
>): JSX.Element {
  const { branch, from, to, y, indirect } = shape;
  const name = messages.branches.name(branch.id, branch.name);
  const left = to > width - 110;
  return (
    <g
      className="strip-branch"
      {...asButton(messages.notices.goBackTo(branch.id), () => {
        onBranch(branch.id);
      })}
    >
      <title>{name}</title>
      <rect
        className="strip-touch"
        x={Math.min(from, to) - 4}
        y={y - STRIP.row / 2}
        width={Math.max(20, to - from + 100)}
        height={STRIP.row}
        rx={4}
      />
      <path
        className={indirect ? 'strip-line strip-indirect' : 'strip-line'}
        d={`M${from} 0C${from} ${y} ${from} ${y} ${Math.min(from + 10, Math.max(from, to))} ${y}H${Math.max(to, from)}`}
      />
      <circle cx={Math.max(to, from)} cy={y} r={3.5} />
      <text
        x={left ? Math.max(to, from) - 9 : Math.max(to, from) + 9}
        y={y + 4}
        textAnchor={left ? 'end' : 'start'}
      >
        {name}
      </text>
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
      height={strip.height}
      role="group"
      aria-label={messages.branches.title}
    >
      {strip.branches.map((shape) => (
        <Branch
          key={shape.branch.id}
          shape={shape}
          width={strip.width}
          messages={messages}
          onBranch={onBranch}
        />
      ))}
      {strip.flags.map((flag) => (
        <Flag key={flag.bookmark.id} flag={flag} messages={messages} onBookmark={onBookmark} />
      ))}
    </svg>
  );
}
