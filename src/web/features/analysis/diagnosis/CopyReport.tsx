/** Copies the diagnosis as Markdown. If the browser denies that, shows the text instead. */

import { useState, type JSX } from 'react';
import type { Diagnosis } from '#analysis/findings/diagnosis.ts';
import { markdownReport } from '#analysis/findings/markdown-report.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishReport } from '#i18n/en/diagnosis-report.ts';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

export function CopyReport({ diagnosis }: { readonly diagnosis: Diagnosis }): JSX.Element {
  const { report, command } = useMessages(englishDiagnosis);
  const advice = useMessages(englishAdvice);
  const labels = useMessages(englishReport);
  const { copy } = useActions();
  const [mask, setMask] = useState(false);
  const [outcome, setOutcome] = useState<'copied' | 'denied'>();
  const text = (): string => markdownReport(diagnosis, advice, { mask, labels });
  return (
    <>
      <Row gap={12} lineGap={8} wrap className="tool-actions">
        <Button
          onClick={() =>
            void copy(text()).then((isDone) => setOutcome(isDone ? 'copied' : 'denied'))
          }
        >
          {report.copy}
        </Button>
        <label className="check">
          <input
            type="checkbox"
            checked={mask}
            onChange={({ target }) => {
              setMask(target.checked);
              // The clipboard still holds the other version.
              if (outcome === 'copied') setOutcome(undefined);
            }}
          />
          {report.mask}
        </label>
      </Row>
      <span className="tool-said" role="status">
        {outcome === 'copied' && report.copied}
        {outcome === 'denied' && command.denied}
      </span>
      {outcome === 'denied' && (
        <textarea
          className="diagnosis-report"
          aria-label={report.text}
          readOnly
          value={text()}
          onFocus={({ target }) => target.select()}
        />
      )}
    </>
  );
}
