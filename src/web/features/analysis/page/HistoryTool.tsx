/** The history checker's input and result. It offers the sample until there is a result. */

import { useRef, type JSX } from 'react';
import { englishAnalyze } from '#i18n/en/analyze.ts';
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
        <button type="button" className="button" onClick={() => input.current?.click()}>
          {choose}
        </button>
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
        <div className="card tool-files">
          <code>{history.name}</code>
          <button type="button" className="button" onClick={clearHistory}>
            {messages.files.clear}
          </button>
        </div>
      )}
    </>
  );
  return (
    <ToolLayout tool="history" input={input}>
      {history === undefined ? (
        <section className="card tool-card tool-empty">
          <h2>{messages.files.noFile}</h2>
          <p>{messages.history.sample}</p>
          <SampleButton tool="history" />
        </section>
      ) : (
        <HistoryReport history={history} />
      )}
    </ToolLayout>
  );
}
