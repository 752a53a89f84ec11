/** The layout of a tool that reads files. It offers the sample until there is a result. */

import { useRef, type JSX, type ReactNode } from 'react';
import { FileInput } from '#web/shared/components/FileInput.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useAnalyzeMessages } from '#web/features/analysis/page/analyze-messages.ts';
import { SampleButton } from '#web/features/analysis/page/SampleButton.tsx';
import { ToolLayout } from '#web/features/analysis/page/ToolLayout.tsx';

/** Headings in the file format reference. */
const FORMAT_SECTIONS = { logs: 'etcd-logs', history: 'client-histories' } as const;

interface FileToolProps {
  readonly tool: keyof typeof FORMAT_SECTIONS;
  /** The text of the drop zone. */
  readonly prompt: string;
  /** The names of the opened files. */
  readonly names: readonly string[];
  readonly onClear: () => void;
  readonly children: ReactNode;
}

/** Only marks the place, because the whole page accepts dropped files. */
function DropZone({ tool, prompt }: Pick<FileToolProps, 'tool' | 'prompt'>): JSX.Element {
  const messages = useAnalyzeMessages();
  const { choose, formats } = messages[tool];
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <div className="tool-drop">
        <strong>{prompt}</strong>
        <button type="button" className="button" onClick={() => input.current?.click()}>
          {choose}
        </button>
        <FileInput input={input} label={choose} />
        <p className="quiet">{messages.files.private}</p>
      </div>
      <p className="quiet">
        {formats}{' '}
        <PageLink
          to={{ page: 'docs', path: 'reference/file-formats', section: FORMAT_SECTIONS[tool] }}
        >
          {messages.formats}
        </PageLink>
      </p>
    </>
  );
}

function OpenedFiles({ names, onClear }: Pick<FileToolProps, 'names' | 'onClear'>): JSX.Element {
  const { opened, clear } = useAnalyzeMessages().files;
  return (
    <div className="card tool-files">
      <ul aria-label={opened}>
        {names.map((name, at) => (
          <li key={at}>
            <code>{name}</code>
          </li>
        ))}
      </ul>
      <button type="button" className="button" onClick={onClear}>
        {clear}
      </button>
    </div>
  );
}

export function FileTool({ tool, prompt, names, onClear, children }: FileToolProps): JSX.Element {
  const messages = useAnalyzeMessages();
  const hasFiles = names.length > 0;
  const input = (
    <>
      <DropZone tool={tool} prompt={prompt} />
      {hasFiles && <OpenedFiles names={names} onClear={onClear} />}
    </>
  );
  return (
    <ToolLayout tool={tool} input={input}>
      {hasFiles ? (
        children
      ) : (
        <section className="card tool-card tool-empty">
          <h2>{messages.files.noFile}</h2>
          <p>{messages[tool].sample}</p>
          <SampleButton tool={tool} />
        </section>
      )}
    </ToolLayout>
  );
}
