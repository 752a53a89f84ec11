/**
 * Explains the current selection with a question, its reasons and the causal chain. Clicking a
 * reason jumps to its event.
 */

import type { JSX } from 'react';
import { englishWhy } from '#i18n/en/why.ts';
import type { Selection } from '#protocol/selection.ts';
import type { WhyExplanation as Answer, WhyReason } from '#protocol/explain/why.ts';
import { mergeReasons, type Bullet } from '#i18n/merge-reasons.ts';
import { formatTime } from '#i18n/measure.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useHoverHighlight } from '#web/shared/hooks/use-hover-highlight.ts';
import { useLiveQuery } from '#web/shared/hooks/use-live-query.ts';
import { queryableOutcome, outcomeAt } from '#web/features/analysis/explain/queryable-outcome.ts';
import { DecisionPointButton } from '#web/features/analysis/explain/DecisionPointPanel.tsx';
import { WhyLoading } from '#web/features/analysis/explain/WhyLoading.tsx';
import { withCode } from '#i18n/sentence-code.ts';
import { SentenceText } from '#web/shared/glossary/SentenceText.tsx';
import '#web/shared/styles/sections.css';
import '#web/features/analysis/explain/explain.css';

/** Returns the selection that a reason links to. */
function selectionOf({ fact, event, at }: WhyReason): Selection | undefined {
  if (event === 0 || at === undefined) return undefined;
  return fact.type === 'message'
    ? { type: 'message', id: event }
    : { type: 'event', id: event, at };
}

/** Renders a reason's text, with its timestamp if that differs from the time shown. */
function Text({ reason }: { readonly reason: Bullet }): JSX.Element {
  const why = useMessages(englishWhy);
  const { fact, merged, isPast } = reason;
  const { rule } = why.reason(fact);
  const text = withCode((code) =>
    merged ? why.merged(merged, isPast) : why.reason(fact, code, isPast).text,
  );
  return (
    <>
      {reason.of !== undefined && (
        <span className="reason-time">{why.asOf(`${formatTime(reason.of)} s`)} </span>
      )}
      <SentenceText spans={text} />
      {rule !== undefined && <small>{rule}</small>}
    </>
  );
}

/** Renders a reason, as a button if it links to an event. */
function Reason({ reason }: { readonly reason: Bullet }): JSX.Element {
  const { select, seek } = useActions();
  const why = useMessages(englishWhy);
  const selection = selectionOf(reason);
  const pointing = useHoverHighlight(selection);
  const { at } = reason;
  if (selection === undefined || at === undefined) {
    return (
      <span className="reason-text">
        <Text reason={reason} />
      </span>
    );
  }
  return (
    <Button
      variant="plain"
      className="reason-text reason-link"
      title={why.goThere(`${formatTime(at)} s`)}
      onClick={() => {
        select(selection);
        seek(at);
      }}
      {...pointing}
      onFocus={pointing.onPointerEnter}
      onBlur={pointing.onPointerLeave}
    >
      <Text reason={reason} />
    </Button>
  );
}

function Reasons({ answer }: { readonly answer: Answer }): JSX.Element {
  const why = useMessages(englishWhy);
  if (answer.question.type === 'forgotten') return <p className="empty">{why.forgotten}</p>;
  if (answer.reasons.length === 0 && answer.chain.length === 0)
    return <p className="empty">{why.noReasons}</p>;
  return (
    <>
      {answer.reasons.length > 0 && (
        <ul className="reasons">
          {mergeReasons(answer.reasons, answer.question.type === 'repair').map((reason, place) => (
            <li key={place}>
              <Reason reason={reason} />
            </li>
          ))}
        </ul>
      )}
      {answer.chain.length > 0 && (
        <details className="chain" open={answer.reasons.length === 0}>
          <summary>{why.chain}</summary>
          <ol>
            {answer.chain.map((reason, place) => (
              <li key={place}>
                <span className="event-time">
                  {reason.at === undefined ? '' : formatTime(reason.at)}
                </span>
                <Reason reason={reason} />
              </li>
            ))}
          </ol>
        </details>
      )}
    </>
  );
}

const keyOf = (selection: Selection | undefined): string =>
  selection === undefined ? '' : JSON.stringify(selection);

export function WhyAnswer(): JSX.Element {
  const why = useMessages(englishWhy);
  const { explainer, seek } = useActions();
  const selected = useAppState((state) => state.selected);
  const answer = useLiveQuery(keyOf(selected), () => explainer.why(selected));
  const timeline = useAppState((state) => state.timeline);
  const now = useAppState(({ frame }) => frame?.now ?? 0);
  const isAsked = useAppState((state) => state.decided !== undefined);
  const asked = answer && queryableOutcome(answer, selected, timeline);
  return (
    <section className="why-answer" aria-label={why.title} aria-busy={answer === undefined}>
      {answer === undefined ? (
        <WhyLoading />
      ) : (
        <>
          <header>
            <h2>
              <SentenceText spans={withCode((code) => why.question(answer.question, code))} />
            </h2>
            {selected?.type === 'event' && (
              <Button
                variant="link"
                className="mono"
                title={why.goThere(`${formatTime(selected.at)} s`)}
                onClick={() => {
                  seek(selected.at);
                }}
              >
                {formatTime(selected.at)}
              </Button>
            )}
          </header>
          <Reasons answer={answer} />
          {asked !== undefined && !isAsked && (
            <DecisionPointButton asked={asked} at={outcomeAt(answer, now)} />
          )}
        </>
      )}
    </section>
  );
}
