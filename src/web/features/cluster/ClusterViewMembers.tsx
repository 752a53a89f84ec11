/**
 * Members on the ring. Each can be selected by click, Enter or number key, and has an actions menu.
 */

import { memo, type JSX, type KeyboardEvent } from 'react';
import { selectedMember } from '#protocol/selection.ts';
import { MemberDrawing } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import {
  truncateToView,
  LABEL_LINE,
  CLUSTER_VIEW_TYPE,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { MemberShape } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';
import { useMenu } from '#web/shared/menu/use-menu.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useHoverHighlight } from '#web/shared/hooks/use-hover-highlight.ts';
import {
  formatMemberFaults,
  memberLabel,
  memberLines,
} from '#web/features/member/member-status.ts';

interface MemberButtonProps {
  readonly shape: MemberShape;
  /** Whether only the name fits. */
  readonly crowded: boolean;
  /** Width of the cluster view in pixels. */
  readonly width: number;
  /** Font size of the fault label in pixels. */
  readonly faultType: number;
  readonly pressed: boolean;
  readonly onOtherSide: boolean;
}

const MemberButton = memo(function MemberButton({
  shape,
  crowded,
  width,
  faultType,
  pressed,
  onOtherSide,
}: MemberButtonProps): JSX.Element {
  const messages = useMessages();
  const { member, place, label, radius } = shape;
  const { pick, cut } = useActions();
  const pointing = useHoverHighlight({ type: 'member', name: member.name });
  const canCut = useAppState((state) => (state.choosing?.length ?? 0) > 0);
  const menu = useMenu({ type: 'member', name: member.name });
  const now = useNow(member.timer !== undefined);
  const status = onOtherSide
    ? [messages.stage.sideB]
    : crowded
      ? []
      : memberLines(member, messages);
  const faults = crowded ? '' : formatMemberFaults(member, messages);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (menu.openByKey(event) || (event.key !== 'Enter' && event.key !== ' ')) return;
    event.preventDefault();
    event.stopPropagation();
    // A clicked member has focus, so Enter applies the partition and Space toggles the selection.
    if (event.key === 'Enter' && canCut) cut();
    else pick(member.name);
  };
  return (
    <g
      role="button"
      tabIndex={0}
      data-hit="member"
      aria-label={memberLabel(member, messages)}
      aria-pressed={pressed}
      className={`member-button${pressed ? ' pressed' : ''}${onOtherSide ? ' other-side' : ''}`}
      onClick={() => {
        pick(member.name);
      }}
      onKeyDown={onKeyDown}
      onContextMenu={menu.onContextMenu}
      onPointerDown={menu.onPointerDown}
      onPointerMove={menu.onPointerMove}
      onPointerUp={menu.onPointerUp}
      onPointerCancel={menu.onPointerCancel}
      {...pointing}
    >
      <g transform={`translate(${place.x} ${place.y})`}>
        <circle className="halo" r={radius + 15} />
        <MemberDrawing shape={shape} termWord={messages.stage.term} now={now} />
      </g>
      <text className="member-name" x={label.x} y={label.y} textAnchor={label.anchor}>
        {member.name}
      </text>
      {status.map((line, at) => (
        <text
          key={line}
          className="member-role"
          x={label.x}
          y={label.y + (at + 1) * LABEL_LINE}
          textAnchor={label.anchor}
        >
          {line}
        </text>
      ))}
      {faults !== '' && (
        <text
          className="member-faults"
          x={label.x}
          y={label.y + (status.length + 1) * LABEL_LINE - 1}
          textAnchor={label.anchor}
        >
          {truncateToView(faults, label, faultType, width)}
        </text>
      )}
    </g>
  );
});

export function ClusterViewMembers({ scene }: { readonly scene: ClusterViewScene }): JSX.Element {
  const selected = useAppState((state) => selectedMember(state.selected));
  const choosing = useAppState((state) => state.choosing);
  const { ring } = scene;
  return (
    <>
      {scene.members.map((shape) => {
        const { name } = shape.member;
        const chosen = choosing?.includes(name) ?? false;
        return (
          <MemberButton
            key={name}
            shape={shape}
            crowded={ring.crowded}
            width={ring.width}
            faultType={CLUSTER_VIEW_TYPE[ring.bare ? 'bare' : 'page'].fault}
            pressed={selected === name || chosen}
            onOtherSide={chosen}
          />
        );
      })}
    </>
  );
}
