/** Button that runs a page command and exposes its shortcut to screen readers. */

import type { JSX } from 'react';
import { Button, type ButtonProps } from '#web/shared/components/Button.tsx';
import { COMMANDS, runCommand, type PageCommand } from '#web/shared/commands/page-commands.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';

interface CommandButtonProps extends Omit<ButtonProps, 'id'> {
  readonly id: PageCommand;
}

export function CommandButton({ id, children, ...rest }: CommandButtonProps): JSX.Element {
  const { playground } = usePage();
  const { key } = COMMANDS[id];
  return (
    <Button
      variant="text"
      aria-keyshortcuts={key?.replace(/^(?=[A-Z]$)/, 'Shift+').replace('Ctrl', 'Control')}
      onClick={() => runCommand(id, playground)}
      {...rest}
    >
      {children}
    </Button>
  );
}
