import type { JSX } from 'react';

/** A command line that breaks between its words, not at the hyphen of `--prefix` or the slash of a key. */
export function CommandLine({ line }: { readonly line: string }): JSX.Element {
  return (
    <>
      {line.split(/(\s+)/).map((word, at) =>
        /\S\W|\W\S/.test(word) ? (
          <span key={at} className="line-word">
            {word}
          </span>
        ) : (
          word
        ),
      )}
    </>
  );
}
