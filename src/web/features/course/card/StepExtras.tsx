/** Optional parts of a guided step. */

import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import type { GuidedView } from '#protocol/lesson-picture.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { CopyIcon } from '#web/shared/components/CopyIcon.tsx';
import { useLayout, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useCopy } from '#web/shared/hooks/use-copy.ts';
import { Prose } from '#web/features/course/card/Prose.tsx';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';

/** A longer snippet does not fit beside the picture on a projector. */
const SHORT_LINES = 10;

export function Snippet({
  snippet,
}: {
  readonly snippet: NonNullable<GuidedView['snippet']>;
}): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { copy, copied } = useCopy();
  const { title } = snippet;
  const [, text] = useLocalizeLessonText()(snippet.text);
  const isCopied = copied === text;
  return (
    <figure className="lesson-snippet" data-long={text.split('\n').length > SHORT_LINES}>
      <figcaption>
        <span>{title && <Sentence text={title} />}</span>
        <Button variant="link" onClick={() => copy(text)}>
          <CopyIcon done={isCopied} /> {isCopied ? messages.copied : messages.copy}
        </Button>
      </figcaption>
      <pre>{text}</pre>
    </figure>
  );
}

export function Notes({ notes }: Pick<GuidedView, 'notes'>): JSX.Element | undefined {
  const messages = useMessages(englishPlayer);
  if (notes.length === 0) return undefined;
  return (
    <details className="lesson-details">
      <summary>{messages.notes}</summary>
      {notes.map((note, i) => (
        <Prose key={i} text={note} />
      ))}
    </details>
  );
}

/** Asks for an explanation in the learner's own words. A class answers aloud. */
export function SampleAnswer({ text }: { readonly text: LessonText }): JSX.Element {
  const messages = useMessages(englishPlayer);
  const { hasAudience } = useLayout();
  return (
    <>
      {!hasAudience && (
        <label className="lesson-own-words">
          {messages.ownWords}
          <textarea rows={3} autoComplete="off" />
        </label>
      )}
      <details className="lesson-details">
        <summary>{messages.compare}</summary>
        <Prose text={text} />
      </details>
    </>
  );
}
