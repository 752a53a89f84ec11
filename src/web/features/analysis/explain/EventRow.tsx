/** One event of the feed: its time, a sentence, and a way to ask why it happened. */

import { memo, type JSX } from 'react';
import type { FeedItem } from '#protocol/feed.ts';
import { formatTime } from '#i18n/measure.ts';
import { askWhy } from '#web/shared/commands/reveal-panel.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { JargonText } from '#web/shared/glossary/GlossaryText.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useHoverHighlight } from '#web/shared/hooks/use-hover-highlight.ts';
import { isFailure } from '#web/features/analysis/explain/feed-filter.ts';
import { eventSubject } from '#web/shared/text/event-subject.ts';
import { longEventText, shortEventText } from '#web/shared/text/event-text.ts';
import { withCode } from '#i18n/sentence-code.ts';

/** An event's relation to the hovered or selected item. */
export type EventMark = 'selected' | 'cause' | 'effect' | undefined;

interface SentenceProps {
  readonly item: FeedItem;
  /** Whether to show the full sentence and the rule that it cites. */
  readonly detailed: boolean;
}

function Sentence({ item, detailed }: SentenceProps): JSX.Element {
  const messages = useMessages();
  const { text, rule } = messages.fact(item);
  if (item.fact.type === 'command')
    return (
      <code>
        $ <CommandLine line={text} />
      </code>
    );
  const eventText = detailed ? longEventText : shortEventText;
  const sentence = withCode((code) => messages.events.sentence(eventText(item, messages, code)));
  return (
    <>
      <JargonText text={sentence} />
      {detailed && rule !== undefined && <small>{rule}</small>}
    </>
  );
}

export const EventRow = memo(function EventRow({
  item,
  detailed,
  mark,
}: SentenceProps & { readonly mark: EventMark }): JSX.Element {
  const { events } = useMessages();
  const actions = useActions();
  const selection = eventSubject(item);
  const pointing = useHoverHighlight(selection);
  const tone = isFailure(item.fact) ? ' event-failure' : '';
  const body = (
    <>
      <span className="event-time">{formatTime(item.at)}</span>
      <span className={`event-text event-${item.fact.type}${tone}`}>
        <Sentence item={item} detailed={detailed} />
      </span>
    </>
  );
  return (
    <li className={mark === undefined ? undefined : `event-is-${mark}`}>
      {selection === undefined ? (
        <div className="event">{body}</div>
      ) : (
        <Button
          variant="plain"
          className="event"
          aria-pressed={mark === 'selected'}
          onClick={() => askWhy(actions, selection)}
          {...pointing}
        >
          {body}
          <span className="event-why">{events.why}</span>
          {(mark === 'cause' || mark === 'effect') && (
            <span className="visually-hidden">{events[mark]}</span>
          )}
        </Button>
      )}
    </li>
  );
});
