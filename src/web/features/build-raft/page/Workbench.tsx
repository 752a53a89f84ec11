/** The editor, the tests and the view beside them, for one session. */

import { useEffect, useEffectEvent, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { JSX, ReactNode } from 'react';
import { useStore } from 'zustand';
import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import { Stack } from '#web/shared/components/Flex.tsx';
import type { CodeProblem, CodeViewHandle } from '#web/features/build-raft/editor/CodeView.tsx';
import { EditorCard } from '#web/features/build-raft/editor/EditorCard.tsx';
import { FileMenu } from '#web/features/build-raft/page/FileMenu.tsx';
import {
  FileNoticeBar,
  UnsavedNotice,
  type FileNotice,
} from '#web/features/build-raft/page/Notices.tsx';
import { SidePanel } from '#web/features/build-raft/page/SidePanel.tsx';
import { Toolbar } from '#web/features/build-raft/page/Toolbar.tsx';
import { TestsPanel } from '#web/features/build-raft/results/TestsPanel.tsx';
import type { Session, SideView } from '#web/features/build-raft/saved/session.ts';
import { useProblemText } from '#web/features/build-raft/use-problem-text.ts';
import { useSolutionRunner } from '#web/features/build-raft/use-solution-runner.ts';
import { onlyLine, type LineMarks } from '#web/features/build-raft/editor/marked-line.ts';
import { revealElement } from '#web/shared/hooks/host-page.ts';

interface WorkbenchProps {
  readonly session: Session;
  /** Whether the code came from a link, and so is never saved. */
  readonly isCopy?: boolean;
  /** A notice about the link. */
  readonly children?: ReactNode;
}

function problemOf(
  outcome: CheckOutcome | undefined,
  translate: (detail: string) => string,
): CodeProblem | undefined {
  if (outcome?.type === 'load-error') {
    const { detail, line, column } = outcome.error;
    return { message: translate(detail), line, column };
  }
  const problem = outcome?.type === 'checked' && outcome.result.failure?.violation.problem;
  return problem ? { message: translate(problem.detail), line: problem.line } : undefined;
}

function useRunKey(run: () => void): void {
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    // On a link, the same keys open a new tab.
    if (event.target instanceof Element && event.target.closest('dialog, a') !== null) return;
    event.preventDefault();
    if (!event.repeat) run();
  });
  useLayoutEffect(() => {
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, []);
}

export function Workbench({ session, isCopy = false, children }: WorkbenchProps): JSX.Element {
  const runner = useSolutionRunner();
  const code = useStore(session.work.store, session.codeOf);
  const step = useStore(session.work.store, (work) => work.step);
  const isUnsaved = useStore(session.work.store, (work) => work.isUnsaved);
  const side = useStore(session.store, (state) => state.side);
  const outcome = useStore(session.store, ({ check }) =>
    check.type === 'finished' && check.code === code ? check.outcome : undefined,
  );
  const translate = useProblemText();
  const problem = useMemo(() => problemOf(outcome, translate), [outcome, translate]);
  const [eventMarks, setEventMarks] = useState<LineMarks>();
  const problemMarks = useMemo(
    () => (problem?.line === undefined ? undefined : onlyLine(problem.line)),
    [problem],
  );
  const [notice, setNotice] = useState<FileNotice>();
  if (notice !== undefined && 'code' in notice && notice.code !== code) setNotice(undefined);
  const grid = useRef<HTMLDivElement>(null);
  const editor = useRef<CodeViewHandle>(null);
  /** On a narrow screen, the cards are stacked and this one may be out of view. */
  const reveal = (selector: string): void =>
    void requestAnimationFrame(() => revealElement(grid.current?.querySelector(selector)));
  const show = (next: SideView): void => {
    session.show(next);
    reveal(next.type === 'brief' ? '.raft-brief' : '.run-viewer > .card');
  };
  const runTests = (): void => {
    session.runTests(runner);
    reveal('.raft-tests');
  };
  useRunKey(runTests);
  // The result makes the card taller. Do not scroll away from a student who is editing again.
  const onFinished = useEffectEvent((tested: string) => {
    if (tested === code) reveal('.raft-tests');
  });
  useEffect(
    () =>
      session.store.subscribe(({ check }, before) => {
        if (check.type === 'finished' && check !== before.check) onFinished(check.code);
      }),
    [session],
  );
  // The lines of an event belong to the version of the code that ran.
  const marks = side.type !== 'brief' && side.code === code ? eventMarks : undefined;
  return (
    <Stack className="raft-workbench">
      <Toolbar
        session={session}
        onBrief={() => show({ type: 'brief' })}
        onRunLive={() => show({ type: 'live', code, step, startedAt: performance.now() })}
        onRunTests={runTests}
      />
      {children}
      <UnsavedNotice session={session} />
      <div className="raft-announcements" role="status">
        {notice !== undefined && (
          <FileNoticeBar notice={notice} session={session} onDismiss={() => setNotice(undefined)} />
        )}
      </div>
      <div className="raft-grid" ref={grid}>
        <Stack className="raft-column">
          <EditorCard
            ref={editor}
            code={code}
            onChange={(changed) => session.work.change({ code: changed })}
            marks={marks ?? problemMarks}
            problem={problem}
            isSaved={!isCopy && !isUnsaved}
            menu={<FileMenu session={session} onNotice={setNotice} />}
          />
          <TestsPanel
            session={session}
            onShow={show}
            onGoToLine={outcome && ((target) => editor.current?.goToLine(target))}
          />
        </Stack>
        <SidePanel session={session} onMarks={setEventMarks} />
      </div>
    </Stack>
  );
}
