import type { ComponentType, JSX } from 'react';
import type { GuidedView, PicturePanel as PanelName } from '#protocol/lesson-picture.ts';
import { DisksPanel } from '#web/features/course/panels/DisksPanel.tsx';
import { LogPanel } from '#web/features/course/panels/log/LogPanel.tsx';
import { SafetyPanel } from '#web/features/course/panels/SafetyPanel.tsx';
import { SizesPanel } from '#web/features/course/panels/SizesPanel.tsx';
import { HistoryPanel } from '#web/features/course/panels/store/HistoryPanel.tsx';
import { KeysPanel } from '#web/features/course/panels/store/KeysPanel.tsx';

interface PanelProps {
  readonly guided: GuidedView;
}

const PANELS: Readonly<Record<PanelName, ComponentType<PanelProps>>> = {
  log: LogPanel,
  keys: KeysPanel,
  history: HistoryPanel,
  sizes: SizesPanel,
  disks: DisksPanel,
  safety: SafetyPanel,
};

/** The panel below the cluster in a guided lesson, if its picture has one. */
export function PicturePanel({ guided }: PanelProps): JSX.Element | undefined {
  if (guided.picture.panel === undefined) return undefined;
  const Panel = PANELS[guided.picture.panel];
  return <Panel guided={guided} />;
}
