/** The presenter's buttons for a detour, the picture, the QR code, the spotlight and exporting. */

import type { JSX } from 'react';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { COMMANDS } from '#web/shared/commands/page-commands.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { runIllustrationOf } from '#web/store/navigation/illustration.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';

const ICONS = {
  qr: 'M2 2h4v4H2ZM10 2h4v4h-4ZM2 10h4v4H2ZM10 13v-3h2M14 9.5V14h-2.5',
  spotlight: 'M5 8a3 3 0 1 0 6 0a3 3 0 1 0-6 0M8 0v3M8 13v3M0 8h3M13 8h3',
  export: 'M8 1v9M4 6l4 4l4-4M2 11v3h12v-3',
} as const;

function Icon({ path }: { readonly path: string }): JSX.Element {
  return (
    <svg width={16} height={16} viewBox="0 0 16 16" aria-hidden>
      <path d={path} fill="none" stroke="currentColor" strokeWidth={1.5} />
    </svg>
  );
}

interface IconCommandProps {
  readonly id: keyof typeof ICONS;
  readonly isPressed?: boolean;
}

function IconCommand({ id, isPressed }: IconCommandProps): JSX.Element {
  const label = useMessages().controls.commands[id];
  return (
    <CommandButton
      id={id}
      variant="icon"
      aria-label={label}
      aria-pressed={isPressed}
      title={`${label} (${COMMANDS[id].key})`}
    >
      <Icon path={ICONS[id]} />
    </CommandButton>
  );
}

function PictureButton(): JSX.Element | undefined {
  const label = useMessages().controls.picture;
  const { openMenu, closeMenu } = useActions();
  const isOpen = useAppState(({ menu }) => menu?.target.type === 'picture');
  if (useAppState((state) => runIllustrationOf(state) === undefined)) return undefined;
  return (
    <Button
      variant="icon"
      aria-label={label}
      className="picture-button"
      aria-haspopup="menu"
      aria-expanded={isOpen}
      title={label}
      onClick={({ currentTarget }) => {
        const { left, top } = boxInWindow(currentTarget);
        if (isOpen) closeMenu();
        else openMenu({ type: 'picture' }, left, top);
      }}
    >
      <Icon path="M1.5 2.5h13v11h-13ZM2 12l4-4.5l3 3l2-2l3 3.5" />
    </Button>
  );
}

export function ClassroomButtons(): JSX.Element {
  const { detour } = useMessages().controls.commands;
  const isInLesson = useAppState(({ lesson }) => lesson !== undefined);
  const hasSpotlight = useAppState((state) => state.hasSpotlight);
  return (
    <>
      {isInLesson && (
        <CommandButton id="detour" variant="outline" title={`${detour} (${COMMANDS.detour.key})`}>
          {detour}
        </CommandButton>
      )}
      <PictureButton />
      <IconCommand id="qr" />
      <IconCommand id="spotlight" isPressed={hasSpotlight} />
      <IconCommand id="export" />
    </>
  );
}
