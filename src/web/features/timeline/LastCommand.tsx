import { useState, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { CopyIcon } from '#web/shared/components/CopyIcon.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';

/** Shows the command equivalent to the last click, and its error if it failed. */
export function LastCommand(): JSX.Element | undefined {
  const messages = useMessages();
  const last = useAppState((state) => state.lastCommand);
  const { copy } = useActions();
  const [copied, setCopied] = useState('');
  if (last === undefined) return undefined;
  return (
    <p className="last-command" title={messages.actions.lastCommand}>
      <span className="prompt" aria-hidden>
        ${' '}
      </span>
      {/* Scrolls on overflow, so it must be focusable. */}
      <code tabIndex={0}>
        <CommandLine line={last.line} />
      </code>
      <Button
        variant="link"
        aria-label={messages.controls.copyLine}
        onClick={() => {
          void copy(last.line).then((done) => {
            setCopied(done ? last.line : '');
          });
        }}
      >
        <CopyIcon done={copied === last.line} />
      </Button>
      {last.error !== undefined && (
        <span className="last-error" role="alert" title={last.error}>
          {last.error}
        </span>
      )}
    </p>
  );
}
