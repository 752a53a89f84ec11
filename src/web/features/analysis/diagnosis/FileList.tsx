/** Lists the files of the diagnosis, with their formats and how much of each was understood. */

import { useRef, type JSX } from 'react';
import type { FileSummary } from '#analysis/findings/diagnosis.ts';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { formatByteSize } from '#web/shared/text/format-byte-size.ts';

function Summary({ file }: { readonly file: FileSummary }): JSX.Element {
  const messages = useMessages(englishDiagnosis).files;
  const { kinds, formats, version, lines, notUnderstood, otherPrograms, finalStop } = file;
  if (file.isEmpty === true) return <span className="quiet">{messages.noEntries}</span>;
  const parts =
    kinds.length === 0
      ? [messages.lines(lines), messages.unrelated]
      : [
          ...formats,
          ...(version === undefined ? [] : [`etcd ${version}`]),
          messages.lines(lines),
          ...(notUnderstood > 0 ? [messages.notUnderstood(notUnderstood)] : []),
          ...(otherPrograms > 0 ? [messages.otherPrograms(otherPrograms)] : []),
          ...(finalStop === undefined
            ? []
            : [messages.finalStop(finalStop.line, finalStop.seconds)]),
        ];
  return (
    <span className={kinds.length === 0 ? 'diagnosis-unrelated' : 'quiet'}>
      {parts.join(' · ')}
    </span>
  );
}

export function FileList(): JSX.Element {
  const messages = useMessages(englishDiagnosis).files;
  const files = useAppState(({ diagnosis }) => (diagnosis.reading ?? diagnosis.done)?.files) ?? [];
  const done = useAppState(({ diagnosis }) => diagnosis.done);
  const { removeFromDiagnosis, clearDiagnosis } = useActions();
  // Takes the focus from a button that removes itself, so it stays even without files.
  const place = useRef<HTMLDivElement>(null);
  const keepFocus = (): void => place.current?.focus({ preventScroll: true });
  return (
    <div ref={place} className="diagnosis-files" tabIndex={-1}>
      {files.length > 0 && (
        <Card>
          <ul aria-label={messages.title}>
            {files.map((file, at) => {
              const summary = done?.result.files[done.files.indexOf(file)];
              const { name } = summary ?? file;
              return (
                <li key={at}>
                  <p>
                    <code>{name}</code>{' '}
                    {summary === undefined ? (
                      <span className="quiet">{formatByteSize(file.size)}</span>
                    ) : (
                      <Summary file={summary} />
                    )}
                  </p>
                  <Button
                    actsOnce
                    variant="icon"
                    aria-label={messages.remove(name)}
                    onClick={() => {
                      keepFocus();
                      removeFromDiagnosis(at);
                    }}
                  >
                    ×
                  </Button>
                </li>
              );
            })}
          </ul>
          {files.length > 1 && (
            <Button
              variant="link"
              onClick={() => {
                keepFocus();
                clearDiagnosis();
              }}
            >
              {messages.clear}
            </Button>
          )}
        </Card>
      )}
    </div>
  );
}
