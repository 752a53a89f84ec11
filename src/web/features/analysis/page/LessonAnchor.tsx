/** A link to the first step of a lesson or example. It opens without a reload. */

import type { JSX, ReactNode } from 'react';
import { formatRoute, PLAYGROUND_ROUTE } from '#web/store/navigation/route.ts';
import { isPlainClick } from '#web/shared/components/PageLink.tsx';
import { useActions } from '#web/shared/hooks/playground-context.ts';

interface LessonAnchorProps {
  readonly name: string;
  readonly children: ReactNode;
}

export function LessonAnchor({ name, children }: LessonAnchorProps): JSX.Element {
  const { openLesson } = useActions();
  return (
    <a
      href={formatRoute(location.search, PLAYGROUND_ROUTE, { name, stepIndex: 0 })}
      onClick={(event) => {
        if (!isPlainClick(event)) return;
        event.preventDefault();
        openLesson(name, 0);
      }}
    >
      {children}
    </a>
  );
}
