/** Explains the leader changes, with advice and remaining uncertainties. */

import { useState, type JSX } from 'react';
import type { Incident, IncidentEvent } from '#analysis/incident/incident.ts';
import type { Quotes } from '#analysis/incident/log/quote-lines.ts';
import { findFullOutages } from '#analysis/incident/outages.ts';
import { formatLogTime } from '#analysis/logs/time.ts';
import { formatUncertainties, formatElection } from '#i18n/incident-uncertainties.ts';
import type { englishIncident } from '#i18n/en/incident.ts';
import type { LineRef } from '#analysis/logs/log-file.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { QuotedLines } from '#web/features/analysis/incident/QuotedLines.tsx';
import { RichTextView } from '#web/shared/glossary/RichTextView.tsx';
import { splitCode } from '#base/text/text-span.ts';

/** Renders a sentence, formatting text in backticks as code. */
function Sentence({ text }: { readonly text: string }): JSX.Element {
  return <RichTextView spans={splitCode(text)} wraps />;
}

interface ExplanationProps {
  readonly incident: Incident;
  readonly quotes: Quotes;
  readonly messages: typeof englishIncident;
}

function Proof({
  messages,
  ...quoted
}: ExplanationProps & { readonly lines: readonly LineRef[] }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary className="quiet">{messages.page.lines(quoted.lines.length)}</summary>
      {isOpen && <QuotedLines {...quoted} />}
    </details>
  );
}

export function Explanation({ incident, quotes, messages }: ExplanationProps): JSX.Element {
  const toldAt = (event: IncidentEvent): string =>
    `${formatLogTime(event.at).slice(11, 23)} ${messages.event(event)}`;
  const doubts = [
    ...incident.events
      .filter(({ isSuggested }) => isSuggested)
      .map((event) => messages.page.onlySuggested(toldAt(event))),
    ...formatUncertainties(incident, messages, toldAt),
  ];
  const lost = incident.elections.filter(({ outcome }) => outcome !== 'won');
  const logged = [
    ...incident.successions.map(({ at, leader, term, cause, isSuggested, lines }) => ({
      at,
      lines,
      head: messages.succession(leader, term),
      why: `${isSuggested ? messages.likely : ''}${messages.cause(cause)}`,
      advice: messages.advice(cause.type),
    })),
    ...findFullOutages(incident).map((outage) => ({
      at: outage.from,
      lines: outage.lines,
      head: messages.outage(outage),
      why: undefined,
      advice: undefined,
    })),
    ...lost.map((election) => ({
      at: election.from,
      lines: election.lines,
      head: formatElection(election, messages),
      why: undefined,
      advice: undefined,
    })),
  ].toSorted((a, b) => a.at - b.at);
  return (
    <Card as="section" padding="normal" gap={8} className="tool-card incident-why">
      <h2>{messages.page.why}</h2>
      <ol>
        {logged.map(({ at, head, why, advice, lines }) => (
          <li key={`${at} ${head}`}>
            <p>
              <time>{formatLogTime(at).slice(11, 23)}</time>{' '}
              {why === undefined ? head : <strong>{head}</strong>}
            </p>
            {why !== undefined && (
              <p>
                <Sentence text={why} />
              </p>
            )}
            {advice !== undefined && (
              <p className="quiet">
                <Sentence text={messages.advised + advice} />
              </p>
            )}
            <Proof lines={lines} incident={incident} quotes={quotes} messages={messages} />
          </li>
        ))}
      </ol>
      <h3>{messages.page.doubts}</h3>
      {doubts.length === 0 ? (
        <p>{messages.page.noDoubts}</p>
      ) : (
        <ul>
          {doubts.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      )}
    </Card>
  );
}
