/**
 * Shows a diff of two values, with deletions struck through and insertions underlined. Both are
 * labeled for screen readers.
 */

import { useMemo, type JSX } from 'react';
import { EMPTY_BYTES } from '#base/bytes.ts';
import { englishData } from '#i18n/en/data.ts';
import { showBytes } from '#protocol/data/byte-text.ts';
import type { ChangeExcerpt } from '#protocol/data/data.ts';
import { readEnvelope } from '#web/features/data/kubernetes/envelope.ts';
import { useJsonText } from '#web/features/data/kubernetes/use-json-text.ts';
import { diffTexts } from '#web/features/data/parts/diff-parts.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface ValueDiffProps {
  readonly before: Uint8Array | undefined;
  readonly after: Uint8Array | undefined;
  /** Shown instead of the values, which are cut. */
  readonly excerpt?: ChangeExcerpt | undefined;
}

export function ValueDiff({ before, after, excerpt }: ValueDiffProps): JSX.Element {
  const { history: messages } = useMessages(englishData);
  const [oldJson, newJson] = [useJsonText(before), useJsonText(after)];
  const { parts, isFolded, isCut } = useMemo(() => {
    const isObject = [before, after].some((bytes) => bytes && readEnvelope(bytes));
    if (excerpt !== undefined && !isObject) {
      const text = (side: 'before' | 'after'): string => {
        const start = excerpt.omitsStart ? '…' : '';
        const end = excerpt.omitsEnd && excerpt.complete !== side ? '…' : '';
        return excerpt[side].length === 0 ? '' : start + showBytes(excerpt[side]) + end;
      };
      const diff = diffTexts(text('before'), text('after'), true);
      return { ...diff, isCut: diff.isCut || excerpt.isCut };
    }
    const isJson = oldJson !== undefined && newJson !== undefined;
    // A Kubernetes object is unreadable as bytes, even if the other value is not JSON.
    const text = (bytes = EMPTY_BYTES, json = ''): string =>
      isJson || readEnvelope(bytes) !== undefined ? json : showBytes(bytes);
    const diff = diffTexts(text(before, oldJson), text(after, newJson));
    return { ...diff, isCut: diff.isCut || excerpt !== undefined };
  }, [before, after, excerpt, oldJson, newJson]);
  const isSame = parts.every(({ type }) => type === 'same');
  const isAfterWhole =
    isCut &&
    parts
      .filter(({ type }) => type !== 'removed')
      .map(({ text }) => text)
      .join('') === showBytes(after ?? EMPTY_BYTES);
  const cut = isAfterWhole ? messages.previousCut : messages.cut;
  return (
    <>
      <pre className="diff">
        {parts.map(({ type, text }, i) => {
          if (type === 'same') return <span key={i}>{text}</span>;
          const Mark = type === 'added' ? 'ins' : 'del';
          return (
            <Mark key={i}>
              <span className="visually-hidden">{messages[type]} </span>
              {text}
            </Mark>
          );
        })}
      </pre>
      {(isCut || isFolded) && (
        <p className="quiet">{isCut ? cut : isSame ? messages.same : messages.folded}</p>
      )}
    </>
  );
}
