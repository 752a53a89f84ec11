import type { JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { CopyIcon } from '#web/shared/components/CopyIcon.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useCopy } from '#web/shared/hooks/use-copy.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { lastCommandLine } from '#web/store/requests/last-command-line.ts';
import { maskLine } from '#base/text/mask-passwords.ts';

/** Shows the command equivalent to the last click, and its error if it failed. */
export function LastCommand(): JSX.Element | undefined {
  const messages = useMessages();
  const line = useAppState(lastCommandLine);
  const error = useAppState((state) => state.lastCommand?.error);
  const { copy, copied } = useCopy();
  if (line === undefined) return undefined;
  return (
    <p className="last-command" title={messages.actions.lastCommand}>
      <span className="prompt" aria-hidden>
        ${' '}
      </span>
      {/* Scrolls on overflow, so it must be focusable. */}
      <code tabIndex={0}>
        <CommandLine line={maskLine(line)} />
      </code>
      <Button variant="link" aria-label={messages.controls.copyLine} onClick={() => copy(line)}>
        <CopyIcon done={copied === line} />
      </Button>
      {error !== undefined && (
        <span className="last-error" role="alert" title={error}>
          {error}
        </span>
      )}
    </p>
  );
}
