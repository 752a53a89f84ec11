import type { JSX } from 'react';
import type { MessageView } from '#protocol/frame.ts';
import { Row } from '#web/shared/components/Flex.tsx';
import { messageForm } from '#web/features/cluster/drawing/message-place.ts';
import { MessageGlyph } from '#web/features/cluster/drawing/MessageDrawing.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

const KINDS: readonly MessageView['kind'][] = [
  'append',
  'append-ack',
  'append-nack',
  'vote',
  'vote-grant',
  'vote-refusal',
  'heartbeat',
  'snapshot',
  'call',
  'reply',
];

/** The legend of message shapes. */
export function Legend(): JSX.Element {
  const messages = useMessages();
  return (
    <Row
      as="ul"
      gap={12}
      lineGap={4}
      align="stretch"
      wrap
      className="legend"
      aria-label={messages.legend.title}
    >
      {KINDS.map((kind) => (
        <li key={kind}>
          <svg width={20} height={20} viewBox="-10 -10 20 20" aria-hidden>
            <MessageGlyph form={messageForm(kind)} />
          </svg>
          {messages.kinds[kind]}
        </li>
      ))}
      <li>
        <svg width={20} height={20} viewBox="-10 -10 20 20" aria-hidden>
          <path className="msg-cross" d="M-4.5 -4.5L4.5 4.5M4.5 -4.5L-4.5 4.5" />
        </svg>
        {messages.legend.lost}
      </li>
    </Row>
  );
}
