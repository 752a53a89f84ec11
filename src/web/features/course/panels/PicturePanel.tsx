import type { JSX } from 'react';
import type { GuidedView } from '#protocol/lesson-picture.ts';
import { LogPanel } from '#web/features/course/panels/log/LogPanel.tsx';

/** The panel below the cluster in a guided lesson, if its picture has one. */
export function PicturePanel({ guided }: { readonly guided: GuidedView }): JSX.Element | undefined {
  return guided.picture.panel === 'log' ? <LogPanel guided={guided} /> : undefined;
}
