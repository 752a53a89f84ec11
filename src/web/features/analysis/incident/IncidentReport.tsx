/** Shows an incident reconstructed from real members' logs. */

import { useMemo, useState, type JSX } from 'react';
import type { Incident } from '#analysis/incident/incident.ts';
import type { Quotes } from '#analysis/incident/log/quote-lines.ts';
import { partStartTimes, partOf, reproduciblePart } from '#analysis/incident/parts.ts';
import { SEEDS, writeScenario } from '#analysis/incident/scenario.ts';
import { formatLogTime } from '#analysis/logs/time.ts';
import { englishIncident } from '#i18n/en/incident.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import {
  IncidentDrawing,
  IncidentLegend,
} from '#web/features/analysis/incident/drawing/IncidentDrawing.tsx';
import { INCIDENT, incidentScene } from '#web/features/analysis/incident/drawing/incident-scene.ts';
import { EventList } from '#web/features/analysis/incident/EventList.tsx';
import { Explanation } from '#web/features/analysis/incident/Explanation.tsx';
import { OpenClusterButton } from '#web/features/analysis/page/OpenClusterButton.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import '#web/features/analysis/incident/incident.css';

type Words = typeof englishIncident;

/**
 * Yields a scenario per seed, because a different member may win an election by chance. The first
 * one that reproduces the incident is opened.
 */
function* scenariosOf(incident: Incident, messages: Words): Generator<string> {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const written = writeScenario(incident, seed, messages.notes);
    if (written.type === 'ok') yield written.text;
  }
}

interface PartProps {
  readonly incident: Incident;
  readonly messages: Words;
}

interface LanesProps extends PartProps {
  readonly chosen: number | undefined;
  readonly onChoose: (event: number) => void;
}

function Lanes({ incident, messages, chosen, onChoose }: LanesProps): JSX.Element {
  const [ref, size] = useSize<HTMLDivElement>();
  const scene = useMemo(
    () => incidentScene(incident, 8, Math.max(240, size.width), chosen),
    [incident, size.width, chosen],
  );
  const titleOf = (at: number): string => {
    const event = incident.events[at];
    return event === undefined
      ? ''
      : `${formatLogTime(event.at).slice(11, 23)} ${messages.event(event)}`;
  };
  return (
    <>
      <div className="incident-lanes">
        <ul className="incident-names" style={{ paddingBlockStart: INCIDENT.terms }} aria-hidden>
          {scene.lanes.map(({ member, hasLog }) => (
            <li key={member} style={{ height: INCIDENT.lane }}>
              <span title={member}>{member}</span>
              {!hasLog && <small>{messages.page.noLog}</small>}
            </li>
          ))}
        </ul>
        <div ref={ref} className="incident-scroll">
          <IncidentDrawing
            scene={scene}
            messages={messages}
            titleOf={titleOf}
            onChoose={onChoose}
          />
        </div>
      </div>
      <IncidentLegend scene={scene} messages={messages} />
      {size.width > 0 && scene.width > size.width + 1 && (
        <p className="quiet">{messages.page.scrolls}</p>
      )}
      {scene.lanes.some(({ ranges }) => ranges.length > 0) && (
        <p className="quiet">{messages.page.rangeMeans}</p>
      )}
    </>
  );
}

function Play({ incident, messages }: PartProps): JSX.Element {
  const { playFirst } = useActions();
  const play = async (): Promise<string | undefined> => {
    const first = writeScenario(incident, 1, messages.notes);
    if (first.type === 'error') return messages.page.notPlayed(messages.noScenario(first.reason));
    const failure = await playFirst('incident.play', scenariosOf(incident, messages));
    return failure === undefined
      ? undefined
      : messages.page.notPlayed(messages.noScenario({ type: 'otherwise', seeds: SEEDS, failure }));
  };
  return (
    <OpenClusterButton label={messages.page.play} busyText={messages.page.playing} open={play} />
  );
}

function PartChoice({
  incident,
  messages,
  part,
  onChoose,
}: PartProps & { readonly part: number; readonly onChoose: (part: number) => void }):
  | JSX.Element
  | undefined {
  const begins = useMemo(() => partStartTimes(incident), [incident]);
  if (begins.length < 2) return undefined;
  return (
    <label className="field-row">
      {messages.page.parts(incident.events.length)}{' '}
      <Select
        value={part}
        options={begins.map((at, i) => [i, formatLogTime(at).slice(0, 19).replace('T', ' ')])}
        onChange={onChoose}
      />
    </label>
  );
}

export function IncidentReport({
  incident: whole,
  quotes,
}: {
  readonly incident: Incident;
  readonly quotes: Quotes;
}): JSX.Element {
  const messages = useMessages(englishIncident);
  const [part, setPart] = useState(0);
  const incident = useMemo(() => partOf(whole, part), [whole, part]);
  const played = useMemo(() => reproduciblePart(whole, part), [whole, part]);
  const [chosen, setChosen] = useState<number>();
  const isDoubted = incident.events.some(({ isSuggested }) => isSuggested);
  return (
    <>
      <Card as="section" padding="normal" gap={8} className="tool-card">
        <header>
          <h2>{messages.page.title}</h2>
          <p className="quiet">
            {messages.page.span(formatLogTime(incident.from).slice(0, 10), incident.lanes.length)}
          </p>
        </header>
        <PartChoice
          incident={whole}
          messages={messages}
          part={part}
          onChoose={(next) => {
            setPart(next);
            setChosen(undefined);
          }}
        />
        <Lanes incident={incident} messages={messages} chosen={chosen} onChoose={setChosen} />
        {isDoubted && <p className="quiet">{messages.page.suggestedMeans}</p>}
        <Row gap={12} lineGap={8} wrap className="tool-actions">
          <Play key={part} incident={played} messages={messages} />
        </Row>
      </Card>
      <Explanation incident={incident} quotes={quotes} messages={messages} />
      <EventList
        incident={incident}
        quotes={quotes}
        messages={messages}
        chosen={chosen}
        onChoose={setChosen}
      />
    </>
  );
}
