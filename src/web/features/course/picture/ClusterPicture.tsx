/** The read-only drawing of the cluster in a guided lesson. */

import { useMemo, type JSX, type ReactNode } from 'react';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { viewerOf, type LessonView } from '#protocol/lesson.ts';
import type { GuidedView, LessonPicture } from '#protocol/lesson-picture.ts';
import { namedRefusals } from '#protocol/step-ending.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import { useSize, type Size } from '#web/shared/hooks/use-size.ts';
import { highlightProps, isPartOf } from '#web/shared/drawing/highlight.ts';
import { clientTexts } from '#web/features/course/picture/drawing/client-text.ts';
import {
  arrivingNext,
  messageParts,
  shownMessages,
  stepTallies,
} from '#web/features/course/picture/drawing/lesson-flights.ts';
import { MemberButtons } from '#web/features/course/picture/MemberButtons.tsx';
import { LiveFlights } from '#web/features/cluster/LiveFlights.tsx';
import { usePictureWords } from '#web/features/course/picture/picture-words.ts';
import { ClusterDrawing } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import type { MemberNote } from '#web/features/cluster/drawing/cluster-data.ts';
import {
  clusterViewScene,
  type ClusterViewScene,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { sidesOf, withUnstarted } from '#web/features/cluster/drawing/membership.ts';
import { useGlide } from '#web/features/cluster/use-glide.ts';
import { LiveTimer } from '#web/features/cluster/LiveTimer.tsx';
import { fullRingMicros } from '#web/features/course/picture/drawing/full-ring.ts';
import {
  describeMember,
  memberNotes,
  quorumBanner,
  storedValues,
} from '#web/features/course/picture/drawing/member-text.ts';
import { useKeepUnchanged } from '#web/shared/hooks/use-keep-unchanged.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';

/** The smallest drawing, in pixels, whose labels can have an optional line. */
const ROOMY = { width: 620, height: 340 } as const;
const hasRoom = ({ width, height }: Size): boolean =>
  width >= ROOMY.width && height >= ROOMY.height;
/** At its usual size, a single member would leave a large drawing almost empty. */
const LONE_MEMBER_ZOOM = 1.5;

interface PictureProps {
  readonly lesson: LessonView;
  readonly guided: GuidedView;
}

interface StageProps extends PictureProps {
  readonly frame: Frame;
  readonly size: Size;
}

const MESSAGES_MAX = 8;

interface SummaryProps {
  readonly frame: Frame;
  readonly scene: ClusterViewScene;
  readonly picture: LessonPicture;
}

/** The text alternative of the drawing, for screen readers. */
function PictureSummary({ frame, scene, picture }: SummaryProps): JSX.Element {
  const words = usePictureWords();
  const sides = sidesOf(frame).filter(({ listed }) => listed.length > 0);
  // Timers and messages change too fast to be read while time runs.
  const isPaused = !frame.playing;
  const members = scene.members.map(({ text, timer }) =>
    isPaused && timer !== undefined
      ? `${describeMember(text, words)}, ${words.page.stage.timeout(timer.firesAt - frame.now)}`
      : describeMember(text, words),
  );
  const cuts =
    sides.length > 1
      ? [words.picture.partition(sides.map((side) => side.listed.join(', ')))]
      : frame.links.filter(({ cut }) => cut).map(({ from, to }) => words.picture.cut(from, to));
  const messages = shownMessages(isPaused ? frame.messages : [], picture).flatMap((message) => {
    const text = messageParts(message, picture, words).join(' · ');
    return text === '' ? [] : words.page.stage.message(text, message.from, message.to);
  });
  return (
    <ul className="visually-hidden" aria-label={words.page.stage.ring}>
      {[...new Set([...members, ...cuts, ...messages.slice(0, MESSAGES_MAX)])].map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}

/** Returns the scene of a step. Its unchanged parts keep their identity. */
function useScene(
  { lesson, guided, frame, size }: StageProps,
  seenBy: string | undefined,
): ClusterViewScene {
  const words = usePictureWords();
  const { picture, highlights } = guided;
  const { details, valueKey } = picture;
  const { members, membership, links, partition } = frame;
  const states = useAppState(({ stored }) => stored.pictured);
  const showsTime = highlights.some(({ kind }) => kind === 'timer');
  const now = useNow(showsTime);
  const keep = useKeepUnchanged<ClusterViewScene>();
  const isRoomy = hasRoom(size);
  const feed = useAppState((state) => state.feed);
  const named = lesson.phase === 'asking' ? [] : guided.ending.tallies;
  const context = { members, membership, picture, words, isRoomy, highlights };
  const refusals = namedRefusals(named, members, feed);
  const notesOf = (member: MemberView): readonly MemberNote[] => {
    const notes = memberNotes(member, { ...context, refusals });
    if (member.timer === undefined || !highlights.some(isPartOf('timer', member.name)))
      return notes;
    const millis = Math.round(Math.max(0, member.timer.firesAt - now) / 1000);
    return [{ kind: 'note', text: words.picture.timeLeft(millis) }, ...notes];
  };
  const scene = clusterViewScene(
    {
      members,
      membership,
      links,
      partition,
      seenBy,
      clients: clientTexts(frame, guided, words),
      values:
        valueKey === undefined
          ? undefined
          : storedValues(valueKey, states?.values ?? {}, words.picture),
      notes: Object.fromEntries(members.map((member) => [member.name, notesOf(member)])),
    },
    {
      ...size,
      details,
      messages: words.page,
      noteLines:
        Number(showsTime) + Number(details.includes('votes') || details.includes('quorum')),
      // The verdict could give away a later answer, be false, or suggest the wrong reason.
      hidesVerdict:
        details.includes('no-counts') ||
        frame.run.ignoresQuorum === true ||
        frame.tallies?.some(({ outcome }) => outcome === 'earlier-term') === true,
      fullRingMicros: fullRingMicros(members, frame.run.electionMicros),
    },
  );
  if (lesson.phase !== 'asking') return keep(scene);
  // A question often asks which side has a majority.
  return keep({ ...scene, regions: scene.regions.map((region) => ({ ...region, lines: [] })) });
}

/** The summary already describes the members. */
const Member = ({ children }: { readonly children: ReactNode }): JSX.Element => (
  <g aria-hidden>{children}</g>
);
const PARTS = { Member, Timer: LiveTimer };

function Stage(props: StageProps): JSX.Element {
  const { lesson, guided } = props;
  const { picture, highlights } = guided;
  const words = usePictureWords();
  const seenBy = viewerOf(lesson);
  const feed = useAppState((state) => state.feed);
  const { size } = props;
  const zoom = withUnstarted(props.frame).length === 1 && hasRoom(size) ? LONE_MEMBER_ZOOM : 1;
  const settled = useScene(
    { ...props, size: { width: size.width / zoom, height: size.height / zoom } },
    seenBy,
  );
  const scene = useGlide(settled);
  const frame = useMemo(() => {
    if (seenBy === undefined) return props.frame;
    const messages = arrivingNext(props.frame.messages, seenBy);
    return { ...props.frame, messages, links: [], partition: [] };
  }, [props.frame, seenBy]);
  const { width, height, scale } = scene;
  return (
    <div className="picture-stage" style={{ width, height, scale: String(scale * zoom) }}>
      <PictureSummary frame={frame} scene={scene} picture={picture} />
      <ClusterDrawing
        scene={scene}
        highlights={highlights}
        parts={PARTS}
        width={width}
        height={height}
      >
        <LiveFlights
          scene={scene}
          highlights={highlights}
          messages={shownMessages(frame.messages, picture)}
          crowd={undefined}
          tallies={stepTallies(lesson, guided, props.frame, feed)}
          hasTerms={picture.details.includes('terms') || picture.details.includes('squares')}
          partsOf={(message) => messageParts(message, picture, words)}
          {...((seenBy !== undefined || !picture.details.includes('messages')) && { losses: [] })}
        />
      </ClusterDrawing>
      <MemberButtons scene={scene} lesson={lesson} />
    </div>
  );
}

function QuorumCount({ guided, frame }: Pick<StageProps, 'guided' | 'frame'>): JSX.Element {
  const { picture } = usePictureWords();
  const banner = frame.membership && quorumBanner(frame, frame.membership, picture);
  return (
    <p className="picture-quorum">
      {banner !== undefined && (
        <span
          data-enough={banner.isEnough}
          {...highlightProps(guided.highlights, ({ kind }) => kind === 'quorum')}
        >
          {banner.text}
        </span>
      )}
    </p>
  );
}

export function ClusterPicture({ lesson, guided }: PictureProps): JSX.Element {
  const frame = useAppState((state) => state.frame);
  // On a phone, the log takes its height from the cluster.
  const [area, size] = useSize<HTMLDivElement>({ measuresTwice: useMedia(NARROW), isUrgent: true });
  return (
    <>
      {frame !== undefined && guided.picture.details.includes('quorum') && (
        <QuorumCount guided={guided} frame={frame} />
      )}
      <div ref={area} className="picture-area" data-members={frame && withUnstarted(frame).length}>
        {frame !== undefined && size.width > 0 && size.height > 0 && (
          <Stage lesson={lesson} guided={guided} frame={frame} size={size} />
        )}
      </div>
    </>
  );
}
