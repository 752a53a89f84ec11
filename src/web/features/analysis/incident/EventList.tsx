/** Lists an incident's events, each with the log lines that support it. */

import { useEffect, useRef, type JSX } from 'react';
import type { Incident, IncidentEvent } from '#analysis/incident/incident.ts';
import type { Quotes } from '#analysis/incident/log/quote-lines.ts';
import { formatLogTime } from '#analysis/logs/time.ts';
import type { englishIncident } from '#i18n/en/incident.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { QuotedLines } from '#web/features/analysis/incident/QuotedLines.tsx';

interface EventListProps {
  readonly incident: Incident;
  readonly quotes: Quotes;
  readonly messages: typeof englishIncident;
  /** Index of the expanded event. */
  readonly chosen: number | undefined;
  readonly onChoose: (event: number | undefined) => void;
}

interface EntryProps extends Omit<EventListProps, 'chosen' | 'onChoose'> {
  readonly event: IncidentEvent;
  readonly isOpen: boolean;
  readonly onToggle: (isOpen: boolean) => void;
}

function Entry({ event, incident, quotes, messages, isOpen, onToggle }: EntryProps): JSX.Element {
  const ref = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    // It may have been selected in the drawing.
    if (isOpen) ref.current?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  const { at, from, isSuggested, lines } = event;
  // Include the date if the logs span several days.
  const time = formatLogTime(at).slice(
    formatLogTime(incident.from).slice(0, 10) === formatLogTime(incident.to).slice(0, 10) ? 11 : 5,
    23,
  );
  return (
    <li className={isSuggested ? 'incident-event incident-event-doubt' : 'incident-event'}>
      <details ref={ref} open={isOpen}>
        <summary
          onClick={(click) => {
            click.preventDefault();
            onToggle(!isOpen);
          }}
        >
          <time>{time.replace('T', ' ')}</time>
          <span>
            {isSuggested && <em>{messages.page.suggested}</em>} {messages.event(event)}
            {from === -Infinity && <small> ({messages.page.earlier})</small>}
          </span>
          <small className="incident-count">
            {lines.length === 0 ? messages.page.noLines : messages.page.lines(lines.length)}
          </small>
        </summary>
        {isOpen && <QuotedLines lines={lines} incident={incident} quotes={quotes} />}
      </details>
    </li>
  );
}

export function EventList({ chosen, onChoose, ...all }: EventListProps): JSX.Element {
  return (
    <Card as="section" padding="normal" gap={8} className="tool-card incident-events">
      <h2>{all.messages.page.events}</h2>
      <ol aria-label={all.messages.page.events}>
        {all.incident.events.map((event, at) => (
          <Entry
            key={`${event.what} ${event.member} ${event.at}`}
            {...all}
            event={event}
            isOpen={chosen === at}
            onToggle={(isOpen) => onChoose(isOpen ? at : undefined)}
          />
        ))}
      </ol>
    </Card>
  );
}
