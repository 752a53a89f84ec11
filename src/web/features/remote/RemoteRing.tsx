/** Draws a remote cluster's members on a ring, with their roles and terms. */

import type { JSX } from 'react';
import type { RemoteClusterView } from '#protocol/remote.ts';
import { MemberDrawing } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { ringAngle, ringPoint } from '#web/features/cluster/drawing/ring-layout.ts';
import { crownAbove } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import type { RemoteMessages } from '#i18n/en/remote.ts';
import { memberDisplayName, remoteMemberView, stateOf } from '#web/features/remote/remote-frame.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

const HEIGHT = 410;
/** Space beside the ring for member names. */
const MARGIN = 76;
/** Largest cluster that is drawn with large circles. */
const FEW = 5;

export function RemoteRing({
  cluster,
  messages,
}: {
  readonly cluster: RemoteClusterView;
  readonly messages: RemoteMessages;
}): JSX.Element {
  const { stage } = useMessages();
  const { members } = cluster;
  const radius = members.length > FEW ? 26 : 36;
  // Keep the SVG narrow, because phones scale it down along with its text.
  const width = members.length > FEW ? 600 : 400;
  const ring = { centre: { x: width / 2, y: 196 }, rx: width / 2 - MARGIN, ry: 126 };
  return (
    <svg
      className="real-ring"
      viewBox={`0 0 ${width} ${HEIGHT}`}
      role="img"
      aria-label={messages.ring}
    >
      {members.length > 1 && (
        <ellipse
          className="ring ring-track"
          cx={ring.centre.x}
          cy={ring.centre.y}
          rx={ring.rx}
          ry={ring.ry}
        />
      )}
      {members.map((member, at) => {
        const place =
          members.length === 1 ? ring.centre : ringPoint(ring, ringAngle(at, members.length), 1);
        const label = { x: 0, y: radius + 26, anchor: 'middle' as const };
        const shape = {
          member: remoteMemberView(cluster, member),
          place,
          radius,
          label,
          crown: crownAbove(radius),
        };
        return (
          <g key={member.id} transform={`translate(${place.x} ${place.y})`}>
            <MemberDrawing shape={shape} termWord={stage.term} now={undefined} />
            <text className="member-name" y={label.y} textAnchor="middle">
              {memberDisplayName(cluster, member)}
            </text>
            <text className="member-role" y={label.y + 18} textAnchor="middle">
              {messages.states[stateOf(member)]}
            </text>
          </g>
        );
      })}
    </svg>
  );
}
