/** Previous and Next buttons for a list that can only be read forward from a cursor. */

import { useState, type JSX, type ReactNode } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useGeneration } from '#web/features/data/parts/use-data.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

export interface Cursors<T> {
  /** Where the current page starts; undefined on the first page. */
  readonly current: T | undefined;
  /** The starts of the pages after the first, up to the current one. */
  readonly trail: readonly T[];
  readonly setTrail: (trail: readonly T[]) => void;
}

/** @param subject identifies the list: a different one, or another cluster's, starts at page 1 */
export function useCursors<T>(subject = ''): Cursors<T> {
  const list = `${useGeneration()} ${subject}`;
  const [state, setState] = useState<{ readonly list: string; readonly trail: readonly T[] }>({
    list,
    trail: [],
  });
  if (state.list !== list) setState({ list, trail: [] });
  const { trail } = state;
  return {
    current: trail.at(-1),
    trail,
    setTrail: (next) => {
      setState({ list, trail: next });
    },
  };
}

interface PagerProps<T> {
  readonly cursors: Cursors<T>;
  /** Where the next page starts; undefined on the last page. */
  readonly next: T | undefined;
  readonly children?: ReactNode;
}

export function Pager<T>({
  cursors: { trail, setTrail },
  next,
  children,
}: PagerProps<T>): JSX.Element | null {
  const { pages } = useMessages(englishData);
  if (trail.length === 0 && next === undefined) return null;
  const button = (text: string, to: readonly T[] | undefined): JSX.Element => (
    // Not `disabled`, which would drop the keyboard focus while a page loads.
    <Button
      aria-disabled={to === undefined}
      onClick={() => {
        if (to !== undefined) setTrail(to);
      }}
    >
      {text}
    </Button>
  );
  return (
    <Row lineGap={6} wrap className="pager" role="group" aria-label={pages.label}>
      {trail.length > 1 && button(pages.first, [])}
      {button(pages.previous, trail.length === 0 ? undefined : trail.slice(0, -1))}
      <span className="quiet">{pages.number(trail.length + 1)}</span>
      {button(pages.next, next === undefined ? undefined : [...trail, next])}
      {children}
    </Row>
  );
}
