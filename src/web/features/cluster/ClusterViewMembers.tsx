/**
 * Members on the ring. Each can be selected by click, Enter or number key, and has an actions menu.
 */

import { memo, type JSX, type KeyboardEvent } from 'react';
import { isDown } from '#base/process-status.ts';
import { selectedMember } from '#protocol/selection.ts';
import { MemberDrawing } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { MemberLabel } from '#web/features/cluster/drawing/MemberLabel.tsx';
import type { RingLayout } from '#web/features/cluster/drawing/ring-layout.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { MemberShape } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { useNow } from '#web/shared/hooks/use-now.ts';
import { useMenu } from '#web/shared/menu/use-menu.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useHoverHighlight } from '#web/shared/hooks/use-hover-highlight.ts';
import { memberLabel, memberRole, memberWarnings } from '#i18n/member-status.ts';

/** The only part of a member that renders on every animation frame, because its timer moves. */
function LiveDisc({
  shape,
  termWord,
}: {
  readonly shape: MemberShape;
  readonly termWord: string | undefined;
}): JSX.Element {
  const now = useNow(shape.member.timer !== undefined);
  return <MemberDrawing shape={shape} termWord={termWord} now={now} />;
}

interface MemberButtonProps {
  readonly shape: MemberShape;
  readonly ring: RingLayout;
  readonly pressed: boolean;
  readonly onOtherSide: boolean;
}

const MemberButton = memo(function MemberButton({
  shape,
  ring,
  pressed,
  onOtherSide,
}: MemberButtonProps): JSX.Element {
  const messages = useMessages();
  const { member, place, label, radius } = shape;
  const { pick, cut } = useActions();
  const pointing = useHoverHighlight({ type: 'member', name: member.name });
  const canCut = useAppState((state) => (state.choosing?.length ?? 0) > 0);
  const menu = useMenu({ type: 'member', name: member.name });
  const warnings = memberWarnings(member, messages);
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
        <circle className="halo" r={radius + 9} />
        <LiveDisc shape={shape} termWord={ring.largeText ? undefined : messages.stage.term} />
        {/* The label has room only for the name. The member's card lists the faults. */}
        {warnings !== '' && label.role === undefined && (
          <g className="member-alert" transform={`translate(${-radius} ${radius * 0.7})`}>
            <circle r={7} />
            <path d="M0 -4.5V1M0 2.5V4.5" />
          </g>
        )}
      </g>
      <MemberLabel
        ring={ring}
        label={label}
        name={member.name}
        role={onOtherSide ? messages.stage.sideB : memberRole(member, messages)}
        isDown={isDown(member)}
        indexes={member.term === 0 ? '' : messages.stage.indexes(member.lastIndex, member.commit)}
        warnings={warnings}
      />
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
            ring={ring}
            pressed={selected === name || chosen}
            onOtherSide={chosen}
          />
        );
      })}
    </>
  );
}
