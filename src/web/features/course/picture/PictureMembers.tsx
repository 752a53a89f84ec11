/** The members of a lesson's picture: their discs in SVG, and their labels in HTML. */

import type { JSX } from 'react';
import type { MemberView } from '#protocol/frame.ts';
import type { GuidedView } from '#protocol/lesson-picture.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';
import { highlightProps } from '#web/features/course/highlight.ts';
import { boxStyle } from '#web/features/course/picture/drawing/box-style.ts';
import { fullRingMicros } from '#web/features/course/picture/drawing/full-ring.ts';
import { isPartOf } from '#web/features/course/picture/drawing/member-text.ts';
import { PictureMemberDrawing } from '#web/features/course/picture/PictureMemberDrawing.tsx';
import type { PictureScene } from '#web/features/course/picture/drawing/picture-scene.ts';
import { usePictureWords } from '#web/features/course/picture/picture-words.ts';

interface MembersProps {
  readonly scene: PictureScene;
  readonly guided: GuidedView;
}

type Timer = NonNullable<MemberView['timer']>;

const microsLeft = ({ firesAt }: Timer, now: number): number => Math.max(0, firesAt - now);

export function MemberDiscs({ scene, guided }: MembersProps): JSX.Element {
  const { page } = usePictureWords();
  const { details } = guided.picture;
  const now = useNow(details.includes('timers'));
  const longest = fullRingMicros(
    scene.members.map(({ member }) => member),
    useAppState((state) => state.frame?.run.electionMicros ?? 1),
  );
  return (
    <>
      {scene.members.map((shape) => {
        const { name, timer } = shape.member;
        const isTimed = timer !== undefined && details.includes('timers');
        return (
          <PictureMemberDrawing
            key={name}
            shape={shape}
            details={details}
            highlights={guided.highlights}
            termWord={page.stage.term}
            timerShare={isTimed ? microsLeft(timer, now) / longest : undefined}
          />
        );
      })}
    </>
  );
}

function TimeLeft({ timer }: { readonly timer: Timer }): JSX.Element {
  const { picture } = usePictureWords();
  const millis = Math.round(microsLeft(timer, useNow(true)) / 1000);
  return <span className="picture-time">{picture.timeLeft(millis)}</span>;
}

export function MemberLabels({ scene, guided: { highlights } }: MembersProps): JSX.Element {
  return (
    <>
      {scene.members.map(({ member, text, label, anchor, place }) => {
        const term = text.value === undefined ? undefined : text.term;
        return (
          <div
            key={member.name}
            className="picture-label"
            style={boxStyle(label)}
            data-anchor={anchor}
            data-removed={text.isRemoved}
            data-beside={label.top < place.y}
            aria-hidden
          >
            <span>
              <b>{text.name}</b>{' '}
              {text.status !== undefined && <em data-life={member.life}>{text.status}</em>}
            </span>
            {(text.role ?? term) !== undefined && (
              <span>
                {text.role}
                {text.role !== undefined &&
                  term !== undefined &&
                  (text.isTermBelow ? <br /> : ' · ')}
                {term !== undefined && (
                  <i {...highlightProps(highlights, isPartOf('term', member.name))}>{term}</i>
                )}
              </span>
            )}
            {member.timer !== undefined && highlights.some(isPartOf('timer', member.name)) && (
              <TimeLeft timer={member.timer} />
            )}
            {text.notes.map((note) => (
              <span key={note.text} data-note={note.kind}>
                {note.text}
              </span>
            ))}
          </div>
        );
      })}
    </>
  );
}
