import type { JSX } from 'react';

const NAME = /([A-Za-z][\w.]{0,63}-\d+)/;

interface Props {
  readonly text: string;
  /** Captures a name. */
  readonly pattern?: RegExp;
}

/** Renders text without wrapping names such as `etcd-1` at the hyphen. */
export function NonBreakingNames({ text, pattern = NAME }: Props): JSX.Element {
  return (
    <>
      {text.split(pattern).map((piece, at) =>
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
