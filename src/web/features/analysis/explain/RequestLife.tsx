/**
 * Shows the selected request as a waterfall, plus an equivalent table for screen readers. The table
 * rows provide keyboard access, and the focused row is highlighted in the drawing.
 */

import { useMemo, useRef, useState, type JSX, type KeyboardEvent } from 'react';
import { englishInspect } from '#i18n/en/inspect.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import type {
  LifecycleStage,
  RequestLifecycle as Life,
} from '#protocol/explain/request-lifecycle.ts';
import { formatShortDuration } from '#i18n/measure.ts';
import { RequestLifeDrawing } from '#web/features/analysis/drawing/RequestLifeDrawing.tsx';
import { requestLifeScene } from '#web/features/analysis/drawing/request-life-scene.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useLiveQuery } from '#web/shared/hooks/use-live-query.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import { TableHead } from '#web/shared/components/TableHead.tsx';

function Waterfall({ life }: { readonly life: Life }): JSX.Element {
  const messages = useMessages(englishInspect).life;
  const { select, seek } = useActions();
  const [ref, size] = useSize<HTMLDivElement>();
  const now = useAppState((state) => state.frame?.now ?? 0);
  const lasting = life.stages.some((stage) => stage.to === undefined);
  const until = lasting ? now : 0;
  const scene = useMemo(
    () => requestLifeScene(life, until, Math.max(280, size.width)),
    [life, until, size.width],
  );
  const selected = useAppState((state) =>
    state.selected?.type === 'event' ? state.selected.id : undefined,
  );
  const related = useAppState((state) => (state.pointed === undefined ? undefined : state.related));
  const body = useRef<HTMLTableSectionElement>(null);
  const [active, setActive] = useState(0);
  const [focused, setFocused] = useState<number>();
  const at = Math.min(active, life.stages.length - 1);
  const onKeyDown = (event: KeyboardEvent): void => {
    const moves: Readonly<Record<string, number>> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      Home: 0,
      End: life.stages.length - 1,
    };
    const to = moves[event.key];
    if (to === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    body.current
      ?.querySelectorAll('button')
      [Math.max(0, Math.min(life.stages.length - 1, to))]?.focus();
  };
  const markOf = (stage: LifecycleStage): 'selected' | 'cause' | 'effect' | 'none' => {
    if (stage.event === selected) return 'selected';
    return related?.causes.has(stage.event) === true
      ? 'cause'
      : related?.effects.has(stage.event) === true
        ? 'effect'
        : 'none';
  };
  const choose = (stage: LifecycleStage): void => {
    select({ type: 'event', id: stage.event, at: stage.from });
    seek(stage.from);
  };
  return (
    <div ref={ref} className="life">
      <p className="quiet">
        {life.client} · {messages.outcome(life.outcome, life.micros)}
        {life.error !== '' && ` · ${life.error}`}
      </p>
      <RequestLifeDrawing
        scene={scene}
        nameOf={messages.stage}
        markOf={markOf}
        focused={focused}
        onChoose={choose}
      />
      <p className="quiet life-legend">{messages.decisive}</p>
      <div className="visually-hidden">
        <table>
          <caption>{messages.title}</caption>
          <TableHead
            columns={[messages.columns.stage, messages.columns.time, messages.columns.took]}
          />
          <tbody ref={body} onKeyDown={onKeyDown}>
            {life.stages.map((stage, place) => (
              <tr key={place}>
                <th scope="row">
                  <Button
                    variant="plain"
                    tabIndex={place === at ? 0 : -1}
                    aria-pressed={stage.event === selected}
                    onFocus={() => {
                      setActive(place);
                      setFocused(place);
                    }}
                    onBlur={() => {
                      setFocused(undefined);
                    }}
                    onClick={() => {
                      choose(stage);
                    }}
                  >
                    {messages.stage(stage)}
                  </Button>
                </th>
                <td>{messages.stageTime(stage.from, stage.to)}</td>
                <td>
                  {stage.lost
                    ? messages.lost
                    : stage.to === undefined
                      ? '…'
                      : formatShortDuration(stage.to - stage.from)}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </div>
  );
}

/**
 * Returns the most complete known life cycle of a request. Selecting a stage rewinds to its time,
 * where the query would omit later stages.
 * @param life The query result at the time shown.
 */
function useWholeLife(id: number | undefined, life: Life | undefined): Life | undefined {
  const isRewound = useAppState((state) => state.frame?.isRewound ?? false);
  const [whole, setWhole] = useState<Life>();
  if (
    life !== undefined &&
    life !== whole &&
    (!isRewound || whole?.id !== life.id || life.stages.length > whole.stages.length)
  )
    setWhole(life);
  return isRewound && id !== undefined && whole?.id === id ? whole : life;
}

/**
 * A collapsible list of the run's requests with the selected one's waterfall, which stays visible
 * while one of its events is selected.
 */
export function RequestLife(): JSX.Element {
  const messages = useMessages(englishInspect).life;
  const { explainer, select } = useActions();
  const chosen = useAppState((state) =>
    state.selected?.type === 'request' ? state.selected.id : undefined,
  );
  const generation = useAppState((state) => state.frame?.run.generation ?? 0);
  const [kept, setKept] = useState<{ readonly id: number; readonly generation: number }>();
  const [opened, setOpened] = useState(false);
  if (chosen !== undefined && (kept?.id !== chosen || kept.generation !== generation))
    setKept({ id: chosen, generation });
  const shown = opened || chosen !== undefined;
  const id = chosen ?? (opened && kept?.generation === generation ? kept.id : undefined);
  const requests = useLiveQuery(shown ? 'requests' : undefined, () => explainer.requests());
  const life = useWholeLife(
    id,
    useLiveQuery(id === undefined ? undefined : `life/${id}`, () => explainer.requestLife(id ?? 0)),
  );
  return (
    <details
      className="request-life"
      open={shown}
      onToggle={(event) => {
        setOpened(event.currentTarget.open);
      }}
    >
      <summary>{messages.title}</summary>
      {requests !== undefined && requests.length === 0 && <p className="empty">{messages.empty}</p>}
      {requests !== undefined && requests.length > 0 && (
        <Select
          aria-label={messages.choose}
          value={id}
          options={[
            [undefined, messages.newest],
            ...requests.map(
              (each) => [each.id, messages.option(each.label, each.at, each.outcome)] as const,
            ),
          ]}
          onChange={(chosen) => {
            if (chosen !== undefined) select({ type: 'request', id: chosen });
          }}
        />
      )}
      {life !== undefined && <Waterfall life={life} />}
    </details>
  );
}
