/** Everything that a step of a guided lesson shows: caption, cluster, panel and transcript. */

import type { JSX } from 'react';
import type { LessonView } from '#protocol/lesson.ts';
import type { GuidedView } from '#protocol/lesson-picture.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { PicturePanel } from '#web/features/course/panels/PicturePanel.tsx';
import { Transcript } from '#web/features/course/panels/Transcript.tsx';
import { ClusterPicture } from '#web/features/course/picture/ClusterPicture.tsx';
import { usePictureWords } from '#web/features/course/picture/picture-words.ts';
import '#web/features/course/picture/picture.css';

interface LessonPictureProps {
  readonly lesson: LessonView;
  readonly guided: GuidedView;
}

export function LessonPicture({ lesson, guided }: LessonPictureProps): JSX.Element {
  const words = usePictureWords();
  const isNarrow = useMedia(NARROW);
  const { hasCluster } = guided.picture;
  // A phone has no room for the cluster above a takeover's facts and choices.
  const isTakeover = useAppState((state) => state.takeover !== undefined);
  const caption = guided.caption !== undefined && (
    <p className="picture-caption">
      <Sentence text={guided.caption} />
    </p>
  );
  return (
    <section className="lesson-picture" aria-label={words.picture.title}>
      {hasCluster && !(isNarrow && isTakeover) ? (
        <Card className="picture-cluster">
          {caption}
          <ClusterPicture lesson={lesson} guided={guided} />
        </Card>
      ) : (
        caption
      )}
      <PicturePanel guided={guided} />
      {(!isNarrow || !hasCluster) && <Transcript guided={guided} />}
    </section>
  );
}
