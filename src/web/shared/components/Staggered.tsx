/**
 * Lets a secondary panel take its turn to show a running cluster's new frame. On a slow machine,
 * rendering all parts together would stall the picture. Every other change shows at once.
 * Never use it for the members, headline, caption, log or stored values, which must agree.
 */

import { useLayoutEffect, useState, type JSX, type ReactNode } from 'react';
import { createStore } from 'zustand/vanilla';
import { ShownStore, usePage } from '#web/shared/hooks/playground-context.ts';
import { isPastStartup, type PlaygroundState } from '#web/store/state.ts';

const canWait = ({ frame }: PlaygroundState, before: PlaygroundState): boolean =>
  frame !== before.frame &&
  frame?.playing === true &&
  before.frame?.playing === true &&
  frame.run === before.frame.run &&
  isPastStartup(before);

export function Staggered({ children }: { readonly children: ReactNode }): JSX.Element {
  const { playground, ticker } = usePage();
  const { store } = playground;
  const [shown] = useState(() => createStore(store.getState));
  useLayoutEffect(() => {
    const catchUp = (): void => shown.setState(store.getState(), true);
    catchUp();
    return store.subscribe((state, before) => {
      if (canWait(state, before)) ticker.stagger(catchUp);
      else catchUp();
    });
  }, [store, shown, ticker]);
  return <ShownStore value={shown}>{children}</ShownStore>;
}
