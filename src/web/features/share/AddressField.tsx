import type { JSX } from 'react';

/** An address or a text to take away: chosen as a whole as soon as somebody goes into it. */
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
