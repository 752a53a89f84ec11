/** Says how a key differs from the version that a put is based on, and shows the stored value. */

import { useLayoutEffect, useRef, type JSX } from 'react';
import { equalBytes, type Bytes } from '#base/bytes.ts';
import { englishData } from '#i18n/en/data.ts';
import { decodePrintable, showBytes } from '#protocol/data/byte-text.ts';
import type { ConditionalPut } from '#protocol/data/key-commands.ts';
import { firstChangedLine } from '#web/features/data/parts/first-changed-line.ts';
import type { Conflict } from '#web/features/data/parts/use-conflict.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Scrolls a value with several lines to the first one that differs from `before`. */
function StoredText({
  value,
  before = value,
}: {
  readonly value: Bytes;
  readonly before: Bytes | undefined;
}): JSX.Element {
  const { conflict: messages } = useMessages(englishData);
  const text = showBytes(value);
  const lines = text.split(/(?<=\n)/);
  // Binary data is shown on one line.
  const first =
    decodePrintable(value) === undefined ? -1 : firstChangedLine(showBytes(before), text);
  const changed = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    changed.current?.parentElement?.scrollTo(0, changed.current.offsetTop);
  }, [first]);
  return (
    <>
      <pre className="value" tabIndex={0}>
        {first < 0 ? (
          text
        ) : (
          <>
            {lines.slice(0, first).join('')}
            <strong ref={changed}>{lines[first]}</strong>
            {lines.slice(first + 1).join('')}
          </>
        )}
      </pre>
      {first >= 0 && (
        <p>{first < lines.length ? messages.firstChange(first + 1) : messages.endChanged}</p>
      )}
    </>
  );
}

export function ConflictNotice({
  conflict: { type, stored, before },
  put,
}: {
  readonly conflict: Conflict;
  readonly put: ConditionalPut;
}): JSX.Element {
  const { conflict: messages, keys } = useMessages(englishData);
  const isSame = stored?.size === put.value.length && equalBytes(stored.value, put.value);
  return (
    <Card padding="compact" tone="warning" gap={4} role="group" aria-label={messages.title}>
      <strong role="status">
        {messages[type]} {isSame && messages.same}
      </strong>
      {stored !== undefined && (
        <>
          <p>{(stored.size === 0 ? messages.empty : messages.stored)(stored.modRevision)}</p>
          {stored.size > 0 && <StoredText value={stored.value} before={before} />}
          {stored.value.length < stored.size && <p>{keys.cut}</p>}
          {stored.lease !== put.lease && <p>{messages.lease(stored.lease || keys.noLease)}</p>}
        </>
      )}
    </Card>
  );
}
