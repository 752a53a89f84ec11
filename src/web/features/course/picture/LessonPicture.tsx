/** Everything that a step of a guided lesson shows: caption, cluster, panel and transcript. */

import type { JSX, ComponentType } from 'react';
import type { LessonView } from '#protocol/lesson.ts';
import {
  hasDrawing,
  type GuidedView,
  type PictureView,
  type PicturePanel as PanelName,
} from '#protocol/lesson-picture.ts';
import { DisksPanel } from '#web/features/course/panels/DisksPanel.tsx';
import { SafetyPanel } from '#web/features/course/panels/SafetyPanel.tsx';
import { PictureObjects } from '#web/features/objects/PictureObjects.tsx';
import { LogPanel } from '#web/features/course/panels/log/LogPanel.tsx';
import {
  JointMajoritiesPanel,
  MajoritiesPanel,
} from '#web/features/course/panels/majorities/MajoritiesPanel.tsx';
import { HistoryPanel } from '#web/features/course/panels/store/HistoryPanel.tsx';
import { KeysPanel } from '#web/features/course/panels/store/KeysPanel.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { Transcript } from '#web/features/course/panels/Transcript.tsx';
import { ClusterPicture } from '#web/features/course/picture/ClusterPicture.tsx';
import { usePictureWords } from '#web/features/course/picture/picture-words.ts';
import '#web/features/course/picture/picture.css';

interface LessonPictureProps {
  readonly lesson: LessonView;
  readonly guided: GuidedView;
}

interface PanelProps {
  readonly guided: PictureView;
}

const PANELS: Readonly<Record<PanelName, ComponentType<PanelProps>>> = {
  log: LogPanel,
  keys: KeysPanel,
  history: HistoryPanel,
  disks: DisksPanel,
  safety: SafetyPanel,
  majorities: MajoritiesPanel,
  'joint-majorities': JointMajoritiesPanel,
};

/** The panel below the cluster in a guided lesson, if its picture has one. */
export function PicturePanel({ guided }: PanelProps): JSX.Element | undefined {
  if (guided.picture.panel === undefined) return undefined;
  const Panel = PANELS[guided.picture.panel];
  // A step that shows the groups apart must not inherit the learner's arrangement.
  return <Panel key={String(guided.picture.details.includes('apart'))} guided={guided} />;
}

export function LessonPicture({ lesson, guided }: LessonPictureProps): JSX.Element {
  const words = usePictureWords();
  const isNarrow = useMedia(NARROW);
  const { hasCluster, panel } = guided.picture;
  const isAboutRun = hasCluster || (panel !== 'majorities' && panel !== 'joint-majorities');
  // A phone has no room for the cluster above a takeover's facts and choices.
  const isTakeover = useAppState((state) => state.takeover !== undefined);
  const caption = guided.caption !== undefined && (
    <p className="picture-caption">
      <Sentence text={guided.caption} />
    </p>
  );
  return (
    <section
      className="lesson-picture"
      data-plain={!hasDrawing(guided.picture)}
      aria-label={words.picture.title}
    >
      {hasCluster && !(isNarrow && isTakeover) ? (
        <Card className="picture-cluster">
          {caption}
          <ClusterPicture lesson={lesson} guided={guided} />
        </Card>
      ) : (
        caption
      )}
      <PictureObjects picture={guided.picture} highlights={guided.highlights} />
      <PicturePanel guided={guided} />
      {isAboutRun && (!isNarrow || !hasDrawing(guided.picture)) && <Transcript guided={guided} />}
    </section>
  );
}
