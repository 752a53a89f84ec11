/** The progress and results of the tests. */

import { useRef, type JSX } from 'react';
import { useStore } from 'zustand';
import { testTitle } from '#analysis/build-raft/explain/explain-violation.ts';
import { englishExplanations } from '#i18n/en/explanations.ts';
import { englishScoreboard } from '#i18n/en/scoreboard.ts';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import { overBudget } from '#protocol/build-raft/efficiency.ts';
import { unmeasuredTests, type TestTally } from '#protocol/build-raft/verdict.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { FailureCard, type ResultActions } from '#web/features/build-raft/results/FailureCard.tsx';
import { Scoreboard } from '#web/features/build-raft/results/Scoreboard.tsx';
import { PassedCard } from '#web/features/build-raft/results/PassedCard.tsx';
import { UnmeasuredCard } from '#web/features/build-raft/results/UnmeasuredCard.tsx';
import type { Check, FinishedCheck, Session } from '#web/features/build-raft/saved/session.ts';
import { useProblemText } from '#web/features/build-raft/use-problem-text.ts';
import '#web/features/build-raft/results/results.css';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface TestsPanelProps extends ResultActions {
  readonly session: Session;
}

function talliesOf(check: Check): readonly TestTally[] {
  if (check.type === 'running') return check.progress?.tests ?? [];
  return check.type === 'finished' && check.outcome.type === 'checked'
    ? check.outcome.result.tests
    : [];
}

const passedTests = (check: Check): readonly TestTally[] =>
  talliesOf(check).filter(({ passed, planned }) => passed >= planned);

function useSummary(check: Check): string | undefined {
  const { tests } = useMessages(englishWorkbench);
  if (check.type === 'canceled') return tests.canceled;
  if (check.type !== 'finished') return undefined;
  if (check.outcome.type !== 'checked') return tests.notRun;
  if (check.millis === undefined) return tests.savedFailure;
  const { failure, metrics } = check.outcome.result;
  const failed = failure === undefined ? 0 : Math.max(1, overBudget(metrics).length);
  return tests.summary(passedTests(check).length, failed, (check.millis / 1000).toFixed(1));
}

interface ProgressProps {
  readonly check: Extract<Check, { type: 'running' }>;
  readonly onCancel: () => void;
}

function Progress({ check, onCancel }: ProgressProps): JSX.Element {
  const { tests, cancel } = useMessages(englishWorkbench);
  const done = talliesOf(check).reduce((sum, { passed }) => sum + passed, 0);
  const planned = talliesOf(check).reduce((sum, tally) => sum + tally.planned, 0);
  const phase = check.progress?.phase ?? 'starting';
  return (
    <Row gap={12} lineGap={4} wrap className="raft-progress">
      <span>{phase === 'testing' ? tests.testing(done, planned) : tests[phase]}</span>
      <progress
        aria-label={tests.progress}
        {...(phase === 'testing' ? { value: done, max: planned } : {})}
      />
      <Button onClick={onCancel}>{cancel}</Button>
    </Row>
  );
}

function Outcome({
  check,
  session,
  ...actions
}: TestsPanelProps & { readonly check: FinishedCheck }): JSX.Element | undefined {
  const { tests } = useMessages(englishWorkbench);
  const translate = useProblemText();
  const { outcome, step, code } = check;
  if (outcome.type === 'worker-failed') {
    return (
      <div className="raft-verdict raft-failed">
        <p>{tests.workerFailures[outcome.reason]}</p>
        {outcome.detail !== '' && <pre>{outcome.detail}</pre>}
      </div>
    );
  }
  if (outcome.type === 'load-error') {
    const { kind, detail, line } = outcome.error;
    return (
      <div className="raft-verdict raft-failed">
        <h3>{tests.loadErrors[kind]}</h3>
        <pre>{translate(detail)}</pre>
        {line !== undefined && actions.onGoToLine !== undefined && (
          <Button onClick={() => actions.onGoToLine?.(line)}>{tests.goToLine(line)}</Button>
        )}
      </div>
    );
  }
  const { failure } = outcome.result;
  if (failure !== undefined)
    return (
      <FailureCard
        failure={failure}
        changedVariables={outcome.changedVariables}
        code={code}
        {...actions}
      />
    );
  if (unmeasuredTests(outcome.result.tests).length > 0) return undefined;
  return <PassedCard stage={step} session={session} onShow={actions.onShow} />;
}

export function TestsPanel(props: TestsPanelProps): JSX.Element {
  const { session } = props;
  const { tests } = useMessages(englishWorkbench);
  const catalog = useMessages(englishExplanations);
  const check = useStore(session.store, (state) => state.check);
  const step = useStore(session.work.store, (work) => work.step);
  const code = useStore(session.work.store, session.codeOf);
  const scoreboardText = useMessages(englishScoreboard);
  const scoreboard = useRef<HTMLTableElement>(null);
  const summary = useSummary(check);
  const passed = passedTests(check);
  const outcome = check.type === 'finished' ? check.outcome : undefined;
  const metrics = outcome?.type === 'checked' ? outcome.result.metrics : undefined;
  return (
    <Card as="section" className="raft-tests" aria-label={tests.title}>
      <header className="card-header">
        <h2>{tests.title}</h2>
        {metrics !== undefined && (
          <Button
            variant="link"
            size="inline"
            onClick={() => scoreboard.current?.scrollIntoView({ block: 'nearest' })}
          >
            {scoreboardText.title}
          </Button>
        )}
        <p className="quiet" role="status">
          {check.type === 'finished' && check.code !== code ? (
            <span className="raft-outdated">{tests.outdated}</span>
          ) : (
            summary
          )}
        </p>
      </header>
      <div className="raft-results" tabIndex={check.type === 'finished' ? 0 : undefined}>
        {check.type === 'running' && <Progress check={check} onCancel={session.cancel} />}
        {check.type === 'finished' && <Outcome check={check} {...props} />}
        {check.type === 'finished' &&
          unmeasuredTests(talliesOf(check)).map(({ test }) => (
            <UnmeasuredCard key={test} test={test} />
          ))}
        {metrics !== undefined && <Scoreboard ref={scoreboard} metrics={metrics} />}
        {(check.type === 'none' || check.type === 'canceled') && (
          <p className="quiet">{step === 'disk' ? tests.emptyDisk : tests.empty(step)}</p>
        )}
        {check.type === 'finished' && passed.length > 0 && (
          <Stack as="ul" gap={2} className="raft-passed-tests" aria-label={tests.passedList}>
            {passed.map(({ test, passed: runs }) => (
              <li key={test}>
                {testTitle(test, catalog)} <span className="quiet">{tests.runs(runs)}</span>
              </li>
            ))}
          </Stack>
        )}
      </div>
    </Card>
  );
}
