/** Each member's Kill or Restart button: beside its name, or in a row if there is no room. */

import type { JSX } from 'react';
import type { LiveCommand } from '#protocol/build-raft/live.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import type { MemberRecord } from '#web/features/build-raft/replay/drawing/run-index.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface MemberButtonsProps {
  readonly scene: ClusterViewScene;
  /** The members in the present, to which the buttons apply. */
  readonly members: readonly MemberRecord[];
  readonly onCommand: (command: LiveCommand) => void;
}

export function MemberButtons({ scene, members, onCommand }: MemberButtonsProps): JSX.Element {
  const { actions } = useMessages();
  return (
    <Row gap={6} wrap className="live-members">
      {members.map(({ name, isUp }, at) => {
        const type = isUp ? 'kill' : 'restart';
        const label = `${actions[type]} ${name}`;
        const onClick = (): void => onCommand({ type, member: name });
        const box = scene.members[at]?.label.button;
        if (box === undefined)
          return (
            <Button key={name} onClick={onClick}>
              {label}
            </Button>
          );
        const { left, top, right, bottom } = box;
        return (
          <Button
            key={name}
            variant="plain"
            className="kill-button"
            style={{ left, top, width: right - left, height: bottom - top }}
            aria-label={label}
            onClick={onClick}
          >
            <span>{actions[type]}</span>
          </Button>
        );
      })}
    </Row>
  );
}
