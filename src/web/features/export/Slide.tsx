/** Arranges the picture of the playground, an example or a lesson step on a 16:9 slide. */

import type { JSX, ReactNode } from 'react';
import { toPlainText } from '#base/text/text-span.ts';
import { summarizeCluster } from '#i18n/cluster-summary.ts';
import type { ClipFrame } from '#protocol/clip.ts';
import type { Frame } from '#protocol/frame.ts';
import type { GuidedView, LessonPicture, PictureView } from '#protocol/lesson-picture.ts';
import type { LessonView } from '#protocol/lesson.ts';
import { drawnClients, type ClusterData } from '#web/features/cluster/drawing/cluster-data.ts';
import { clusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { ClusterDrawing } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import { USER } from '#web/features/cluster/ClusterView.tsx';
import { LiveFlights } from '#web/features/cluster/LiveFlights.tsx';
import { Transcript } from '#web/features/course/panels/Transcript.tsx';
import { ClusterPicture } from '#web/features/course/picture/ClusterPicture.tsx';
import { PicturePanel } from '#web/features/course/picture/LessonPicture.tsx';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { useIllustration } from '#web/features/examples/picture/IllustratedCluster.tsx';
import { Failure, RequestHistory } from '#web/features/examples/picture/RequestHistory.tsx';
import { DelayBars, TimeoutBars } from '#web/features/examples/picture/TimeBars.tsx';
import { ObjectsStrip } from '#web/features/objects/ObjectsStrip.tsx';
import { PictureObjects } from '#web/features/objects/PictureObjects.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';
import { parseMarkup } from '#web/shared/text/markup.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import '#web/features/export/export.css';

/** In CSS pixels. Files are larger, which keeps the page's type readable on a projector. */
export const SLIDE = { width: 960, height: 540 } as const;
export const SLIDE_CONTENTS = ['all', 'cluster', 'log'] as const;

export interface SlideOptions {
  readonly content: (typeof SLIDE_CONTENTS)[number];
  readonly hasCaption: boolean;
  /** Replaces the automatic caption, which follows the frames of a clip. */
  readonly caption?: string | undefined;
}

interface SlideProps extends ClipFrame, SlideOptions {
  /** The size of the largest database at the start of the clip. */
  readonly earlierBytes: number;
}

const PLAYGROUND: PictureView = {
  picture: {
    hasCluster: true,
    details: ['roles', 'terms'],
    valueKey: undefined,
    panel: 'log',
    prefix: '',
  },
  highlights: [],
  transcript: [],
};

function narrowed(picture: LessonPicture, content: SlideOptions['content']): LessonPicture {
  if (content === 'all') return picture;
  const { objects: _, ...rest } = picture;
  return {
    ...rest,
    hasCluster: content === 'cluster',
    panel: content === 'log' ? 'log' : undefined,
  };
}

function Cluster({
  frame,
  extra,
}: {
  readonly frame: Frame;
  readonly extra: Partial<ClusterData>;
}): JSX.Element {
  const messages = useMessages();
  const [area, size] = useSize<HTMLDivElement>();
  // The user's figure is there from the start, so that a request does not move the members.
  const clients = extra.clients?.length
    ? extra.clients
    : drawnClients({ ...frame, clients: [USER] }, messages);
  const hidesVerdict = frame.run.ignoresQuorum === true;
  const scene =
    size.width > 0 &&
    clusterViewScene({ ...frame, ...extra, clients }, { ...size, messages, hidesVerdict });
  return (
    <div ref={area} className="picture-area">
      {scene && (
        <ClusterDrawing scene={scene} now={frame.now}>
          <LiveFlights scene={scene} />
        </ClusterDrawing>
      )}
    </div>
  );
}

/** Returns the automatic caption as plain text. */
export function useAutomaticCaption({ frame, lesson }: PlaygroundState): string {
  const messages = useMessages();
  const localize = useLocalizeLessonText();
  if (lesson?.guided !== undefined)
    return toPlainText(parseMarkup(localize(lesson.guided.caption ?? lesson.title)[1]));
  return frame === undefined ? '' : toPlainText(messages.headline(summarizeCluster(frame)));
}

function Caption({
  text,
  children,
}: {
  readonly text: string | undefined;
  readonly children: ReactNode;
}): JSX.Element {
  if (text === undefined) return <p className="slide-caption">{children}</p>;
  return <p className="slide-caption slide-caption-typed">{text}</p>;
}

function RunSlide({
  frame,
  lesson,
  content,
  hasCaption,
  caption,
  earlierBytes,
}: SlideProps): JSX.Element {
  const messages = useMessages();
  const own = useAppState(({ stored }) => stored.illustration);
  const view = lesson?.illustration ?? own ?? PLAYGROUND;
  const { requests, extra } = useIllustration(view, frame);
  const details = [...view.picture.details, ...PLAYGROUND.picture.details];
  if (useAppState((state) => state.hasSquares)) details.push('squares');
  const picture = narrowed({ ...view.picture, hasCluster: true, details }, content);
  const isWhole = content === 'all';
  return (
    <div className="slide">
      {hasCaption && (
        <Caption text={caption}>{toPlainText(messages.headline(summarizeCluster(frame)))}</Caption>
      )}
      <div className="slide-columns">
        {picture.hasCluster && (
          <div className="slide-cluster">
            <Cluster frame={frame} extra={extra} />
          </div>
        )}
        <div className="slide-side">
          <PictureObjects picture={picture} earlierBytes={earlierBytes} />
          <PicturePanel guided={{ ...view, picture }} />
          {isWhole && details.includes('timers') && <TimeoutBars frame={frame} />}
          {isWhole && details.includes('messages') && <DelayBars frame={frame} />}
          {isWhole && view.transcript.length > 0 && (
            <div className="slide-history">
              <RequestHistory requests={requests} now={frame.now} />
            </div>
          )}
        </div>
      </div>
      {lesson === undefined && picture.hasCluster && picture.objects === undefined && (
        <div className="slide-objects">
          <ObjectsStrip />
        </div>
      )}
      {isWhole && <Failure frame={frame} />}
    </div>
  );
}

interface StepSlideProps extends SlideProps {
  readonly lesson: LessonView;
  readonly view: GuidedView;
}

function StepSlide({
  lesson,
  view,
  content,
  hasCaption,
  caption,
  earlierBytes,
}: StepSlideProps): JSX.Element {
  const picture = narrowed(view.picture, content);
  const guided = { ...view, picture };
  return (
    <div className="slide">
      {hasCaption && (
        <Caption text={caption}>
          <Sentence text={guided.caption ?? lesson.title} />
        </Caption>
      )}
      <div className="slide-columns">
        {picture.hasCluster && (
          <div className="slide-cluster">
            <ClusterPicture lesson={{ ...lesson, click: undefined }} guided={guided} />
          </div>
        )}
        <div className="slide-side">
          <PictureObjects
            picture={picture}
            highlights={guided.highlights}
            earlierBytes={earlierBytes}
          />
          <PicturePanel guided={guided} />
        </div>
      </div>
      {content === 'all' && <Transcript guided={guided} />}
    </div>
  );
}

export function Slide(props: SlideProps): JSX.Element {
  const { lesson } = props;
  if (lesson?.guided === undefined) return <RunSlide {...props} />;
  return <StepSlide {...props} lesson={lesson} view={lesson.guided} />;
}
