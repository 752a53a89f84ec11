/** Shows the beginning of a long text or list, and more on request. */

import { Fragment, useState, type JSX, type ReactNode } from 'react';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { type Field } from '#web/features/build-raft/replay/drawing/value-text.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { shortenToFit } from '#base/text/shorten.ts';

/** The characters and items shown at first, and the factor by which each request adds to them. */
const [CHARACTERS, ITEMS, GROWTH] = [160, 30, 5];
const PATH_MAX = 60;

function ShowMore({ onClick }: { readonly onClick: () => void }): JSX.Element {
  return (
    <Button variant="link" size="inline" onClick={onClick}>
      {useMessages(englishRunViewer).showMore}
    </Button>
  );
}

export function LongText({ text }: { readonly text: string }): JSX.Element {
  const [most, setMost] = useState(CHARACTERS);
  // JSON has no spaces, so without these breaks a line would end in the middle of a word.
  const parts = shortenToFit(text, most).split(',');
  return (
    <>
      {parts.map((part, at) => (
        <Fragment key={at}>
          {at > 0 && (
            <>
              ,<wbr />
            </>
          )}
          {part}
        </Fragment>
      ))}
      {text.length > most && <ShowMore onClick={() => setMost(most * GROWTH)} />}
    </>
  );
}

export function LongList<T>({
  items,
  children,
}: {
  readonly items: readonly T[];
  readonly children: (shown: readonly T[]) => ReactNode;
}): JSX.Element {
  const [most, setMost] = useState(ITEMS);
  return (
    <>
      {children(items.slice(0, most))}
      {items.length > most && <ShowMore onClick={() => setMost(most * GROWTH)} />}
    </>
  );
}

export function FieldTable({ fields }: { readonly fields: readonly Field[] }): JSX.Element {
  return (
    <LongList items={fields}>
      {(shown) => (
        <dl className="run-fields mono">
          {shown.map(([path, value]) => (
            <div key={path}>
              <dt>{shortenToFit(path, PATH_MAX)}</dt>
              <dd>
                <LongText text={value} />
              </dd>
            </div>
          ))}
        </dl>
      )}
    </LongList>
  );
}
