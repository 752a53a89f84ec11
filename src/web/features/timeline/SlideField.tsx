/** A field for a bookmark's caption or question, which grows to show all of its text. */

import { useId, type ComponentProps, type JSX } from 'react';
import { BOOKMARK_TEXT_MAX } from '#protocol/bookmark.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** The length from which the field counts its characters. */
const COUNTED_FROM = 220;

interface Props extends Pick<ComponentProps<'textarea'>, 'ref' | 'placeholder' | 'onBlur'> {
  readonly label: string;
  readonly value: string;
  readonly onChange: (text: string) => void;
  readonly onEnter: () => void;
}

export function SlideField({ label, value, onChange, onEnter, ...rest }: Props): JSX.Element {
  const messages = useMessages().controls.bookmark;
  const id = useId();
  const isFull = value.length >= BOOKMARK_TEXT_MAX;
  return (
    <div className="field slide-field">
      <label htmlFor={id}>{label}</label>
      <div data-text={value}>
        <textarea
          {...rest}
          id={id}
          className="value-input"
          rows={1}
          value={value}
          maxLength={BOOKMARK_TEXT_MAX}
          enterKeyHint="done"
          onChange={(event) => onChange(event.target.value.replaceAll('\n', ' '))}
          onKeyDown={(event) => {
            // An input method uses Enter to confirm a word.
            if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
            event.preventDefault();
            onEnter();
          }}
        />
      </div>
      {value.length >= COUNTED_FROM && !isFull && `${value.length} / ${BOOKMARK_TEXT_MAX}`}
      <span aria-live="polite">{isFull && messages.full(BOOKMARK_TEXT_MAX)}</span>
    </div>
  );
}
