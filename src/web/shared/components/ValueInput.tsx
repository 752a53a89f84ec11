import type { ComponentProps, JSX } from 'react';

const ROWS_MAX = 4;

/**
 * A field for a key's value. Unlike an `input`, it keeps pasted line breaks. Enter submits its
 * form, and Shift+Enter adds a line.
 */
export function ValueInput(
  props: ComponentProps<'textarea'> & { readonly value: string },
): JSX.Element {
  return (
    <textarea
      {...props}
      className="mono value-input"
      rows={Math.min(ROWS_MAX, props.value.split('\n').length)}
      wrap="off"
      enterKeyHint="go"
      onKeyDown={(event) => {
        if (event.key !== 'Enter' || event.shiftKey) return;
        event.preventDefault();
        event.currentTarget.form?.querySelector<HTMLElement>('[type="submit"]')?.click();
      }}
    />
  );
}
