/** Button that runs a page command and exposes its keyboard shortcut. */

import type { ComponentProps, JSX } from 'react';
import { COMMANDS, runCommand, type PageCommand } from '#web/shared/commands/page-commands.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';

interface CommandButtonProps extends Omit<ComponentProps<'button'>, 'id'> {
  readonly id: PageCommand;
  /** Whether to display the shortcut. It is always exposed to screen readers. */
  readonly showsKey?: boolean;
}

export function CommandButton({
  id,
  showsKey = false,
  children,
  ...rest
}: CommandButtonProps): JSX.Element {
  const { playground } = usePage();
  const { key } = COMMANDS[id];
  return (
    <button
      type="button"
      className="text-button"
      aria-keyshortcuts={key?.replace(/^(?=[A-Z]$)/, 'Shift+').replace('Ctrl', 'Control')}
      onClick={() => runCommand(id, playground)}
      {...rest}
    >
      {children}
      {showsKey && (
        <>
          {' '}
          <kbd aria-hidden>{key}</kbd>
        </>
      )}
    </button>
  );
}
