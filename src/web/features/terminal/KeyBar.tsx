/** Keys missing from touch keyboards. */

import type { JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import type { BarKey } from '#web/features/terminal/use-line-editor.ts';

const KEYS: readonly (readonly [key: BarKey, text: string])[] = [
  ['tab', 'Tab'],
  ['interrupt', 'Ctrl-C'],
  ['up', '↑'],
  ['down', '↓'],
  ['left', '←'],
  ['right', '→'],
];

/** Toolbar of extra keys. The command line keeps focus so the touch keyboard stays open. */
export function KeyBar({ onPress }: { readonly onPress: (key: BarKey) => void }): JSX.Element {
  const messages = useMessages();
  return (
    <div className="key-bar" role="toolbar" aria-label={messages.terminal.keyBar}>
      {KEYS.map(([key, text]) => (
        <Button
          key={key}
          aria-label={messages.terminal.keys[key]}
          onPointerDown={(event) => {
            event.preventDefault();
          }}
          onClick={() => {
            onPress(key);
          }}
        >
          {text}
        </Button>
      ))}
    </div>
  );
}
