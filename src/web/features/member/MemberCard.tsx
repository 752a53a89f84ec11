/** The selected member's card, with its status and actions. */

import { sum } from 'd3';
import type { CSSProperties, JSX } from 'react';
import type { MemberView } from '#protocol/frame.ts';
import { selectedMember } from '#protocol/selection.ts';
import { isPanelOpen } from '#web/store/navigation/layout.ts';
import type { PlaygroundState } from '#web/store/state.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import type {
  ClusterViewScene,
  MemberShape,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import {
  useLayout,
  useActions,
  useAppState,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { TOUCH } from '#web/shared/styles/breakpoints.ts';
import { MEMBER_VERBS } from '#web/shared/commands/member-verbs.ts';
import { formatMemberFaults, memberStatus } from '#i18n/member-status.ts';
import { DescriptionList } from '#web/shared/components/DescriptionList.tsx';
import { clamp } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { useClickAway } from '#web/features/member/use-click-away.ts';

/** In px. The height is an estimate, because it depends on the content. */
const CARD = { width: 256, height: 220, gap: 30 } as const;
/** The view's height that fits the card at full spacing, in px. Touch and faults need more. */
const ROOMY_VIEW = { usual: 240, touch: 290, faults: 80 } as const;

/** Actions that have a button, in order. The rest are in the menu. */
const VERBS = ['restart', 'kill', 'thaw', 'freeze', 'isolate', 'timeout'] as const;

/** Places the card beside the member, or beside the ring if that hides less of the others. */
function leftOf(shape: MemberShape, { members, scale, width }: ClusterViewScene): number {
  const near = members.filter(
    ({ place }) => Math.abs(place.y - shape.place.y) * scale < CARD.height,
  );
  const choices = [[shape], near]
    .map((group) =>
      group.flatMap(({ place, radius }) => [
        (place.x - radius) * scale,
        (place.x + radius) * scale,
      ]),
    )
    .flatMap((edges) => [Math.max(...edges) + CARD.gap, Math.min(...edges) - CARD.gap - CARD.width])
    .map((left) => Math.max(8, Math.min(left, width * scale - 8 - CARD.width)));
  /** Returns the share of a member's width that the card covers. */
  const covered = ({ place, radius }: MemberShape, left: number): number => {
    const inside = CARD.width / 2 - Math.abs(place.x * scale - left - CARD.width / 2);
    return clamp(0.5 + inside / (2 * radius * scale), 0, 1);
  };
  const cost = (left: number): number =>
    covered(shape, left) > 0.25 ? Infinity : sum(near, (each) => covered(each, left));
  return choices.reduce((best, left) => (cost(left) < cost(best) ? left : best));
}

function placeOf(shape: MemberShape, scene: ClusterViewScene): CSSProperties {
  const { scale } = scene;
  return {
    left: leftOf(shape, scene),
    top: 0,
    // Centers the card on the member, within the view. Percentages refer to the card's height.
    translate: `0 clamp(8px, ${shape.place.y * scale}px - 50%, ${scene.height * scale - 8}px - 100%)`,
  };
}

interface MemberActionsProps {
  readonly member: MemberView;
  readonly onDone?: () => void;
}

/** Buttons for the actions available on a member. */
export function MemberActions({ member, onDone }: MemberActionsProps): JSX.Element {
  const messages = useMessages();
  const { clickMemberAction } = useActions();
  const alone = useAppState((state) => state.frame?.members.length === 1);
  return (
    <Row gap={6} wrap>
      {VERBS.filter((verb) => MEMBER_VERBS[verb].can(member, alone)).map((verb) => (
        <Button
          key={verb}
          onClick={() => {
            clickMemberAction(verb, member.name);
            onDone?.();
          }}
        >
          {messages.actions[verb]}
        </Button>
      ))}
    </Row>
  );
}

interface CardProps {
  readonly member: MemberView;
  readonly className: string;
  readonly style?: CSSProperties;
  /** Whether the card may hide an action's effect, in which case the action closes it. */
  readonly covers: boolean;
}

function Card({ member, className, style, covers }: CardProps): JSX.Element {
  const messages = useMessages();
  const { select, showTab, openMenu, takeOver } = useActions();
  useClickAway();
  const alone = useAppState((state) => state.frame?.members.length === 1);
  const faults = formatMemberFaults(member, messages);
  const facts: readonly (readonly [string, string])[] = [
    [messages.member.term, String(member.term)],
    [messages.member.commit, String(member.commit)],
    [messages.member.last, String(member.lastIndex)],
    [messages.member.revision, String(member.revision)],
    ...(faults === '' ? [] : [[messages.controls.table.faults, faults] as const]),
  ];
  return (
    <section className={className} aria-label={member.name} style={style}>
      <header>
        <h2>{member.name}</h2>
        <span className="quiet">{memberStatus(member, messages)}</span>
        <Button
          variant="icon"
          aria-label={messages.actions.close}
          onClick={() => {
            select(undefined);
          }}
        >
          ×
        </Button>
      </header>
      <MemberActions member={member} {...(covers ? { onDone: () => select(undefined) } : {})} />
      <DescriptionList facts={facts} tight />
      <Row lineGap={0} align="stretch" wrap>
        <Button
          variant="link"
          aria-haspopup="menu"
          onClick={(event) => {
            const box = boxInWindow(event.currentTarget);
            openMenu({ type: 'member', name: member.name }, box.left, box.bottom);
          }}
        >
          {messages.controls.actions} …
        </Button>
        {member.life === 'up' && !alone && (
          <Button variant="link" onClick={() => takeOver(member.name)}>
            {messages.controls.entries.takeOver}
          </Button>
        )}
        <Button variant="link" onClick={() => showTab('member')}>
          {messages.actions.inspect} ›
        </Button>
      </Row>
    </section>
  );
}

/** Returns the name of the member whose card is open. The Member tab replaces the card. */
function memberWithCard(state: PlaygroundState): string | undefined {
  const { table, stage, railTab } = state.preferences;
  const isDetailed = isPanelOpen(state, 'details') && railTab === 'member';
  if (isDetailed || table || stage !== 'ring' || state.choosing !== undefined) return undefined;
  return selectedMember(state.selected);
}

/** Shows the card beside its member, or across a narrow view. */
export function MemberCard({
  scene,
}: {
  readonly scene: ClusterViewScene;
}): JSX.Element | undefined {
  const name = useAppState(memberWithCard);
  const isScaled = useLayout().maxScale !== undefined;
  const messages = useMessages();
  const isTouch = useMedia(TOUCH);
  const shape = scene.members.find(({ member }) => member.name === name);
  if (shape === undefined) return undefined;
  const needed =
    (isTouch && !scene.isCompact ? ROOMY_VIEW.touch : ROOMY_VIEW.usual) +
    (formatMemberFaults(shape.member, messages) === '' ? 0 : ROOMY_VIEW.faults);
  const className =
    scene.height * scene.scale < needed ? 'member-card member-card-short' : 'member-card';
  return scene.isCompact ? (
    <Card member={shape.member} className={`${className} member-card-sheet`} covers />
  ) : (
    <Card
      member={shape.member}
      className={className}
      style={placeOf(shape, scene)}
      covers={isScaled}
    />
  );
}

/** Lets a layout place the card, if its large text leaves no room beside the members. */
export function MemberBar({ className }: { readonly className: string }): JSX.Element | undefined {
  const member = useAppState((state) =>
    state.frame?.members.find(({ name }) => name === memberWithCard(state)),
  );
  return member && <Card member={member} className={`member-card ${className}`} covers />;
}
