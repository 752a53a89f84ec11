/** The Kill or Restart button of each member. They are HTML elements on top of the drawing. */

import { greatest } from 'd3';
import { memo, type JSX } from 'react';
import { isDown } from '#base/process-status.ts';
import { Button } from '#web/shared/components/Button.tsx';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import type { Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { useAppState, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { nameOf, numberOf, peerUrlOf } from '#web/features/data/member-numbers.ts';
import type { Playground } from '#web/store/playground.ts';
import { expectedClickTarget } from '#web/store/actions/lesson-actions.ts';

interface KillButtonProps {
  readonly name: string;
  /** The name in the member's label. */
  readonly shownName: string;
  readonly action: 'kill' | 'restart' | 'start';
  readonly box: Box;
  readonly isHidden: boolean | undefined;
  /** A member that was only added has no process yet, and its ID stands for its name. */
  readonly isUnstarted: boolean;
}

/** Starts a member that was added with its default peer URL, or else opens the dialog. */
async function startAdded({ store, source, actions }: Playground, id: string): Promise<void> {
  const running = store.getState().frame?.members.filter((each) => !isDown(each)) ?? [];
  const member = greatest(running, ({ applied }) => applied)?.name ?? '';
  const cluster = await source.ask({ type: 'cluster', member }).catch(() => undefined);
  const row = cluster?.rows.find((each) => each.id === id);
  if (row?.peerUrls.includes(peerUrlOf(numberOf(row)))) actions.say(`play start ${nameOf(row)}`);
  else actions.show('members');
}

const KillButton = memo(function KillButton({
  name,
  shownName,
  action,
  box,
  isHidden,
  isUnstarted,
}: KillButtonProps): JSX.Element {
  const text = useMessages().actions[action];
  const { playground } = usePage();
  const { clickMemberAction } = playground.actions;
  const { left, top, right, bottom } = box;
  return (
    <Button
      variant="plain"
      className="kill-button"
      style={{ left, top, width: right - left, height: bottom - top }}
      data-hidden={isHidden || undefined}
      aria-label={`${text} ${shownName}`}
      onClick={({ detail }) => {
        if (!isUnstarted) clickMemberAction(action === 'kill' ? 'kill' : 'restart', name);
        // This command follows a query, which can be too late for `useSingleAction`.
        else if (detail <= 1) void startAdded(playground, name);
      }}
    >
      <span>{text}</span>
    </Button>
  );
});

export function KillButtons({ scene }: { readonly scene: ClusterViewScene }): JSX.Element {
  // While the user is asked to click a member, a near miss must not kill it.
  const isPicking = useAppState(
    (state) => state.choosing !== undefined || expectedClickTarget(state) === 'member',
  );
  const isLesson = useAppState(({ lesson }) => lesson !== undefined);
  const unstarted = useAppState(({ frame }) => frame?.membership?.unstarted);
  return (
    <div hidden={isPicking}>
      {scene.members.map(({ member, label, text, hidesButton }) => {
        const isUnstarted = unstarted?.includes(member.name) === true;
        // A removed member cannot rejoin, and a lesson starts its own new members.
        const isGone =
          text.life === 'absent' && (member.incarnation > 0 || (isUnstarted && isLesson));
        if (label.button === undefined || isGone) return undefined;
        const action = isDown(member) ? (member.incarnation === 0 ? 'start' : 'restart') : 'kill';
        return (
          <KillButton
            key={member.name}
            name={member.name}
            shownName={text.name}
            action={action}
            box={label.button}
            isHidden={hidesButton}
            isUnstarted={isUnstarted}
          />
        );
      })}
    </div>
  );
}
