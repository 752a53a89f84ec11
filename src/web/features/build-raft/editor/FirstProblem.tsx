/** The link in the editor's status bar to an error, or else to the first type warning. */

import type { JSX } from 'react';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import type { TypeWarning } from '#protocol/build-raft/language.ts';
import type { CodeProblem } from '#web/features/build-raft/editor/CodeView.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface FirstProblemProps {
  readonly problem: CodeProblem | undefined;
  readonly warnings: readonly TypeWarning[] | undefined;
  readonly onGoToLine: (line: number) => void;
}

export function FirstProblem({
  problem,
  warnings = [],
  onGoToLine,
}: FirstProblemProps): JSX.Element | undefined {
  const { editor } = useMessages(englishWorkbench);
  const isError = problem?.line !== undefined;
  const shown = isError ? problem : warnings[0];
  if (shown?.line === undefined) return undefined;
  const { line, message } = shown;
  return (
    <Button
      variant="plain"
      data-severity={isError ? 'error' : 'warning'}
      title={message}
      onClick={() => onGoToLine(line)}
    >
      {isError ? editor.problem(line, message) : editor.warning(line, message, warnings.length)}
    </Button>
  );
}
