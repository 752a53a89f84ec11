/** The Analyze page's first view: the user's files and their diagnosis. */

import { lazy, useEffect, useRef, type JSX, type RefObject } from 'react';
import { englishAnalyze } from '#i18n/en/analyze.ts';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import type { DiagnosisState, RefusedFile } from '#web/store/state.ts';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { FileList } from '#web/features/analysis/diagnosis/FileList.tsx';
import { Introduction } from '#web/features/analysis/diagnosis/Introduction.tsx';
import { PasteBox } from '#web/features/analysis/diagnosis/PasteBox.tsx';
import { ToolLayout } from '#web/features/analysis/page/ToolLayout.tsx';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import { ErrorNotice } from '#web/shared/components/ErrorNotice.tsx';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import '#web/features/analysis/diagnosis/diagnosis.css';

/** Includes the advice for every rule, which the empty page does not need. */
const loadFindings = () => import('#web/features/analysis/diagnosis/Findings.tsx');
const Findings = lazy(async () => ({ default: (await loadFindings()).Findings }));

function Refusals({ refused, done }: DiagnosisState): JSX.Element {
  const { reason: describe } = useMessages().files;
  const messages = useMessages(englishDiagnosis).refused;
  const reasonText = (reason: RefusedFile['reason']): string => {
    if (reason.type === 'empty') return messages.empty;
    if (reason.type === 'duplicate') return messages.duplicate;
    if (reason.type === 'opens-elsewhere') return messages.opensElsewhere;
    if (reason.type === 'failed') return messages.failed(reason.detail);
    if (reason.type === 'unreadable') return describe(reason);
    if (reason.type !== 'no-log') return describe({ type: 'problem', problem: reason });
    return describe(reason.kind === undefined ? reason : { type: 'other', kind: reason.kind });
  };
  return (
    <ErrorNotice error={refused}>
      {refused.map(({ name, reason }, at) => (
        <p key={at}>{messages.file(name, reasonText(reason))}</p>
      ))}
      {done !== undefined && <p>{messages.kept}</p>}
    </ErrorNotice>
  );
}

interface ProgressProps {
  readonly files: number;
  readonly part: number;
  readonly onCancel: () => void;
}

function Progress({ files, part, onCancel }: ProgressProps): JSX.Element {
  const { reading, cancel } = useMessages(englishDiagnosis);
  useEffect(() => {
    // Loads while the worker reads. A failure is reported when the findings are rendered.
    loadFindings().catch(() => undefined);
  }, []);
  return (
    <Card padding="normal" gap={8} className="tool-card diagnosis-progress">
      <p>{reading(files)}</p>
      <progress value={part} aria-label={reading(files)} />
      <Button onClick={onCancel}>{cancel}</Button>
    </Card>
  );
}

/** Scrolls to the result when files are added, because a narrow page shows it below the input. */
function useScrollToResult(
  result: RefObject<HTMLElement | null>,
  { reading, done }: DiagnosisState,
): void {
  const isAdding = reading?.files.some((file) => done?.files.includes(file) !== true) === true;
  const wasAdding = useRef(false);
  useEffect(() => {
    const top = result.current === null ? 0 : boxInWindow(result.current).top;
    if ((isAdding || wasAdding.current) && (top < 0 || top > window.innerHeight / 2))
      revealElement(result.current, 'start');
    // The button that added them may have disappeared.
    if (isAdding && document.activeElement === document.body)
      result.current?.focus({ preventScroll: true });
    wasAdding.current = isAdding;
  }, [isAdding, result]);
}

export function DiagnosisTool(): JSX.Element {
  const { unknown } = useMessages(englishAnalyze);
  const messages = useMessages(englishDiagnosis);
  const { loadingPage } = useMessages().navigation;
  const path = useAppState((state) => state.route.path);
  const diagnosis = useAppState((state) => state.diagnosis);
  const { cancelDiagnosis } = useActions();
  const { reading, done, refused } = diagnosis;
  const result = useRef<HTMLDivElement>(null);
  useScrollToResult(result, diagnosis);
  const cancel = (): void => {
    // The button is about to disappear.
    result.current?.focus({ preventScroll: true });
    cancelDiagnosis();
  };
  const input = (
    <>
      <PasteBox />
      <FileList />
    </>
  );
  return (
    <ToolLayout tool="logs" input={input}>
      <div
        ref={result}
        className={(reading ?? done) === undefined ? 'diagnosis' : 'diagnosis diagnosis-started'}
        tabIndex={-1}
      >
        {path !== undefined && path !== 'logs' && (
          <Card as="p" padding="compact" tone="danger">
            {unknown(path)}
          </Card>
        )}
        {refused.length > 0 && <Refusals {...diagnosis} />}
        <p className="visually-hidden" role="status">
          {reading === undefined
            ? done && messages.finished(done.result.findings.length)
            : messages.reading(reading.files.length)}
        </p>
        {reading !== undefined && (
          <Progress files={reading.files.length} part={reading.part} onCancel={cancel} />
        )}
        {reading === undefined && done === undefined && <Introduction />}
        {reading === undefined && done !== undefined && (
          <LazyPart fallback={<p className="quiet">{loadingPage}</p>}>
            <Findings diagnosis={done.result} />
          </LazyPart>
        )}
      </div>
    </ToolLayout>
  );
}
