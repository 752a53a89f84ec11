/**
 * Shows a diff of two values, with deletions struck through and insertions underlined. Both are
 * labeled for screen readers.
 */

import { diffWordsWithSpace } from 'diff';
import { useMemo, type JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { showBytes } from '#protocol/data/byte-text.ts';
import { readEnvelope } from '#web/features/data/kubernetes/envelope.ts';
import { useJsonText } from '#web/features/data/kubernetes/use-json-text.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Longer values are shown without a diff. */
const DIFF_MAX = 20_000;
const SHOWN_MAX = 2000;

export function ValueDiff({
  before,
  after,
}: {
  readonly before: Uint8Array | undefined;
  readonly after: Uint8Array | undefined;
}): JSX.Element {
  const messages = useMessages(englishData);
  const [oldJson, newJson] = [useJsonText(before), useJsonText(after)];
  const parts = useMemo(() => {
    const isJson = oldJson !== undefined && newJson !== undefined;
    // A Kubernetes object is unreadable as bytes, even if the other value is not JSON.
    const text = (bytes: Uint8Array = new Uint8Array(0), json = ''): string =>
      isJson || readEnvelope(bytes) !== undefined ? json : showBytes(bytes);
    const [from, to] = [text(before, oldJson), text(after, newJson)];
    if (from.length + to.length > DIFF_MAX)
      return [{ value: to.slice(0, SHOWN_MAX), added: false, removed: false }];
    return diffWordsWithSpace(from, to);
  }, [before, after, oldJson, newJson]);
  return (
    <pre className="diff">
      {parts.map((part, i) =>
        part.added ? (
          <ins key={i}>
            <span className="visually-hidden">{messages.history.added} </span>
            {part.value}
          </ins>
        ) : part.removed ? (
          <del key={i}>
            <span className="visually-hidden">{messages.history.removed} </span>
            {part.value}
          </del>
        ) : (
          <span key={i}>{part.value}</span>
        ),
      )}
    </pre>
  );
}
