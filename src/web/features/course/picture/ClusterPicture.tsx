/** The read-only drawing of the cluster in a guided lesson. */

import { useMemo, type JSX } from 'react';
import type { MemberStates } from '#protocol/data/member-states.ts';
import type { Frame } from '#protocol/frame.ts';
import type { LessonView } from '#protocol/lesson.ts';
import type { GuidedView, LessonPicture } from '#protocol/lesson-picture.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { useSize, type Size } from '#web/shared/hooks/use-size.ts';
import { FrozenHatch } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { highlightProps } from '#web/features/course/highlight.ts';
import { boxStyle } from '#web/features/course/picture/drawing/box-style.ts';
import { clientTexts, shownClients } from '#web/features/course/picture/drawing/client-text.ts';
import {
  labelLines,
  memberText,
  describeMember,
} from '#web/features/course/picture/drawing/member-text.ts';
import {
  isDisputed,
  quorumBanner,
  withUnstarted,
  sidesOf,
} from '#web/features/course/picture/drawing/membership.ts';
import { isShown, messageTexts } from '#web/features/course/picture/drawing/message-text.ts';
import { NetworkDrawing } from '#web/features/course/picture/NetworkDrawing.tsx';
import { layOutPicture } from '#web/features/course/picture/drawing/picture-layout.ts';
import {
  pictureScene,
  type PictureScene,
} from '#web/features/course/picture/drawing/picture-scene.ts';
import { MemberButtons } from '#web/features/course/picture/MemberButtons.tsx';
import { ClientCards, ClientLinks } from '#web/features/course/picture/PictureClients.tsx';
import { MemberDiscs, MemberLabels } from '#web/features/course/picture/PictureMembers.tsx';
import { PictureMessages } from '#web/features/course/picture/PictureMessages.tsx';
import { usePictureWords } from '#web/features/course/picture/picture-words.ts';
import { useMemberStates } from '#web/features/course/picture/use-member-states.ts';

/** The smallest drawing, in pixels, whose labels can have an optional line. */
const ROOMY = { width: 620, height: 340 } as const;

interface PictureProps {
  readonly lesson: LessonView;
  readonly guided: GuidedView;
}

interface StageProps extends PictureProps {
  readonly frame: Frame;
  readonly states: MemberStates | undefined;
  readonly size: Size;
}

const MESSAGES_MAX = 8;

interface SummaryProps {
  readonly frame: Frame;
  readonly scene: PictureScene;
  readonly picture: LessonPicture;
}

/** The text alternative of the drawing, for screen readers. */
function PictureSummary({ frame, scene, picture }: SummaryProps): JSX.Element {
  const words = usePictureWords();
  const sides = sidesOf(frame);
  // Timers and messages change too fast to be read while time runs.
  const isPaused = !frame.playing;
  const members = scene.members.map(({ text, member: { timer } }) =>
    isPaused && timer !== undefined && picture.details.includes('timers')
      ? `${describeMember(text)}, ${words.page.stage.timeout(timer.firesAt - frame.now)}`
      : describeMember(text),
  );
  const cuts =
    sides.length > 1
      ? [words.picture.partition(sides.map((side) => side.join(', ')))]
      : frame.links.filter(({ cut }) => cut).map(({ from, to }) => words.picture.cut(from, to));
  const messages = (isPaused ? frame.messages : [])
    .filter((message) => isShown(message, picture))
    .flatMap((message) =>
      messageTexts(message, picture, words)
        .slice(0, 1)
        .map((text) => words.page.stage.message(text, message.from, message.to)),
    );
  return (
    <ul className="visually-hidden" aria-label={words.page.stage.ring}>
      {[...new Set([...members, ...cuts, ...messages.slice(0, MESSAGES_MAX)])].map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}

function Stage({ lesson, guided, frame, states, size }: StageProps): JSX.Element {
  const words = usePictureWords();
  const { picture, highlights } = guided;
  const { links, partition } = frame;
  const members = useMemo(() => withUnstarted(frame.members, states), [frame.members, states]);
  const isRoomy = size.width >= ROOMY.width && size.height >= ROOMY.height;
  const texts = useMemo(
    () =>
      members.map((member) =>
        memberText(member, { members, picture, states, words, isRoomy, highlights }),
      ),
    [members, picture, states, words, isRoomy, highlights],
  );
  const clientCount = shownClients(frame, guided).length;
  const lines = labelLines(
    texts,
    { picture, isRoomy },
    highlights.some(({ kind }) => kind === 'timer'),
  );
  const hasValues = picture.valueKey !== undefined;
  const layout = useMemo(
    () =>
      layOutPicture(
        { members: members.length, clients: clientCount, lines, hasValues },
        size.width,
        size.height,
      ),
    [members.length, clientCount, lines, hasValues, size],
  );
  const isRow = new Set(layout.clients.map(({ box }) => box.top)).size === 1;
  const clients = clientTexts(frame, guided, words, isRow);
  // A side's share of the voters means nothing while the members count them differently.
  const hasShares =
    picture.details.includes('quorum') && states !== undefined && !isDisputed(members, states);
  const voters = hasShares ? states.voters : undefined;
  const { playing, messages, now } = frame;
  const paused = useMemo(
    () =>
      playing ? undefined : { now, messages: messages.filter((each) => isShown(each, picture)) },
    [playing, now, messages, picture],
  );
  const scene = useMemo(
    () => pictureScene(layout, { members, links, partition, paused }, texts, voters, words),
    [layout, members, links, partition, paused, texts, voters, words],
  );
  const { width, height, scale, isCompact } = layout;
  return (
    <div
      className={isCompact ? 'picture-stage picture-compact' : 'picture-stage'}
      style={{ width, height, scale: String(scale) }}
    >
      <PictureSummary frame={frame} scene={scene} picture={picture} />
      <svg aria-hidden>
        <FrozenHatch />
        <NetworkDrawing scene={scene} highlights={highlights} />
        <ClientLinks scene={scene} clients={clients} />
        <MemberDiscs scene={scene} guided={guided} />
      </svg>
      <MemberLabels scene={scene} guided={guided} />
      {scene.notes.map(({ kind, text, box }) => (
        <span
          key={`${box.left} ${box.top}`}
          className="picture-note"
          style={boxStyle(box)}
          data-note={kind}
          {...highlightProps(highlights, (each) => kind === 'side' && each.kind === 'quorum')}
        >
          {text}
        </span>
      ))}
      <ClientCards scene={scene} clients={clients} highlights={highlights} />
      <svg aria-hidden>
        <PictureMessages frame={frame} scene={scene} clients={clients} guided={guided} />
      </svg>
      <MemberButtons scene={scene} lesson={lesson} />
    </div>
  );
}

function QuorumCount({
  guided,
  frame,
  states,
}: Pick<StageProps, 'guided' | 'frame' | 'states'>): JSX.Element {
  const { picture } = usePictureWords();
  const banner = states && quorumBanner(frame, states, picture);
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
  const states = useMemberStates(guided.picture.valueKey);
  const [area, size] = useSize<HTMLDivElement>();
  return (
    <>
      {frame !== undefined && guided.picture.details.includes('quorum') && (
        <QuorumCount guided={guided} frame={frame} states={states} />
      )}
      <div
        ref={area}
        className="picture-area"
        data-members={frame && withUnstarted(frame.members, states).length}
      >
        {frame !== undefined && size.width > 0 && size.height > 0 && (
          <Stage lesson={lesson} guided={guided} frame={frame} states={states} size={size} />
        )}
      </div>
    </>
  );
}
