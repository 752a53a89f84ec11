/** Draws a member of a lesson's picture with only the details that the step asks for. */

import type { JSX } from 'react';
import type { LessonHighlight, PictureDetail } from '#protocol/lesson-picture.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';
import { truncate } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { crownAbove } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { Crown, RoleRing, timerArc } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { isDown } from '#web/i18n/member-status.ts';
import { highlightProps } from '#web/features/course/highlight.ts';
import { isPartOf, type MemberText } from '#web/features/course/picture/drawing/member-text.ts';
import { HALO } from '#web/features/course/picture/drawing/picture-layout.ts';
import type { PictureMember } from '#web/features/course/picture/drawing/picture-scene.ts';

/** The width of a monospace character, relative to the font size. */
const MONO_WIDTH = 0.6;
/** Without the terms, a change of color would be unexplained. This is the first leader's term. */
const PLAIN_TERM = 2;

/** Shortens monospace text to fit `width` pixels. */
function clip(text: string, size: number, width: number): string {
  const room = Math.floor(width / (MONO_WIDTH * size));
  return [...text].length <= room ? text : `${[...text].slice(0, room - 1).join('')}…`;
}

function Value({
  value: { key, text, isSet },
  radius,
}: {
  readonly value: NonNullable<MemberText['value']>;
  readonly radius: number;
}): JSX.Element {
  const width = 1.8 * radius;
  const keySize = radius < 34 ? 11 : 13;
  const fitting = width / (MONO_WIDTH * Math.max(1, text.length));
  const size = Math.floor(Math.max(11, Math.min(fitting, 6 + radius / 4)));
  return (
    <>
      <text className="picture-key" y={-4} fontSize={keySize}>
        {clip(key.split('/').findLast((part) => part !== '') ?? key, keySize, width - 4)}
      </text>
      {isSet ? (
        <text className="picture-value" y={size - 1} fontSize={size}>
          {clip(text, size, width)}
        </text>
      ) : (
        <text className="picture-no-value" y={12}>
          {truncate(text, 12, width)}
        </text>
      )}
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
        {text.value !== undefined && <Value value={text.value} radius={radius} />}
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
