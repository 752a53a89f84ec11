/**
 * The "Find the point of no return" button and its result. The probability curve is drawn over the
 * timeline.
 */

import { useEffect, useRef, type JSX } from 'react';
import type {
  QueriedOutcome,
  DecisionPointResult,
  DecisionPointView,
} from '#protocol/explain/decision-point.ts';
import { englishDecisionPoint } from '#web/i18n/en/learning/decision-point.ts';
import { formatTime } from '#web/i18n/measure.ts';
import { useInspectMessages } from '#web/shared/text/inspect-messages.ts';
import {
  useActions,
  useAppState,
  useMessages,
  useNamespace,
} from '#web/shared/hooks/playground-context.ts';
import { notableEvents } from '#web/features/analysis/explain/notable-events.ts';
import '#web/features/analysis/explain/decision-point.css';
import { TableHead } from '#web/shared/components/TableHead.tsx';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';

type Decided = Extract<DecisionPointResult, { readonly type: 'decided' }>;

/** Share of replays above which an outcome counts as nearly certain. */
const NEARLY_ALL = 0.75;

const useDecisionPointMessages = (): typeof englishDecisionPoint =>
  useNamespace('decisionPoint', englishDecisionPoint);

/** @param at Approximate virtual time of the outcome, in microseconds. */
export function DecisionPointButton({
  asked,
  at,
}: {
  readonly asked: QueriedOutcome;
  readonly at: number;
}): JSX.Element {
  const messages = useDecisionPointMessages();
  const { queryDecisionPoint } = useActions();
  return (
    <div className="ask-decided">
      <button type="button" className="button" onClick={() => queryDecisionPoint(asked, at)}>
        {messages.ask}
      </button>
      <p className="quiet">{messages.about}</p>
    </div>
  );
}

/** Describes a decision point by its commands or, if there are none, by its feed events. */
function Step({ step }: { readonly step: DecisionPointView }): JSX.Element {
  const messages = useDecisionPointMessages();
  const all = useMessages();
  const { seek } = useActions();
  const feed = useAppState((state) => state.feed);
  const { before, at, from, to, commands } = step;
  const facts =
    commands.length > 0
      ? []
      : notableEvents(feed.filter((item) => item.at > before && item.at <= at));
  return (
    <li>
      <p>
        <strong>{commands.length > 0 ? messages.byCommand(at) : messages.byChance(at)}</strong>{' '}
        {commands.map((line) => (
          <code key={line}>
            <CommandLine line={line} />
          </code>
        ))}
        {all.clauses(
          facts.map((item) => {
            const { actor, text } = all.fact(item);
            return `${actor}${all.space(actor, text)}${text}`;
          }),
        )}
      </p>
      <p>{messages.likely(from, to)}</p>
      {commands.length === 0 && <p className="quiet">{messages.drawn}</p>}
      <button type="button" className="button" onClick={() => seek(before)}>
        {messages.before} <span className="quiet">{formatTime(before)} s</span>
      </button>
    </li>
  );
}

function Curves({ curves }: Pick<Decided, 'curves'>): JSX.Element {
  const messages = useDecisionPointMessages();
  return (
    <>
      <ul className="decided-key">
        {curves.map(({ line }) => (
          <li key={line}>
            <svg width={26} height={8} aria-hidden>
              <path className={`decided-line decided-${line}`} d="M1 4H25" />
            </svg>{' '}
            {messages.lines[line]}
          </li>
        ))}
      </ul>
      {curves.map(({ line, points }) => (
        <div key={line} className="visually-hidden">
          <table>
            <caption>{messages.lines[line]}</caption>
            <TableHead columns={[messages.columns.at, messages.columns.share]} />
            <tbody>
              {points.map(({ at, yes, of }) => (
                <tr key={at}>
                  <th scope="row">{formatTime(at)} s</th>
                  <td>
                    {yes}/{of}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      ))}
    </>
  );
}

function Found({ answer }: { readonly answer: Decided }): JSX.Element {
  const messages = useDecisionPointMessages();
  const { curves, replays } = answer;
  const steps = answer.steps.toSorted((a, b) => a.at - b.at);
  const [first] = curves[0]?.points ?? [];
  const isOld = first !== undefined && first.yes / first.of >= NEARLY_ALL;
  const withoutSteps = isOld ? messages.beginning(first.at) : messages.gradually;
  return (
    <>
      <p className="decided-verdict">{steps.length > 0 ? messages.verdict(steps) : withoutSteps}</p>
      <ol className="decided-steps">
        {steps.map((step) => (
          <Step key={step.at} step={step} />
        ))}
      </ol>
      <p className="quiet">{messages.replays(replays)}</p>
      <Curves curves={curves} />
    </>
  );
}

/**
 * Shows the progress and result of a decision point query.
 * @param isOfLesson Whether this instance is in the lesson panel. During a lesson that uses the
 * query, only that instance renders.
 */
export function DecisionPointPanel({
  isOfLesson = false,
}: {
  readonly isOfLesson?: boolean;
}): JSX.Element | undefined {
  const messages = useDecisionPointMessages();
  const { property } = useInspectMessages().safety;
  const { leaveDecided } = useActions();
  const decided = useAppState((state) => state.decided);
  const ref = useRef<HTMLElement>(null);
  const answered = decided?.answer;
  const isAsked = decided !== undefined;
  useEffect(() => {
    // The panel is below the reasons, so scroll it into view.
    if (isAsked) ref.current?.scrollIntoView({ block: 'nearest' });
  }, [isAsked, answered]);
  const isHere = useAppState((state) => (state.lesson?.decided !== undefined) === isOfLesson);
  if (decided === undefined || !isHere) return undefined;
  const { asked, part, answer } = decided;
  return (
    <section
      ref={ref}
      className="decided"
      aria-label={messages.ask}
      aria-busy={answer === undefined}
    >
      <header>
        <h2>{messages.outcome(asked, (name) => property(name).name)}</h2>
        {answer !== undefined && (
          <button
            type="button"
            className="icon-button"
            aria-label={messages.close}
            title={messages.close}
            onClick={leaveDecided}
          >
            ×
          </button>
        )}
      </header>
      <div role="status">
        {answer === undefined && <p>{messages.working}</p>}
        {answer?.type === 'decided' && <Found answer={answer} />}
        {answer?.type === 'absent' && <p>{messages.absent}</p>}
        {answer?.type === 'failed' && <p>{messages.failed(answer.detail)}</p>}
      </div>
      {answer === undefined && (
        <div className="decided-wait">
          <progress value={part} aria-label={messages.working} />
          <button type="button" className="button" onClick={leaveDecided}>
            {messages.cancel}
          </button>
        </div>
      )}
    </section>
  );
}
