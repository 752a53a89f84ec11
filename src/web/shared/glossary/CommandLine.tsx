import type { JSX } from 'react';

/**
 * Renders a command so that it wraps only between words or after a comma, not at the hyphens of
 * `--prefix` or the slashes in a key.
 */
export function CommandLine({ line }: { readonly line: string }): JSX.Element {
  return (
    <>
      {line
        .split(/(\s+)|(?<=,)/)
        .filter(Boolean)
        .map((word, at) =>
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
