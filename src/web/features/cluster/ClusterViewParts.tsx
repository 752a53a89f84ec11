/** Makes the members and clients of the drawing selectable, and gives each an actions menu. */

import type { ComponentProps, JSX } from 'react';
import { memberLabel } from '#i18n/member-status.ts';
import type { Frame, MemberView } from '#protocol/frame.ts';
import { selectedMember } from '#protocol/selection.ts';
import type { ClientShape } from '#web/features/cluster/drawing/client-layout.ts';
import { timerShape, type MemberShape } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { ClusterParts, PartProps } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import { RingMarks, type MemberProps } from '#web/features/cluster/drawing/MemberDrawing.tsx';
import { LinkHit } from '#web/features/cluster/LinkHit.tsx';
import { LiveTimer } from '#web/features/cluster/LiveTimer.tsx';
import { classNames } from '#web/shared/components/class-names.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useClientDock } from '#web/shared/hooks/use-client-dock.ts';
import { useHoverHighlight } from '#web/shared/hooks/use-hover-highlight.ts';
import { useMenu } from '#web/shared/menu/use-menu.ts';

interface DrawnButtonProps extends ComponentProps<'g'> {
  readonly type: 'member' | 'client';
  readonly name: string;
  readonly isPressed: boolean;
  /** Receives the key, unless the button was clicked. */
  readonly onPress: (key?: string) => void;
}

function DrawnButton({
  type,
  name,
  isPressed,
  onPress,
  className,
  ...rest
}: DrawnButtonProps): JSX.Element {
  const pointing = useHoverHighlight({ type, name });
  const menu = useMenu({ type, name });
  return (
    <g
      role="button"
      tabIndex={0}
      data-hit={type}
      aria-pressed={isPressed}
      className={classNames(`${type}-button`, isPressed && 'pressed', className)}
      onClick={() => onPress()}
      onKeyDown={(event) => {
        if (menu.openByKey(event) || (event.key !== 'Enter' && event.key !== ' ')) return;
        event.preventDefault();
        event.stopPropagation();
        onPress(event.key);
      }}
      onContextMenu={menu.onContextMenu}
      onPointerDown={menu.onPointerDown}
      onPointerMove={menu.onPointerMove}
      onPointerUp={menu.onPointerUp}
      onPointerCancel={menu.onPointerCancel}
      {...pointing}
      {...rest}
    />
  );
}

function Member({
  shape: {
    member,
    text,
    place,
    label: { box },
  },
  children,
}: PartProps<MemberShape>): JSX.Element {
  const messages = useMessages();
  const { name } = member;
  const { pick, cut } = useActions();
  const isSelected = useAppState((state) => selectedMember(state.selected) === name);
  const hasProcess = useAppState(
    ({ frame }) => frame?.membership?.unstarted.includes(name) !== true,
  );
  const choosing = useAppState((state) => state.choosing) ?? [];
  const isChosen = choosing.includes(name);
  const label = messages.clauses([
    memberLabel(member, messages),
    ...(text.status === messages.stage.removed && member.ended !== 'removed' ? [text.status] : []),
    ...(text.value ? [`${text.value.key}: ${text.value.text}`] : []),
  ]);
  if (!hasProcess)
    return (
      <g role="img" aria-label={label}>
        {children}
      </g>
    );
  return (
    <DrawnButton
      type="member"
      name={name}
      aria-label={label}
      className={isChosen ? 'other-side' : undefined}
      isPressed={isSelected || isChosen}
      // A clicked member has focus, so Enter applies the partition and Space toggles the selection.
      onPress={(key) => (key === 'Enter' && choosing.length > 0 ? cut() : pick(name))}
    >
      {/* Makes the gap between the disc and its label clickable. */}
      <line
        stroke="transparent"
        strokeWidth={32}
        x2={(box.left + box.right) / 2 - place.x}
        y2={(box.top + box.bottom) / 2 - place.y}
      />
      {children}
    </DrawnButton>
  );
}

function Client({
  shape: { name, title, request, state },
  children,
}: PartProps<ClientShape>): JSX.Element {
  const { stage } = useMessages();
  const { select, dockClient } = useActions();
  const opensForm = useClientDock() === 'closed' && name === 'you';
  const isSelected = useAppState(
    ({ selected }) => selected?.type === 'client' && selected.name === name,
  );
  return (
    <DrawnButton
      type="client"
      name={name}
      aria-label={stage.clientLabel(
        title,
        state === 'pending' || state === 'frozen' ? request : undefined,
      )}
      isPressed={isSelected}
      onPress={() =>
        opensForm ? dockClient(true) : select(isSelected ? undefined : { type: 'client', name })
      }
    >
      {children}
    </DrawnButton>
  );
}

/** Returns a member with the details that its scene omits. */
export const memberIn = (frame: Frame | undefined, member: MemberView): MemberView | undefined =>
  frame?.members.find(({ name }) => name === member.name);

function Timer({ member, radius }: Pick<MemberShape, 'member' | 'radius'>): JSX.Element {
  const timer = useAppState(({ frame }) => memberIn(frame, member)?.timer);
  return <LiveTimer timer={timerShape(timer)} radius={radius} />;
}

function Marks({ shape, look }: MemberProps): JSX.Element {
  const saving = useAppState(({ frame }) => memberIn(frame, shape.member)?.saving === true);
  return <RingMarks shape={{ ...shape, member: { ...shape.member, saving } }} look={look} />;
}

export const CLUSTER_VIEW_PARTS: ClusterParts = { Member, Client, Link: LinkHit, Timer, Marks };
/** The parts while a canvas shows the timers and the marks. */
export const STEADY_PARTS: ClusterParts = { Member, Client, Link: LinkHit, Marks: () => undefined };
