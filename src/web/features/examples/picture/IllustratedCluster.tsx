/** The interactive cluster view, with the parts that an example's or a run's picture adds to it. */

import { useMemo, type JSX } from 'react';
import type { RequestRow } from '#protocol/examples.ts';
import type { Frame } from '#protocol/frame.ts';
import type { PictureView } from '#protocol/lesson-picture.ts';
import { ClusterViewArea } from '#web/features/cluster-area/ClusterViewArea.tsx';
import { drawnClients, type ClusterExtra } from '#web/features/cluster/drawing/cluster-data.ts';
import { storedValues } from '#web/features/course/picture/drawing/member-text.ts';
import { PicturePanel } from '#web/features/course/picture/LessonPicture.tsx';
import { usePictureWords } from '#web/features/course/picture/picture-words.ts';
import {
  clientsWithOutcomes,
  requestRows,
  faultRows,
} from '#web/features/examples/picture/request-history.ts';
import { Failure, RequestHistory } from '#web/features/examples/picture/RequestHistory.tsx';
import { DelayBars, TimeoutBars } from '#web/features/examples/picture/TimeBars.tsx';
import { PictureObjects } from '#web/features/objects/PictureObjects.tsx';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { useKeepUnchanged } from '#web/shared/hooks/use-keep-unchanged.ts';
import { useMemberNotes } from '#web/features/examples/picture/use-member-notes.ts';
import { isUser } from '#i18n/user.ts';
import { runIllustrationOf } from '#web/store/navigation/illustration.ts';
import '#web/features/examples/picture/illustration.css';

interface IllustrationProps {
  readonly view: PictureView;
  readonly frame: Frame;
}

/** Returns an example's requests, and its additions to the cluster drawing. */
export function useIllustration(
  { picture, transcript }: PictureView,
  frame: Frame,
): { readonly requests: readonly RequestRow[]; readonly extra: ClusterExtra } {
  const words = usePictureWords();
  const states = useAppState(({ stored }) => stored.pictured);
  const requests = requestRows(transcript, frame, {
    ...words.picture.client,
    waiting: words.page.stage.waiting,
  });
  const notes = useMemberNotes(picture, frame);
  const cutAt = useAppState(
    ({ timeline }) => faultRows(timeline, frame.now).findLast(({ kind }) => kind === 'cut')?.at,
  );
  // The playground's own figure says more about the user's requests.
  const isUserAlone = useAppState(
    ({ lesson }) =>
      lesson?.illustration === undefined && frame.clients.every(({ name }) => isUser(name)),
  );
  const current = {
    ...notes,
    ...(!isUserAlone && {
      clients: clientsWithOutcomes(
        drawnClients(frame, words.page),
        requests,
        frame.partition.length > 1 ? cutAt : 0,
      ),
    }),
    values:
      picture.valueKey === undefined
        ? undefined
        : storedValues(picture.valueKey, states?.values ?? {}, words.picture),
  };
  return { requests, extra: useKeepUnchanged<typeof current>()(current) };
}

function Illustration({ view, frame }: IllustrationProps): JSX.Element {
  const { picture, transcript } = view;
  const { requests, extra } = useIllustration(view, frame);
  const hasEvents = useAppState(({ lesson }) =>
    lesson?.illustration?.labels.some(({ place }) => place.type === 'history'),
  );
  const hasRequests =
    useAppState((state) => runIllustrationOf(state)?.hasRequests) ?? transcript.length > 0;
  // Restarts explain the disks, even without requests.
  const hasHistory = hasRequests || picture.panel === 'disks' || hasEvents === true;
  // Only the list follows every frame.
  const cluster = useMemo(() => <ClusterViewArea extra={extra} />, [extra]);
  return (
    <>
      <div className="illustration" data-figure={picture.details.includes('squares')}>
        {cluster}
        {hasHistory && (
          <div className="illustration-side">
            <RequestHistory requests={requests} now={frame.now} />
          </div>
        )}
      </div>
      {picture.details.includes('timers') && <TimeoutBars frame={frame} />}
      {picture.details.includes('messages') && <DelayBars frame={frame} />}
      <PictureObjects picture={picture} />
      {picture.panel !== 'log' && <PicturePanel guided={view} />}
      <Failure frame={frame} />
    </>
  );
}

export function IllustratedCluster({
  view,
}: {
  readonly view: PictureView;
}): JSX.Element | undefined {
  const frame = useAppState((state) => state.frame);
  return frame && <Illustration view={view} frame={frame} />;
}
