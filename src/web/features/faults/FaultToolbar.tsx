/** Buttons that break and repair the cluster. */

import type { JSX, MouseEvent } from 'react';
import { shownLeaderOf } from '#protocol/member-roles.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { repairLines } from '#web/store/presets.ts';
import {
  useActions,
  useAppState,
  useMessages,
  usePage,
} from '#web/shared/hooks/playground-context.ts';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import { ChoosingBar } from '#web/features/faults/ChoosingBar.tsx';

/** A label that is shortened when the toolbar is narrow. */
function Label({ text, short }: { readonly text: string; readonly short: string }): JSX.Element {
  return (
    <>
      <span className="label-long">{text}</span>
      <span className="label-short">{short}</span>
    </>
  );
}

function KillLeaderButton(): JSX.Element {
  const messages = useMessages().faults;
  const { clickMemberAction } = useActions();
  const leader = useAppState(({ frame }) => shownLeaderOf(frame?.members ?? [])?.name);
  return (
    // Not `disabled`, because the button would lose the focus when it is pressed.
    <Button
      variant="danger"
      aria-disabled={leader === undefined}
      title={leader === undefined ? messages.noLeader : undefined}
      onClick={() => leader !== undefined && clickMemberAction('kill', leader)}
    >
      {messages.killLeader}
    </Button>
  );
}

function MenuButton({ menu }: { readonly menu: 'partitions' | 'faults' }): JSX.Element {
  const { text, short } = useMessages().faults[menu];
  const { openMenu, closeMenu } = useActions();
  const isOpen = useAppState((state) => state.menu?.target.type === menu);
  const toggle = (event: MouseEvent<HTMLElement>): void => {
    if (isOpen) return closeMenu();
    const box = boxInWindow(event.currentTarget);
    openMenu({ type: menu }, box.left, box.bottom + 4);
  };
  return (
    <Button hasArrow aria-label={text} aria-haspopup="menu" aria-expanded={isOpen} onClick={toggle}>
      <Label text={text} short={short} />
    </Button>
  );
}

function RepairButton(): JSX.Element {
  const { text, short, explained } = useMessages().faults.repair;
  const { store, actions } = usePage().playground;
  const repair = (): void => {
    const { frame, feed } = store.getState();
    if (frame !== undefined) actions.say(repairLines(frame, feed).join('; '));
  };
  return (
    <Button aria-label={text} title={explained} onClick={repair}>
      <Label text={text} short={short} />
    </Button>
  );
}

/** The most common faults and their repair, followed by `children`. */
export function FaultButtons({ children }: { readonly children?: JSX.Element }): JSX.Element {
  const messages = useMessages();
  const isAlone = useAppState((state) => state.frame?.members.length === 1);
  return (
    <div className="cluster-view-tools" role="toolbar" aria-label={messages.faults.title}>
      <KillLeaderButton />
      {!isAlone && <MenuButton menu="partitions" />}
      <RepairButton />
      {children}
    </div>
  );
}

export function FaultToolbar(): JSX.Element {
  if (useAppState((state) => state.choosing !== undefined)) return <ChoosingBar />;
  return (
    <FaultButtons>
      <MenuButton menu="faults" />
    </FaultButtons>
  );
}
