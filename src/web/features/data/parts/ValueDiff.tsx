/**
 * Shows a diff of two values, with deletions struck through and insertions underlined. Both are
 * labeled for screen readers.
 */

import { diffWordsWithSpace } from 'diff';
import { useMemo, type JSX } from 'react';
import { prettyJson, showBytes } from '#protocol/data/byte-text.ts';
import { useDataMessages } from '#web/features/data/parts/use-data.ts';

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
  const messages = useDataMessages();
  const parts = useMemo(() => {
    const [old, now] = [before ?? new Uint8Array(0), after ?? new Uint8Array(0)];
    const isJson = prettyJson(old) !== undefined && prettyJson(now) !== undefined;
    const text = (bytes: Uint8Array): string =>
      isJson ? (prettyJson(bytes) ?? '') : showBytes(bytes);
    const [from, to] = [text(old), text(now)];
    if (from.length + to.length > DIFF_MAX)
      return [{ value: to.slice(0, SHOWN_MAX), added: false, removed: false }];
    return diffWordsWithSpace(from, to);
  }, [before, after]);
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
