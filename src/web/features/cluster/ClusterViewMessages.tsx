/** Messages in flight between members and clients. */

import { memo, useMemo, type JSX, type ReactNode } from 'react';
import type { MessageOverflowView, MessageView } from '#protocol/frame.ts';
import {
  BundleDrawing,
  MessageDrawing,
  MessageLabelDrawing,
  type Emphasis,
} from '#web/features/cluster/drawing/MessageDrawing.tsx';
import { labelMessages } from '#web/features/cluster/drawing/message-label.ts';
import { placeMessages } from '#web/features/cluster/drawing/message-place.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { distinctKeys } from '#web/features/space-time/drawing/distinct-keys.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';
import {
  useActions,
  usePage,
  useAppState,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { clientName } from '#web/shared/text/client-name.ts';
import { useHoverHighlight } from '#web/shared/hooks/use-hover-highlight.ts';

const NO_MESSAGES: readonly MessageView[] = [];
const NO_CROWD: readonly MessageOverflowView[] = [];

/** Returns a function that gives each message's relation to the selected or hovered item. */
function useEmphasis(): (id: number) => Emphasis {
  const { causes, effects } = useAppState((state) => state.related);
  const selected = useAppState((state) =>
    state.selected?.type === 'message' ? state.selected.id : undefined,
  );
  return (id) =>
    id === selected ? 'selected' : causes.has(id) ? 'cause' : effects.has(id) ? 'effect' : 'none';
}

/** A message's hit area for hover, click and the context menu. */
function MessageHit({
  id,
  children,
}: {
  readonly id: number;
  readonly children: ReactNode;
}): JSX.Element {
  const { select, openMenu } = useActions();
  const pointing = useHoverHighlight({ type: 'message', id });
  return (
    <g
      data-hit="message"
      className="message-hit"
      onClick={() => {
        select({ type: 'message', id });
      }}
      onContextMenu={(event) => {
        event.preventDefault();
        event.stopPropagation();
        openMenu({ type: 'message', id }, event.clientX, event.clientY);
      }}
      {...pointing}
    >
      {children}
    </g>
  );
}

/** The names of messages. They stand still, so they do not render on animation frames. */
export const MessageLabels = memo(function MessageLabels({
  scene,
}: {
  readonly scene: ClusterViewScene;
}): JSX.Element {
  const messages = useMessages();
  const { ticker } = usePage();
  const inFlight = useAppState((state) => state.frame?.messages) ?? NO_MESSAGES;
  const pausedAt = useAppState(({ frame }) => (frame?.playing === false ? frame.now : undefined));
  const rate = useAppState((state) => state.frame?.rate ?? 0);
  const playback = pausedAt === undefined ? { rate } : { pausedAt };
  const labels = labelMessages(scene, inFlight, playback, messages, { still: ticker.still() });
  const keys = distinctKeys(labels.map(({ id }) => id));
  return (
    <g aria-hidden>
      {labels.map((label, at) => (
        <MessageLabelDrawing key={keys[at]} label={label} />
      ))}
    </g>
  );
});

export function ClusterViewMessages({ scene }: { readonly scene: ClusterViewScene }): JSX.Element {
  const messages = useMessages();
  const inFlight = useAppState((state) => state.frame?.messages) ?? NO_MESSAGES;
  const crowd = useAppState((state) => state.frame?.crowd) ?? NO_CROWD;
  const { ticker } = usePage();
  const now = useNow(inFlight.length > 0);
  const emphasis = useEmphasis();
  const seen = useMemo(() => ({ messages: inFlight, crowd }), [inFlight, crowd]);
  const { shapes, bundles } = placeMessages(scene, seen, now, { still: ticker.still() });
  const keys = distinctKeys(shapes.map(({ message }) => message.id));
  const label = (kind: MessageView['kind'], from: string, to: string): string =>
    messages.stage.message(
      messages.kinds[kind],
      clientName(from, messages),
      clientName(to, messages),
    );
  return (
    <g className="messages" aria-hidden>
      {bundles.map((bundle) => (
        <BundleDrawing
          key={bundle.key}
          bundle={bundle}
          label={messages.stage.bundle(
            bundle.count,
            clientName(bundle.from, messages),
            clientName(bundle.to, messages),
          )}
        />
      ))}
      {shapes.map((shape, at) => {
        const { id, kind, from, to } = shape.message;
        return (
          <MessageHit key={keys[at]} id={id}>
            <MessageDrawing shape={shape} label={label(kind, from, to)} emphasis={emphasis(id)} />
          </MessageHit>
        );
      })}
    </g>
  );
}
