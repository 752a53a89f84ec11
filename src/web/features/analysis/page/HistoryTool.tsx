/** The history checker's input and result. It offers the sample until there is a result. */

import { useRef, type JSX } from 'react';
import { englishAnalyze } from '#i18n/en/analyze.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { FileInput } from '#web/shared/components/FileInput.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { HistoryReport } from '#web/features/analysis/history/HistoryReport.tsx';
import { SampleButton } from '#web/features/analysis/page/SampleButton.tsx';
import { ToolLayout } from '#web/features/analysis/page/ToolLayout.tsx';

/** Only marks the place, because the whole page accepts dropped files. */
function DropZone(): JSX.Element {
  const messages = useMessages(englishAnalyze);
  const { drop, choose, formats } = messages.history;
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <div className="tool-drop">
        <strong>{drop}</strong>
        <Button onClick={() => input.current?.click()}>{choose}</Button>
        <FileInput input={input} label={choose} />
        <p className="quiet">{messages.files.private}</p>
      </div>
      <p className="quiet">
        {formats}{' '}
        <PageLink
          to={{ page: 'docs', path: 'reference/file-formats', section: 'client-histories' }}
        >
          {messages.formats}
        </PageLink>
      </p>
    </>
  );
}

export function HistoryTool(): JSX.Element {
  const messages = useMessages(englishAnalyze);
  const history = useAppState((state) => state.history);
  const { clearHistory } = useActions();
  const input = (
    <>
      <DropZone />
      {history !== undefined && (
        <Card className="tool-files">
          <code>{history.name}</code>
          <Button onClick={clearHistory}>{messages.files.clear}</Button>
        </Card>
      )}
    </>
  );
  return (
    <ToolLayout tool="history" input={input}>
      {history === undefined ? (
        <Card as="section" padding="normal" gap={8} className="tool-card tool-empty">
          <h2>{messages.files.noFile}</h2>
          <p>{messages.history.sample}</p>
          <SampleButton tool="history" />
        </Card>
      ) : (
        <HistoryReport history={history} />
      )}
    </ToolLayout>
  );
}
