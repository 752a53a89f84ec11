/** A small picture of a cluster: its members and links on the left, and their logs on the right. */

import type { JSX } from 'react';
import type { ExamplePicture, PictureMember } from '#protocol/examples.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';

const WIDTH = 266;
const HEIGHT = 128;
const RING = { x: 66, y: 73, radius: 41 };
const DISC_RADIUS = 12;
const CROWN = 'M-8 -15v-9l4.5 4 3.5-6 3.5 6 4.5-4v9z';
const LOG_X = 146;
const CELL = { width: 22, height: 19, gap: 2 };

function placeOf(position: number, count: number): { readonly x: number; readonly y: number } {
  if (count === 1) return { x: RING.x, y: HEIGHT / 2 };
  const angle = (2 * Math.PI * position) / count;
  return { x: RING.x + RING.radius * Math.sin(angle), y: RING.y - RING.radius * Math.cos(angle) };
}

function Links({ members, cuts }: ExamplePicture): JSX.Element {
  const places = members.map((_, i) => placeOf(i, members.length));
  return (
    <g>
      {places.flatMap((from, i) =>
        places
          .slice(0, i)
          .map((to, j) => (
            <path
              key={`${j}-${i}`}
              className="thumbnail-link"
              data-cut={cuts.some(([a, b]) => a === j && b === i)}
              d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
            />
          )),
      )}
    </g>
  );
}

interface LogProps {
  readonly member: PictureMember;
  readonly firstIndex: number;
}

function Log({ member, firstIndex }: LogProps): JSX.Element {
  return (
    <g>
      {member.log.map((term, i) => (
        <g
          key={i}
          className={`thumbnail-entry ${termClass(term)}`}
          data-state={
            term === 0 ? 'missing' : firstIndex + i > member.commit ? 'uncommitted' : 'committed'
          }
          transform={`translate(${i * (CELL.width + CELL.gap)} 0)`}
        >
          <rect y={-CELL.height / 2} width={CELL.width} height={CELL.height} rx={3} />
          {term > 0 && <text x={CELL.width / 2}>{term}</text>}
        </g>
      ))}
    </g>
  );
}

/** Hidden from screen readers, because the card's sentence describes the same event. */
export function ClusterThumbnail({ picture }: { readonly picture: ExamplePicture }): JSX.Element {
  const { members, firstIndex } = picture;
  const rowY = (row: number): number =>
    HEIGHT / 2 + (row - (members.length - 1) / 2) * (CELL.height + 2 * CELL.gap);
  return (
    <svg
      className="thumbnail"
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      width={WIDTH}
      height={HEIGHT}
      aria-hidden
    >
      <Links {...picture} />
      {members.map((member, i) => {
        const { x, y } = placeOf(i, members.length);
        return (
          <g key={i} data-down={member.isDown}>
            <g
              className={`thumbnail-member ${termClass(member.term)}`}
              data-leader={member.isLeader}
              transform={`translate(${x} ${y})`}
            >
              <circle r={DISC_RADIUS} />
              {member.isLeader && <path d={CROWN} />}
              <text>{member.isDown ? '×' : i + 1}</text>
            </g>
            <g transform={`translate(${LOG_X} ${rowY(i)})`}>
              <text x={-9}>{i + 1}</text>
              <Log member={member} firstIndex={firstIndex} />
            </g>
          </g>
        );
      })}
    </svg>
  );
}
