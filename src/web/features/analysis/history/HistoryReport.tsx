/** Shows whether an imported history is linearizable, and the operations behind the verdict. */

import { useMemo, type JSX } from 'react';
import { HISTORY_MODELS, type HistoryCheckResult } from '#protocol/explain/client-history.ts';
import type { ClientOperation } from '#protocol/explain/operations.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import type { HistoryState } from '#web/store/state.ts';
import { OperationsDrawing } from '#web/features/analysis/drawing/OperationsDrawing.tsx';
import { operationsScene } from '#web/features/analysis/drawing/operations-scene.ts';
import { englishHistory } from '#i18n/en/history.ts';
import { ErrorNotice } from '#web/shared/components/ErrorNotice.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';
import '#web/shared/styles/sections.css';
import '#web/features/analysis/explain/explain.css';
import '#web/features/analysis/safety/safety.css';
import '#web/features/analysis/history/history.css';

type CheckedHistory = Extract<HistoryCheckResult, { readonly type: 'judged' }>;

const noTime = (): string => '';

/** Returns a bar's labels from longest to shortest. The list below the bars has the full text. */
function labelsOf({ call, text, key }: ClientOperation): readonly string[] {
  const withoutKey = key === '' ? text : text.replace(` ${key}`, '');
  return [`${call + 1}. ${text}`, `${call + 1}. ${withoutKey}`, `${call + 1}`];
}

/** Jepsen numbers its processes, and a bare number would not read as a name. */
function useClientName(): (client: string) => string {
  const history = useMessages(englishHistory);
  return (client) => (/^\d+$/.test(client) ? history.process(client) : client);
}

function Verdict({ judged }: { readonly judged: CheckedHistory }): JSX.Element {
  const history = useMessages(englishHistory);
  const clientOf = useClientName();
  const { staleRead } = judged;
  return (
    <>
      <strong>
        {staleRead === undefined ? history.verdict(judged) : history.staleRead(staleRead, clientOf)}
      </strong>{' '}
      {history.unchecked(judged)}
    </>
  );
}

function Operations({ judged }: { readonly judged: CheckedHistory }): JSX.Element {
  const messages = useMessages(englishHistory);
  const [ref, size] = useSize<HTMLDivElement>();
  const { operations, verdict, count, initial } = judged;
  const scene = useMemo(() => {
    const last = Math.max(
      ...operations.map(({ invokedAt, returnedAt }) => returnedAt ?? invokedAt),
    );
    return operationsScene(operations, last + 1, Math.max(280, size.width));
  }, [operations, size.width]);
  const clientOf = useClientName();
  return (
    <div ref={ref}>
      {verdict !== 'not linearizable' && operations.length < count && (
        <p className="quiet">{messages.shown(operations.length, count)}</p>
      )}
      {verdict === 'not linearizable' && (
        <p className="quiet">
          {messages.conflict(operations.length, count)} {messages.begins(initial)}
        </p>
      )}
      <OperationsDrawing
        scene={scene}
        clientOf={clientOf}
        labelsOf={labelsOf}
        titleOf={({ text }) => text}
        timeOf={noTime}
      />
      <p className="quiet">{messages.explained[verdict]}</p>
      <ol className="history-list">
        {operations.map(({ client, call, text, place, isStuck }) => (
          <li key={call} className={isStuck === true ? 'history-stuck' : undefined}>
            {clientOf(client)} <code>{text}</code>{' '}
            <span className="quiet">{messages.place(place)}</span>
          </li>
        ))}
      </ol>
    </div>
  );
}

export function HistoryReport({ history }: { readonly history: HistoryState }): JSX.Element {
  const messages = useMessages(englishHistory);
  const { recheckHistory } = useActions();
  const { name, options, answer } = history;
  const { model, initial = '' } = options;
  return (
    <Card as="section" padding="normal" gap={8} className="tool-card">
      <h2>{messages.title(name)}</h2>
      {answer?.type === 'error' && (
        <ErrorNotice error={answer}>{messages.failed(answer)}</ErrorNotice>
      )}
      <p role="status" className="tool-verdict" hidden={answer?.type === 'error'}>
        {answer === undefined && messages.working}
        {answer?.type === 'judged' && <Verdict judged={answer} />}
      </p>
      {answer?.type === 'judged' && answer.operations.length > 0 && <Operations judged={answer} />}
      <div className="tool-options">
        <label>
          {messages.model}{' '}
          <Select
            value={model}
            options={[
              [
                undefined,
                model === undefined && answer?.type === 'judged'
                  ? `${messages.guessed}: ${messages.models[answer.model]}`
                  : messages.guessed,
              ],
              ...HISTORY_MODELS.map((each) => [each, messages.models[each]] as const),
            ]}
            onChange={(chosen) => recheckHistory({ model: chosen })}
          />
        </label>
        <label>
          {messages.initial}{' '}
          <input
            {...VERBATIM}
            type="text"
            value={initial}
            placeholder={messages.initialHint}
            onChange={({ target }) =>
              recheckHistory({ initial: target.value === '' ? undefined : target.value })
            }
          />
        </label>
      </div>
    </Card>
  );
}
