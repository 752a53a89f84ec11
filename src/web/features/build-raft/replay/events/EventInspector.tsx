/** One event in detail: the handler, its argument, the state that it changed and its effects. */

import { memo, type JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type { Effect, HandlerProblem, JsonObject } from '#protocol/build-raft/handler.ts';
import { OUTPUT_OMITTED } from '#protocol/build-raft/limits.ts';
import type { HandlerRan, RunEvent } from '#protocol/build-raft/run.ts';
import { Button } from '#web/shared/components/Button.tsx';
import type { Flight } from '#web/features/build-raft/replay/drawing/flights.ts';
import { driftAt, type RunIndex } from '#web/features/build-raft/replay/drawing/run-index.ts';
import {
  fieldsOf,
  stateRows,
  type StateRow,
} from '#web/features/build-raft/replay/drawing/value-text.ts';
import {
  describeEffect,
  describeEvent,
  handlerCall,
} from '#web/features/build-raft/replay/events/describe-event.ts';
import {
  FieldTable,
  LongList,
  LongText,
} from '#web/features/build-raft/replay/events/LongValues.tsx';
import { useProblemText } from '#web/features/build-raft/use-problem-text.ts';
import { describeUnsaved } from '#web/features/build-raft/replay/events/describe-storage.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { CallStack } from '#web/features/build-raft/results/CodeLinks.tsx';

interface Links {
  readonly onPosition: (position: number) => void;
  readonly onLine: (line: number) => void;
}

interface EventInspectorProps extends Links {
  readonly index: RunIndex;
  readonly position: number;
  /** Set if this event's handler failed. */
  readonly problem: HandlerProblem | undefined;
}

function argumentOf(event: RunEvent): JsonObject | undefined {
  if (event.type === 'crash') return undefined;
  if (event.type === 'invoke') return event.request;
  if (event.type === 'response') return { ...event.request, reply: event.reply };
  if (event.event.type === 'request') return event.event.request;
  return event.event.type === 'message' ? event.event.message : undefined;
}

function LineButton({
  line,
  onLine,
}: Pick<Links, 'onLine'> & { readonly line: number | undefined }): JSX.Element | undefined {
  const text = useMessages(englishRunViewer);
  if (line === undefined) return undefined;
  return (
    <Button variant="link" size="inline" onClick={() => onLine(line)}>
      {text.line(line)}
    </Button>
  );
}

function Delivery({
  flight,
  onPosition,
}: Pick<Links, 'onPosition'> & { readonly flight: Flight }): JSX.Element {
  const { delivery } = useMessages(englishRunViewer);
  const { received, arrivesAt, content } = flight;
  if (received !== undefined)
    return (
      <Button variant="link" size="inline" onClick={() => onPosition(received)}>
        {delivery.received}
      </Button>
    );
  if (arrivesAt !== undefined) return <span className="quiet">{delivery.inFlight}</span>;
  return <span className="run-lost">{content === 'reply' ? delivery.unused : delivery.lost}</span>;
}

function Change({ path, before, after }: StateRow): JSX.Element {
  const { added, removed } = useMessages(englishRunViewer).inspector;
  const old = before !== undefined && (
    <del>
      <LongText text={before} />
    </del>
  );
  const now = after !== undefined && (
    <ins>
      <LongText text={after} />
    </ins>
  );
  return (
    <li>
      <span>
        <LongText text={path} />
      </span>{' '}
      {old && now ? (
        <>
          {old} → {now}
        </>
      ) : (
        <>
          {old || now} <span>{old ? removed : added}</span>
        </>
      )}
    </li>
  );
}

function StateChanges({ event }: { readonly event: HandlerRan }): JSX.Element {
  const { inspector } = useMessages(englishRunViewer);
  const rows = stateRows(event.before, event.after);
  const changed = rows.filter(({ before, after }) => before !== after);
  const unchanged = rows
    .slice(changed.length)
    .map(({ path, after = '' }) => [path, after] as const);
  return (
    <>
      <h4>{changed.length === 0 ? inspector.noChanges : inspector.changes}</h4>
      {changed.length > 0 && (
        <LongList items={changed}>
          {(shown) => (
            <ul className="run-changes mono">
              {shown.map((row) => (
                <Change key={row.path} {...row} />
              ))}
            </ul>
          )}
        </LongList>
      )}
      <details>
        <summary>{inspector.unchanged}</summary>
        <FieldTable fields={unchanged} />
      </details>
    </>
  );
}

interface EffectListProps extends Links {
  readonly title: string;
  /** Each effect with its position in the event. */
  readonly effects: readonly (readonly [number, Effect])[];
  readonly flights: readonly Flight[];
}

function EffectList({
  title,
  effects,
  flights,
  onPosition,
  onLine,
}: EffectListProps): JSX.Element | undefined {
  const text = useMessages(englishRunViewer);
  const omitted = useProblemText()(OUTPUT_OMITTED);
  if (effects.length === 0) return undefined;
  return (
    <>
      <h4>{title}</h4>
      <LongList items={effects}>
        {(shown) => (
          <ul className="run-effects">
            {shown.map(([at, effect]) => (
              <li key={at}>
                {effect.type === 'send' ? (
                  <details>
                    <summary>{describeEffect(effect, text)}</summary>
                    <FieldTable fields={fieldsOf(effect.message)} />
                  </details>
                ) : (
                  <span className={effect.type === 'debug' ? 'mono' : undefined}>
                    <LongText
                      text={describeEffect(effect, text).replace(OUTPUT_OMITTED, omitted)}
                    />
                  </span>
                )}
                {flights
                  .filter((flight) => flight.effect === at)
                  .map((flight) => (
                    <Delivery key={flight.received ?? -1} flight={flight} onPosition={onPosition} />
                  ))}
                <LineButton line={effect.line} onLine={onLine} />
              </li>
            ))}
          </ul>
        )}
      </LongList>
    </>
  );
}

export const EventInspector = memo(function EventInspector(
  props: EventInspectorProps,
): JSX.Element {
  const { index, position, problem, onPosition, onLine } = props;
  const text = useMessages(englishRunViewer);
  const { inspector } = text;
  const translate = useProblemText();
  const event = elementAt(index.events, position);
  const argument = argumentOf(event);
  const unsaved = describeUnsaved(index, position, text);
  const drift = driftAt(index, position);
  const cause = 'cause' in event ? index.positions.get(event.cause ?? -1) : undefined;
  const unfinished = problem?.debug?.map((line): Effect => ({ type: 'debug', text: line }));
  const effects = [...(unfinished ?? (event.type === 'handler' ? event.effects : [])).entries()];
  const links = { flights: elementAt(index.flights, position), onPosition, onLine };
  return (
    <div className="run-inspector" role="region" aria-label={inspector.title} tabIndex={0}>
      <h3>{describeEvent(event, text)}</h3>
      {event.type === 'crash' && (
        <p>{event.disk === undefined ? inspector.crash : inspector.crashWithDisk}</p>
      )}
      {unsaved !== undefined && <p className="run-lost">{unsaved}</p>}
      {drift !== undefined && <p>{inspector.drift(drift)}</p>}
      <p>
        {event.type === 'handler' && <code>{handlerCall(event.event)} </code>}
        {cause !== undefined && (
          <Button variant="link" size="inline" onClick={() => onPosition(cause)}>
            {inspector.cause}
          </Button>
        )}
      </p>
      {problem !== undefined && (
        <p className="run-problem">
          <LongText text={translate(problem.detail)} />{' '}
          <LineButton line={problem.line} onLine={onLine} />
        </p>
      )}
      <CallStack stack={problem?.stack} onLine={onLine} />
      {argument !== undefined && <FieldTable fields={fieldsOf(argument)} />}
      {event.type === 'handler' && <StateChanges event={event} />}
      <EffectList
        title={inspector.effects}
        effects={effects.filter(([, { type }]) => type !== 'debug')}
        {...links}
      />
      <EffectList
        title={inspector.debug}
        effects={effects.filter(([, { type }]) => type === 'debug')}
        {...links}
      />
    </div>
  );
});
