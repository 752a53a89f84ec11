import type { JSX } from 'react';

/** Renders text without wrapping names such as `etcd-1` at the hyphen. */
export function NonBreakingNames({ text }: { readonly text: string }): JSX.Element {
  return (
    <>
      {text.split(/([A-Za-z][\w.]{0,63}-\d+)/).map((piece, at) =>
        at % 2 === 1 ? (
          <span key={at} className="unbroken">
            {piece}
          </span>
        ) : (
          piece
        ),
      )}
    </>
  );
}
