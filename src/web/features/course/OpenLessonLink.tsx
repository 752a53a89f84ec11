/** A link to a built-in lesson or example. A plain click opens it without a reload. */

import type { ComponentProps, JSX } from 'react';
import type { PathId } from '#protocol/course/outline.ts';
import { formatRoute, PLAYGROUND_ROUTE } from '#web/store/navigation/route.ts';
import { isPlainClick } from '#web/shared/components/PageLink.tsx';
import { useActions, useAppState } from '#web/shared/hooks/playground-context.ts';

interface OpenLessonLinkProps extends Omit<ComponentProps<'a'>, 'href' | 'onClick'> {
  readonly name: string;
  /** The step to open, counting from 0. */
  readonly stepIndex?: number;
  /** The path to follow from that lesson on. By default, the chosen path is kept. */
  readonly path?: PathId | undefined;
}

export function OpenLessonLink({
  name,
  stepIndex = 0,
  path,
  children,
  ...rest
}: OpenLessonLinkProps): JSX.Element {
  const { choosePath, openLesson } = useActions();
  const opening = useAppState((state) => state.lessonOpening);
  const query = new URLSearchParams(
    formatRoute(location.search, PLAYGROUND_ROUTE, { name, stepIndex }),
  );
  if (stepIndex === 0) query.delete('beat');
  return (
    <a
      href={`?${query.toString()}`}
      aria-busy={opening === name}
      onClick={(event) => {
        if (!isPlainClick(event)) return;
        event.preventDefault();
        if (opening !== undefined) return;
        if (path !== undefined) choosePath(path);
        openLesson(name, stepIndex);
      }}
      {...rest}
    >
      {children}
    </a>
  );
}
