/** Draws a member of a lesson's picture with only the details that the step asks for. */

import type { JSX } from 'react';
import { isDown } from '#base/process-status.ts';
import type { LessonHighlight, PictureDetail } from '#protocol/lesson-picture.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';
import { crownAbove } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { Crown, RoleRing, timerArc } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { highlightProps } from '#web/features/course/highlight.ts';
import { isPartOf, type MemberText } from '#web/features/course/picture/drawing/member-text.ts';
import { HALO } from '#web/features/course/picture/drawing/picture-layout.ts';
import type { PictureMember } from '#web/features/course/picture/drawing/picture-scene.ts';
import { valueChip } from '#web/features/course/picture/drawing/value-chip.ts';

/** Without the terms, a change of color would be unexplained. This is the first leader's term. */
const PLAIN_TERM = 2;

interface ValueProps {
  readonly stored: NonNullable<MemberText['value']>;
  readonly radius: number;
}

function Value({ stored, radius }: ValueProps): JSX.Element {
  const { width, height, key, value } = valueChip(stored, radius);
  return (
    <>
      <rect
        className="picture-chip"
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={5}
      />
      <text className="picture-key" y={key.y} fontSize={key.size}>
        {key.text}
      </text>
      <text
        className={stored.isSet ? 'picture-value' : 'picture-no-value'}
        y={value.y}
        fontSize={value.size}
      >
        {value.text}
      </text>
    </>
  );
}

interface PictureMemberProps {
  readonly shape: PictureMember;
  readonly details: readonly PictureDetail[];
  readonly highlights: readonly LessonHighlight[];
  readonly termWord: string;
  /** The share of the ring that the election timer fills, if it is shown and running. */
  readonly timerShare: number | undefined;
}

export function PictureMemberDrawing(props: PictureMemberProps): JSX.Element {
  const { shape, details, highlights, termWord, timerShare } = props;
  const { member, place, radius, text } = shape;
  const marks = (kind: LessonHighlight['kind']) =>
    highlightProps(highlights, isPartOf(kind, member.name));
  const hasRole = details.includes('roles') && text.role !== undefined && !isDown(member);
  const isLeader = hasRole && member.role === 'leader';
  const lacksQuorum = member.leadsWithoutQuorum && details.includes('quorum');
  const term = isDown(member) ? 0 : details.includes('terms') ? member.term : PLAIN_TERM;
  const inner = marks(text.value === undefined ? 'term' : 'value');
  const isLarge = radius >= 32;
  return (
    <g
      className={`picture-member ${termClass(term)} life-${member.life}`}
      transform={`translate(${place.x} ${place.y})`}
      data-member={member.name}
      data-removed={text.isRemoved}
    >
      <circle className="picture-halo" r={radius + HALO - 1.5} {...marks('member')} />
      {details.includes('timers') && (
        <g className="picture-timer" {...marks('timer')}>
          <circle
            className={timerShare === undefined ? 'ring picture-no-timer' : 'ring ring-track'}
            r={radius + 7}
          />
          {timerShare !== undefined && <path className="timer" d={timerArc(radius, timerShare)} />}
        </g>
      )}
      {hasRole && member.role !== 'follower' && (isLeader || timerShare === undefined) && (
        <RoleRing member={{ ...member, leadsWithoutQuorum: lacksQuorum }} radius={radius} />
      )}
      <circle className="disc" r={radius} />
      {member.life === 'frozen' && <circle className="hatch" r={radius} />}
      <circle className="picture-core" r={radius - 1} {...inner} />
      <g className="picture-content">
        {text.value !== undefined && <Value stored={text.value} radius={radius} />}
        {text.value === undefined && text.term !== undefined && (
          <>
            <text className="picture-term-word" y={isLarge ? -8 : -4}>
              {termWord}
            </text>
            <text className="picture-term" y={isLarge ? 16 : 13} fontSize={isLarge ? 24 : 17}>
              {member.term}
            </text>
          </>
        )}
      </g>
      {isLeader && (
        <g transform={`translate(0 ${crownAbove(radius).y})`}>
          <Crown hollow={lacksQuorum} />
        </g>
      )}
    </g>
  );
}
