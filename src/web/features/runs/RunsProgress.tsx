import type { JSX } from 'react';
import { englishRunFiles } from '#i18n/en/run-files.ts';
import type { RunProgress } from '#protocol/shared-run.ts';
import { Row } from '#web/shared/components/Flex.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface RunsProgressProps {
  readonly label: string;
  readonly progress: RunProgress;
}

/** Shows how many runs have been saved or restored. */
export function RunsProgress({ label, progress: { done, total } }: RunsProgressProps): JSX.Element {
  const messages = useMessages(englishRunFiles);
  return (
    <Row>
      <progress aria-label={label} value={done} max={total} />
      <span className="quiet">{messages.progress(done, total)}</span>
    </Row>
  );
}
