/** The messages in flight in a lesson's picture. */

import { useMemo, type JSX } from 'react';
import type { Frame, MessageView } from '#protocol/frame.ts';
import { shownClientName, type GuidedView } from '#protocol/lesson-picture.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';
import {
  MessageGlyph,
  MessageLabelDrawing,
} from '#web/features/cluster/drawing/MessageDrawing.tsx';
import { placeMessages, type MessageEnds } from '#web/features/cluster/drawing/message-place.ts';
import { distinctKeys } from '#web/features/space-time/drawing/distinct-keys.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import {
  isShown,
  placeLabels,
  type PictureLabel,
} from '#web/features/course/picture/drawing/message-text.ts';
import { usePictureWords } from '#web/features/course/picture/picture-words.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';

interface GlyphsProps {
  readonly ends: MessageEnds;
  readonly messages: readonly MessageView[];
  readonly guided: GuidedView;
  readonly isPlaying: boolean;
}

/** Only this component renders on every animation frame. */
function Glyphs({ ends, messages, guided, isPlaying }: GlyphsProps): JSX.Element | undefined {
  // Nothing moves in a paused frame, so it shows the true positions even with reduced motion.
  const still = usePage().ticker.still() && isPlaying;
  const now = useNow(messages.length > 0);
  const { shapes, bundles } = placeMessages(ends, { messages, crowd: [] }, now, { still });
  const keys = distinctKeys(shapes.map(({ message }) => message.id));
  const glyphs = [
    ...shapes.map((shape, at) => ({ ...shape, key: keys[at] })),
    ...bundles.map((bundle) => ({ ...bundle, lost: false })),
  ];
  if (glyphs.length === 0) return undefined;
  return (
    <g
      className="picture-messages"
      {...highlightProps(guided.highlights, ({ kind }) => kind === 'messages')}
    >
      {glyphs.map(({ key, place, form, lost }) => (
        <g key={key} transform={`translate(${place.x} ${place.y})`}>
          {lost ? (
            <path className="msg-cross" d="M-5 -5L5 5M5 -5L-5 5" />
          ) : (
            <MessageGlyph form={form} />
          )}
        </g>
      ))}
    </g>
  );
}

/** Connects a label to its message. */
function Pointer({ label }: { readonly label: PictureLabel }): JSX.Element | undefined {
  const { dot, box, form } = label;
  if (dot === undefined) return undefined;
  // The line ends under the label, inside its rounded corners.
  const inset = (box.bottom - box.top) / 2;
  const x = Math.max(box.left + inset, Math.min(dot.x, box.right - inset));
  return (
    <path
      className={`picture-pointer message-label form-${form}`}
      d={`M${dot.x} ${dot.y}L${x} ${box.top + inset}`}
    />
  );
}

interface MessagesProps {
  readonly frame: Frame;
  readonly scene: ClusterViewScene;
  readonly guided: GuidedView;
}

export function PictureMessages({ frame, scene, guided }: MessagesProps): JSX.Element {
  const words = usePictureWords();
  const { picture } = guided;
  const { members, space } = scene;
  const messages = useMemo(
    () => frame.messages.filter((message) => isShown(message, picture)),
    [frame.messages, picture],
  );
  const ends = {
    members,
    clients: frame.clients.flatMap(({ name }) => {
      const slot = scene.clients.find((each) => each.name === shownClientName(name));
      return slot === undefined ? [] : [{ name, place: slot.place }];
    }),
  };
  const playback = frame.playing ? { rate: frame.rate } : { pausedAt: frame.now };
  const repeats = !scene.isCompact && members.length <= 3;
  const isHighlighted = guided.highlights.some(({ kind }) => kind === 'messages');
  const labels = placeLabels(messages, {
    ends,
    space,
    playback,
    isHighlighted,
    repeats,
    picture,
    words,
  });
  const keys = distinctKeys(labels.map(({ id }) => id));
  return (
    <>
      {labels.map((label, at) => (
        <g key={keys[at]}>
          <Pointer label={label} />
          <MessageLabelDrawing label={label} />
        </g>
      ))}
      <Glyphs ends={ends} messages={messages} guided={guided} isPlaying={frame.playing} />
    </>
  );
}
