/** A link to a built-in lesson or example. A plain click opens it without a reload. */

import type { ComponentProps, JSX } from 'react';
import { formatRoute, PLAYGROUND_ROUTE } from '#web/store/navigation/route.ts';
import { isPlainClick } from '#web/shared/components/PageLink.tsx';
import { useActions, useAppState } from '#web/shared/hooks/playground-context.ts';

interface OpenLessonLinkProps extends Omit<ComponentProps<'a'>, 'href' | 'onClick'> {
  readonly name: string;
  /** The step to open, counting from 0. */
  readonly beat?: number;
}

export function OpenLessonLink({
  name,
  beat = 0,
  children,
  ...rest
}: OpenLessonLinkProps): JSX.Element {
  const { openLesson } = useActions();
  const opening = useAppState((state) => state.lessonOpening);
  const query = new URLSearchParams(formatRoute(location.search, PLAYGROUND_ROUTE, { name, beat }));
  if (beat === 0) query.delete('beat');
  return (
    <a
      href={`?${query.toString()}`}
      aria-busy={opening === name}
      onClick={(event) => {
        if (!isPlainClick(event)) return;
        event.preventDefault();
        if (opening === undefined) openLesson(name, beat);
      }}
      {...rest}
    >
      {children}
    </a>
  );
}
