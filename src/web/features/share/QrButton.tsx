/** Toggles the QR code for a link. */

import type { JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';

interface QrButtonProps {
  readonly name: string;
  readonly shown: boolean;
  readonly onShown: (shown: boolean) => void;
}

export function QrButton({ name, shown, onShown }: QrButtonProps): JSX.Element {
  return (
    <Button aria-pressed={shown} onClick={() => onShown(!shown)}>
      {name}
    </Button>
  );
}
