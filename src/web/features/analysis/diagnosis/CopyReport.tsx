/** Copies the diagnosis as Markdown. If the browser denies that, shows the text instead. */

import { useState, type JSX } from 'react';
import type { Diagnosis } from '#analysis/findings/diagnosis.ts';
import { markdownReport } from '#analysis/findings/markdown-report.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishReport } from '#i18n/en/diagnosis-report.ts';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

export function CopyReport({ diagnosis }: { readonly diagnosis: Diagnosis }): JSX.Element {
  const { report, command } = useMessages(englishDiagnosis);
  const advice = useMessages(englishAdvice);
  const labels = useMessages(englishReport);
  const { copy, prefer } = useActions();
  const mask = useAppState((state) => state.preferences.maskReport);
  const [outcome, setOutcome] = useState<'masked' | 'unmasked' | 'denied'>();
  const kind = mask ? 'masked' : 'unmasked';
  const text = (): string => markdownReport(diagnosis, advice, { mask, labels });
  return (
    <>
      <Row gap={12} lineGap={8} wrap className="tool-actions">
        <Button
          onClick={() => void copy(text()).then((isDone) => setOutcome(isDone ? kind : 'denied'))}
        >
          {report.copy}
        </Button>
        <label className="check">
          <input
            type="checkbox"
            checked={mask}
            onChange={({ target }) => prefer({ maskReport: target.checked })}
          />
          {report.mask}
        </label>
      </Row>
      <span className="tool-said" role="status">
        {/* After the choice changes, the clipboard still holds the other kind. */}
        {outcome === kind && report.copied[kind]}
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
