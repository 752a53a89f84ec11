/** The resizable column beside the cluster view. */

import type { CSSProperties, JSX, ReactNode } from 'react';
import { Splitter } from '#web/shared/components/Splitter.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

const column = (): Element | null => document.querySelector('.side');

export function SideColumn({ children }: { readonly children: ReactNode }): JSX.Element {
  const messages = useMessages();
  const height = useAppState((state) => state.preferences.sizes.terminal);
  // CSSProperties lacks custom properties.
  const style = { '--upper-height': `${height}px` } as CSSProperties;
  return (
    <div className={height > 0 ? 'column side side-sized' : 'column side'} style={style}>
      <Splitter
        panel="side"
        label={messages.controls.resize.side}
        axis="x"
        least={300}
        most={() => window.innerWidth * 0.6}
        measure={() => column()?.clientWidth ?? 0}
      />
      {children}
    </div>
  );
}

/** Resizes the card that holds the Client and Terminal tabs. */
export function UpperPanelSplitter(): JSX.Element {
  return (
    <Splitter
      panel="terminal"
      label={useMessages().controls.resize.terminal}
      axis="y"
      resizes="previous"
      least={140}
      most={() => (column()?.clientHeight ?? 600) - 160}
      measure={() => document.querySelector('[data-panel~="terminal"]')?.clientHeight ?? 0}
    />
  );
}
