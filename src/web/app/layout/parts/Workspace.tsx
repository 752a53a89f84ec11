import type { CSSProperties, JSX, ReactNode } from 'react';
import type { LayoutName } from '#web/store/navigation/layout.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

interface WorkspaceProps {
  readonly name: LayoutName;
  /** Goes above the columns, which must then be stacked. */
  readonly top?: JSX.Element | false;
  readonly side: JSX.Element | false;
  readonly children: ReactNode;
}

/** The area between the header and the timeline: a main column and an optional side column. */
export function Workspace({ name, top, side, children }: WorkspaceProps): JSX.Element {
  const messages = useMessages();
  const width = useAppState((state) => state.preferences.sizes.side);
  // CSSProperties lacks custom properties.
  const style = (width > 0 ? { '--side-width': `${width}px` } : {}) as CSSProperties;
  return (
    <main className={`work work-${name}${side === false ? '' : ' work-with-side'}`} style={style}>
      <h1 className="visually-hidden">{messages.name}</h1>
      {top && <div className="work-top">{top}</div>}
      <div className="column">{children}</div>
      {side}
    </main>
  );
}
