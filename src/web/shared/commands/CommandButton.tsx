/** Button that runs a page command and exposes its shortcut to screen readers. */

import type { ComponentProps, JSX } from 'react';
import { COMMANDS, runCommand, type PageCommand } from '#web/shared/commands/page-commands.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';

interface CommandButtonProps extends Omit<ComponentProps<'button'>, 'id'> {
  readonly id: PageCommand;
}

export function CommandButton({ id, children, ...rest }: CommandButtonProps): JSX.Element {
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
    </button>
  );
}
