import type { JSX } from 'react';
import type { MessageView } from '#protocol/frame.ts';
import { Row } from '#web/shared/components/Flex.tsx';
import { messageForm } from '#web/features/cluster/drawing/flight/message-place.ts';
import { MessageGlyph } from '#web/features/cluster/drawing/flight/MessageDrawing.tsx';
import { TallyCells } from '#web/features/cluster/drawing/flight/TallyMeter.tsx';
import { TimerArc } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { LogLegendItems } from '#web/features/log/LogLegendItems.tsx';
import { EntryChip } from '#web/shared/drawing/EntryChip.tsx';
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

const TALLY = { voters: 3, quorum: 2, counted: 1, uncounted: 1, refused: 0 };

/** The legend of the cluster drawing. */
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
      <li>
        <svg width={66} height={20} aria-hidden>
          <EntryChip width={66} height={20} term={1} label="x=fig" />
        </svg>
        {messages.legend.entry}
      </li>
      <LogLegendItems messages={messages} />
      <li>
        <svg className="term-1" width={66} height={20} viewBox="-1 -5 66 20" aria-hidden>
          <TallyCells tally={TALLY} width={64} height={10} />
        </svg>
        {messages.legend.tally}
      </li>
      <li>
        <svg width={24} height={24} viewBox="-12 -12 24 24" aria-hidden>
          <TimerArc timer={{ firesAt: 3, fullMicros: 4 }} radius={3} now={0} />
        </svg>
        {messages.legend.timer}
      </li>
    </Row>
  );
}
