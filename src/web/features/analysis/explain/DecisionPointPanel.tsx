/** The "Find the point of no return" button and its result. */

import { useEffect, useRef, type JSX } from 'react';
import { englishInspect } from '#i18n/en/inspect.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import type {
  QueriedOutcome,
  DecisionPointResult,
  DecisionPointView,
} from '#protocol/explain/decision-point.ts';
import { englishDecisionPoint } from '#i18n/en/decision-point.ts';
import { formatTime } from '#i18n/measure.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import { DecisionChart } from '#web/features/analysis/drawing/DecisionChart.tsx';
import { notableEvents } from '#web/features/analysis/explain/notable-events.ts';
import '#web/features/analysis/explain/decision-point.css';
import { TableHead } from '#web/shared/components/TableHead.tsx';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { longEventText } from '#web/shared/text/event-text.ts';
import { withCode } from '#i18n/sentence-code.ts';
import { SentenceText } from '#web/shared/glossary/SentenceText.tsx';
import { revealElement } from '#web/shared/hooks/host-page.ts';

type Decided = Extract<DecisionPointResult, { readonly type: 'decided' }>;

/** Share of replays above which an outcome counts as nearly certain. */
const NEARLY_ALL = 0.75;
const CHART_WIDTH_MIN = 200;

/** @param at Approximate virtual time of the outcome, in microseconds. */
export function DecisionPointButton({
  asked,
  at,
}: {
  readonly asked: QueriedOutcome;
  readonly at: number;
}): JSX.Element {
  const messages = useMessages(englishDecisionPoint);
  const { queryDecisionPoint } = useActions();
  return (
    <Stack gap={4} align="start" className="ask-decided">
      <Button onClick={() => queryDecisionPoint(asked, at)}>{messages.ask}</Button>
      <p className="quiet">{messages.about}</p>
    </Stack>
  );
}

interface StepProps {
  readonly step: DecisionPointView;
  readonly asked: QueriedOutcome;
}

/** Describes a decision point by its commands or, if there are none, by its feed events. */
function Step({ step, asked }: StepProps): JSX.Element {
  const messages = useMessages(englishDecisionPoint);
  const all = useMessages();
  const { seek } = useActions();
  const feed = useAppState((state) => state.feed);
  const { before, at, commands } = step;
  const isChance = commands.length === 0;
  const facts = isChance
    ? notableEvents(feed.filter((item) => item.at > before && item.at <= at))
    : [];
  return (
    <li>
      <p>
        <strong>{isChance ? messages.byChance(at) : messages.byCommand(at)}</strong>{' '}
        {commands.map((line) => (
          <code key={line}>
            <CommandLine line={line} />
          </code>
        ))}
        {isChance && (asked.type === 'leader' ? messages.randomTimeouts : messages.randomTiming)}
      </p>
      <p>{messages.likely(step)}</p>
      {facts.length > 0 && (
        <details className="quiet">
          <summary>{messages.events}</summary>
          <SentenceText
            spans={withCode((code) =>
              all.clauses(facts.map((item) => longEventText(item, all, code))),
            )}
          />
        </details>
      )}
      <Button onClick={() => seek(before)}>
        {messages.before} <span className="quiet">{formatTime(before)} s</span>
      </Button>
    </li>
  );
}

function Curves({ curves, steps }: Pick<Decided, 'curves' | 'steps'>): JSX.Element {
  const messages = useMessages(englishDecisionPoint);
  const [ref, { width }] = useSize<HTMLElement>();
  return (
    <figure ref={ref} className="decided-figure">
      <figcaption>{messages.chart}</figcaption>
      <DecisionChart curves={curves} steps={steps} width={Math.max(CHART_WIDTH_MIN, width)} />
      <Row as="ul" gap={12} lineGap={2} align="stretch" wrap className="decided-key">
        {curves.map(({ line }) => (
          <li key={line}>
            <svg width={26} height={8} aria-hidden>
              <path className={`decided-line decided-${line}`} d="M1 4H25" />
            </svg>{' '}
            {messages.lines[line]}
          </li>
        ))}
      </Row>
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
    </figure>
  );
}

function Found({
  answer,
  asked,
}: {
  readonly answer: Decided;
  readonly asked: QueriedOutcome;
}): JSX.Element {
  const messages = useMessages(englishDecisionPoint);
  const { curves, replays } = answer;
  const steps = answer.steps.toSorted((a, b) => a.at - b.at);
  const [first] = curves[0]?.points ?? [];
  const isOld = first !== undefined && first.yes / first.of >= NEARLY_ALL;
  const withoutSteps = isOld ? messages.beginning(first.at) : messages.gradually;
  return (
    <>
      <p className="decided-verdict">{steps.length > 0 ? messages.verdict(steps) : withoutSteps}</p>
      <Curves curves={curves} steps={steps} />
      <ol className="decided-steps">
        {steps.map((step) => (
          <Step key={step.at} step={step} asked={asked} />
        ))}
      </ol>
      <details className="quiet">
        <summary>{messages.method}</summary>
        {messages.replays(replays)}
      </details>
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
  const messages = useMessages(englishDecisionPoint);
  const { property } = useMessages(englishInspect).safety;
  const { leaveDecided } = useActions();
  const decided = useAppState((state) => state.decided);
  const ref = useRef<HTMLElement>(null);
  const answered = decided?.answer;
  const isAsked = decided !== undefined;
  useEffect(() => {
    // The panel is below the reasons, so scroll it into view.
    if (isAsked) revealElement(ref.current);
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
          <Button
            variant="icon"
            aria-label={messages.close}
            title={messages.close}
            onClick={leaveDecided}
          >
            ×
          </Button>
        )}
      </header>
      <div role="status">
        {answer === undefined && <p>{messages.working}</p>}
        {answer?.type === 'decided' && <Found answer={answer} asked={asked} />}
        {answer?.type === 'absent' && <p>{messages.absent}</p>}
        {answer?.type === 'failed' && <p>{messages.failed(answer.detail)}</p>}
      </div>
      {answer === undefined && (
        <Row className="decided-wait">
          <progress value={part} aria-label={messages.working} />
          <Button onClick={leaveDecided}>{messages.cancel}</Button>
        </Row>
      )}
    </section>
  );
}
