/**
 * The Safety tab: each safety property, its status and the time of any violation, plus the history
 * of client operations.
 */

import { useMemo, type JSX } from 'react';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { englishInspect } from '#i18n/en/inspect.ts';
import type { SafetyGroup, SafetyView } from '#protocol/safety.ts';
import { OPERATIONS_MAX } from '#protocol/explain/operations.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { OperationsDrawing } from '#web/features/analysis/drawing/OperationsDrawing.tsx';
import { operationsScene } from '#web/features/analysis/drawing/operations-scene.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { clientName } from '#web/shared/text/client-name.ts';
import { useLiveQuery } from '#web/shared/hooks/use-live-query.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import {
  DecisionPointButton,
  DecisionPointPanel,
} from '#web/features/analysis/explain/DecisionPointPanel.tsx';
import '#web/features/analysis/safety/safety.css';
import { TableHead } from '#web/shared/components/TableHead.tsx';

const GROUPS: readonly SafetyGroup[] = ['raft', 'clients', 'watch', 'stores'];
const MARKS = { holds: '✓', violated: '✕', unchecked: '·' } as const;
/** How far back the operation history goes, in virtual microseconds. */
const REACH = 60_000_000;

function Property({ view }: { readonly view: SafetyView }): JSX.Element {
  const messages = useMessages(englishInspect).safety;
  const { clauses } = useMessages();
  const { seek } = useActions();
  const { name, meaning, source } = messages.property(view.property);
  const { violation } = view;
  // Comparing entire stores is too expensive in the browser.
  const state =
    view.group === 'stores' && view.state === 'unchecked'
      ? messages.commandLineOnly
      : messages.states[view.state];
  return (
    <li className={`property property-${view.state}`}>
      <span className="property-mark" aria-hidden>
        {MARKS[view.state]}
      </span>
      <div>
        <p className="property-name">
          <strong>{name}</strong>{' '}
          <span className="quiet">
            {clauses([state, ...(view.state === 'holds' ? [messages.times(view.checks)] : [])])}
          </span>
        </p>
        <p className="property-meaning">
          {meaning} <small>{source}</small>
        </p>
        {violation !== undefined && (
          <div className="violation">
            <p>{messages.found(violation)}</p>
            {violation.events.length > 0 && (
              <details>
                <summary>{messages.shows}</summary>
                <ol>
                  {violation.events.map((event, place) => (
                    <li key={place} className="mono">
                      {event}
                    </li>
                  ))}
                </ol>
              </details>
            )}
            <Button
              onClick={() => {
                seek(violation.at);
              }}
            >
              {messages.goTo(violation.at)}
            </Button>
            <DecisionPointButton
              asked={{ type: 'guarantee', property: view.property }}
              at={violation.at}
            />
          </div>
        )}
      </div>
    </li>
  );
}

function History(): JSX.Element {
  const inspect = useMessages(englishInspect).safety;
  const messages = useMessages();
  const { explainer } = useActions();
  const [ref, size] = useSize<HTMLDivElement>();
  const now = useAppState((state) => state.frame?.now ?? 0);
  const known = useLiveQuery('operations', () =>
    explainer.operations({ from: Math.max(0, now - REACH), to: now }),
  );
  const operations = useMemo(() => known?.operations ?? [], [known]);
  const end = Math.max(
    1,
    ...operations.map(({ invokedAt, returnedAt }) => returnedAt ?? Math.max(invokedAt + 1, now)),
  );
  const scene = useMemo(
    () => operationsScene(operations, end, Math.max(280, size.width)),
    [operations, end, size.width],
  );
  return (
    <section className="history" aria-label={inspect.history} ref={ref}>
      <h2>{inspect.history}</h2>
      {known !== undefined && operations.length === 0 && (
        <p className="empty">{inspect.noHistory(Math.max(known.since, now - REACH))}</p>
      )}
      {operations.length > 0 && (
        <>
          <p className="quiet">{inspect.explained}</p>
          <OperationsDrawing
            scene={scene}
            clientOf={(client) => clientName(client, messages)}
            titleOf={inspect.operation}
          />
          <div className="visually-hidden">
            <table>
              <caption>{inspect.history}</caption>
              <TableHead
                columns={[inspect.columns.client, inspect.columns.operation, inspect.columns.time]}
              />
              <tbody>
                {operations.map((operation) => (
                  <tr key={`${operation.client}#${operation.call}`}>
                    <th scope="row">{clientName(operation.client, messages)}</th>
                    <td>{inspect.operation(operation)}</td>
                    <td>{inspect.interval(operation.invokedAt, operation.returnedAt)}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          </div>
          <p className="quiet">{inspect.historyLimit(OPERATIONS_MAX, REACH / MICROS_PER_SECOND)}</p>
        </>
      )}
      {known !== undefined && known.since > 0 && (
        <p className="quiet">{inspect.recordedSince(known.since)}</p>
      )}
    </section>
  );
}

const NONE: readonly SafetyView[] = [];

export function SafetyTab(): JSX.Element {
  const messages = useMessages(englishInspect).safety;
  const { say } = useActions();
  const safety = useAppState((state) => state.frame?.safety) ?? NONE;
  const broken = safety.filter((view) => view.state === 'violated');
  const checks = safety.reduce((sum, view) => sum + view.checks, 0);
  return (
    <div className="scroll safety">
      <div role="status">
        {broken.length > 0 ? (
          <Card as="p" padding="compact" tone="danger" className="safety-broken">
            <strong>{messages.broken(broken.length)}</strong>
          </Card>
        ) : (
          <strong>{messages.kept(checks)}</strong>
        )}
      </div>
      <DecisionPointPanel />
      {broken.length > 0 && (
        <Stack as="ul" className="properties" aria-label={messages.states.violated}>
          {broken.map((view) => (
            <Property key={view.property} view={view} />
          ))}
        </Stack>
      )}
      <History />
      {GROUPS.map((group) => {
        const views = safety.filter((view) => view.group === group && view.state !== 'violated');
        return views.length === 0 ? undefined : (
          <details key={group} className="inspector-section" open={group === 'raft'}>
            <summary>
              {messages.group(group)}{' '}
              <span className="quiet">
                {messages.groupStatus(views.filter(({ state }) => state === 'holds').length)}
              </span>
            </summary>
            <Stack as="ul" className="properties">
              {views.map((view) => (
                <Property key={view.property} view={view} />
              ))}
            </Stack>
          </details>
        );
      })}
      <p className="quiet">{messages.scope}</p>
      {broken.length === 0 && (
        <p className="quiet">
          {messages.breakHint}{' '}
          <Button
            variant="link"
            className="mono"
            onClick={() => {
              say(messages.breakLine);
            }}
          >
            {messages.breakLine}
          </Button>
        </p>
      )}
    </div>
  );
}
