import type { JSX } from 'react';

/** Read-only field for a URL or other text to copy. Selects its contents on focus. */
export function AddressField({
  value,
  label,
}: {
  readonly value: string;
  readonly label: string;
}): JSX.Element {
  return (
    <input
      className="share-address mono"
      readOnly
      value={value}
      aria-label={label}
      onFocus={(event) => event.target.select()}
    />
  );
}
