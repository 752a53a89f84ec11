/** A link to a page of the site. It navigates without a reload, so the cluster is kept. */

import type { ComponentProps, JSX, MouseEvent } from 'react';
import { formatRoute, type Route } from '#web/store/navigation/route.ts';
import { useActions } from '#web/shared/hooks/playground-context.ts';

/** Returns the relative address of a page. */
export const hrefOf = (route: Route): string => formatRoute(location.search, route) || './';

/** Returns false for clicks that the browser handles, such as to open a new tab. */
export const isPlainClick = (event: MouseEvent): boolean =>
  event.button === 0 && !(event.metaKey || event.ctrlKey || event.shiftKey || event.altKey);

interface PageLinkProps extends Omit<ComponentProps<'a'>, 'href' | 'onClick'> {
  readonly to: Route;
  readonly onNavigate?: (() => void) | undefined;
}

export function PageLink({ to, onNavigate, children, ...rest }: PageLinkProps): JSX.Element {
  const { openPage } = useActions();
  return (
    <a
      href={hrefOf(to)}
      onClick={(event) => {
        if (!isPlainClick(event)) return;
        event.preventDefault();
        openPage(to);
        onNavigate?.();
      }}
      {...rest}
    >
      {children}
    </a>
  );
}
