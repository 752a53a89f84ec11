import { useMemo, type JSX } from 'react';
import { Card } from '#web/shared/components/Card.tsx';
import { sensitiveInRunFile } from '#web/store/run-file-content.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Warns if the run in `file` contains credentials or the data of a real cluster. */
export function SensitiveWarning({ file }: { readonly file: string }): JSX.Element | undefined {
  const messages = useMessages().share;
  const kinds = useMemo(() => sensitiveInRunFile(file), [file]);
  if (kinds.length === 0) return undefined;
  return (
    <Card padding="compact" tone="danger" className="share-warning" role="alert">
      {kinds.map((kind) => (
        <strong key={kind}>{messages.sensitive[kind]} </strong>
      ))}
      {messages.notEncrypted}
    </Card>
  );
}
