/**
 * Draws a member as a disc with its term inside, a ring for its role, and an overlay for its state.
 */

import { arc } from 'd3';
import type { JSX } from 'react';
import { isDown } from '#base/process-status.ts';
import type { MemberView } from '#protocol/frame.ts';
import { round } from '#web/shared/drawing/point.ts';
import type { MemberShape } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';

/** Distance from the disc's edge to the middle of the role ring. */
const RING = 7;
/** Smallest radii that fit the word above the term, and a larger number, in pixels. */
const WORD_RADIUS = 22;
const LARGE_RADIUS = 32;

const drawArc = arc().digits(1);

/**
 * Returns the SVG path of the election timer arc, clockwise from the top. `left` is the remaining
 * fraction.
 */
export function timerArc(radius: number, left: number): string {
  const endAngle = 2 * Math.PI * Math.min(1, Math.max(0, left));
  const [innerRadius, outerRadius] = [radius + RING - 1.5, radius + RING + 1.5];
  return drawArc({ innerRadius, outerRadius, startAngle: 0, endAngle }) ?? '';
}

/**
 * Returns the remaining fraction (0 to 1) of a member's election timer, or undefined if it has
 * none.
 */
export function timerLeft(member: Pick<MemberView, 'timer'>, now: number): number | undefined {
  if (member.timer === undefined) return undefined;
  const whole = member.timer.firesAt - member.timer.startedAt;
  return whole <= 0 ? 0 : Math.min(1, Math.max(0, (member.timer.firesAt - now) / whole));
}

/** Draws a crown above the origin. It is hollow for a leader without a quorum. */
export function Crown({ hollow }: { readonly hollow: boolean }): JSX.Element {
  return (
    <path
      className={hollow ? 'crown crown-hollow' : 'crown'}
      d="M-10 0V-13L-5 -6.5L0 -15L5 -6.5L10 -13V0Z"
    />
  );
}

/** Defines the pattern that covers a frozen member. */
export function FrozenHatch(): JSX.Element {
  return (
    <defs>
      <pattern
        id="frozen-hatch"
        width={8}
        height={8}
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <path className="hatch-line" d="M0 0V8" />
      </pattern>
    </defs>
  );
}

export function RoleRing({
  member,
  radius,
}: {
  readonly member: MemberView;
  readonly radius: number;
}): JSX.Element | undefined {
  if (isDown(member)) return undefined;
  if (member.role === 'leader') {
    const length = 2 * Math.PI * (radius + RING);
    return (
      <circle
        className="ring ring-leader"
        r={radius + RING}
        {...(member.leadsWithoutQuorum ? { strokeDasharray: `${round(length / 10 - 6)} 6` } : {})}
      />
    );
  }
  if (member.role === 'follower') return <circle className="ring ring-track" r={radius + RING} />;
  return <circle className="ring ring-candidate" r={radius + RING} strokeDasharray="4 5" />;
}

function Votes({
  member,
  radius,
}: {
  readonly member: MemberView;
  readonly radius: number;
}): JSX.Element {
  const step = Math.min(12, (radius * 1.3) / Math.max(1, member.votes.length));
  return (
    <g
      className="votes"
      transform={`translate(${round((-step * (member.votes.length - 1)) / 2)} ${round(radius * 0.6)})`}
    >
      {member.votes.map((vote, at) => (
        <g
          key={vote.name}
          transform={`translate(${round(at * step)} 0)`}
          className={`vote-${vote.vote}`}
        >
          {vote.vote === 'refused' ? (
            <path d="M-3 -3L3 3M3 -3L-3 3" />
          ) : (
            <circle r={round(Math.min(3.6, step / 2))} />
          )}
        </g>
      ))}
    </g>
  );
}

/** Draws the disc and term without the name. `termWord` appears above the number if it fits. */
export function MemberDrawing({
  shape,
  termWord,
  now,
}: {
  readonly shape: Pick<MemberShape, 'member' | 'radius' | 'crown'>;
  readonly termWord: string | undefined;
  readonly now: number | undefined;
}): JSX.Element {
  const { member, radius } = shape;
  const down = isDown(member);
  const electing = member.role === 'candidate' || member.role === 'pre-candidate';
  const large = radius >= LARGE_RADIUS;
  // A member that never started has no term.
  const hasTerm = member.term > 0 || !down;
  const hasVotes = electing && !down;
  const hasWord = termWord !== undefined && radius >= (hasVotes ? LARGE_RADIUS : WORD_RADIUS);
  const baseline = (large ? 8 : 6) + (hasWord ? 7 : 0) - (hasVotes ? 5 : 0);
  const left = now === undefined ? undefined : timerLeft(member, now);
  return (
    <g
      className={`member ${termClass(down ? 0 : member.term)} life-${member.life} role-${member.role}`}
    >
      <RoleRing member={member} radius={radius} />
      {left !== undefined && !down && <path className="timer" d={timerArc(radius, left)} />}
      <circle className="disc" r={radius} />
      {member.life === 'frozen' && <circle className="hatch" r={radius} />}
      {hasWord && hasTerm && (
        <text className="term-word" y={baseline - (large ? 23 : 16)}>
          {termWord}
        </text>
      )}
      {hasTerm && (
        <text className={large ? 'term-number' : 'term-number term-number-small'} y={baseline}>
          {member.term}
        </text>
      )}
      {hasVotes && <Votes member={member} radius={radius} />}
      {member.saving && !down && (
        <g
          className="member-saving"
          transform={`translate(${round(radius * 0.74)} ${round(radius * 0.74)})`}
        >
          <rect x={-6} y={-6} width={12} height={12} rx={2} />
          <path d="M0 -3.5V1M-2.5 -1L0 1.5L2.5 -1M-3.5 3.8H3.5" />
        </g>
      )}
      {member.life === 'crashed' && (
        <path
          className="crashed-mark"
          transform={`translate(${round(radius * 0.8)} ${round(-radius * 0.7)})`}
          d="M2 -9L-4 1H4L-2 9"
        />
      )}
      {member.role === 'leader' && !down && (
        <g transform={`translate(${shape.crown.x} ${shape.crown.y})`}>
          <Crown hollow={member.leadsWithoutQuorum} />
        </g>
      )}
    </g>
  );
}
