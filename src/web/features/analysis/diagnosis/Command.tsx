/** Shows a shell command with a button that copies it. */

import { useState, type JSX } from 'react';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { CopyIcon } from '#web/shared/components/CopyIcon.tsx';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

export function Command({ line }: { readonly line: string }): JSX.Element {
  const messages = useMessages(englishDiagnosis).command;
  const { copy } = useActions();
  const [outcome, setOutcome] = useState<'copied' | 'denied'>();
  return (
    <div>
      <p className="diagnosis-command">
        <code>
          <CommandLine line={line} />
        </code>
        <Button
          variant="icon"
          aria-label={messages.copy(line)}
          onClick={() => void copy(line).then((isDone) => setOutcome(isDone ? 'copied' : 'denied'))}
          onBlur={() => setOutcome(outcome === 'copied' ? undefined : outcome)}
        >
          <CopyIcon done={outcome === 'copied'} />
        </Button>
      </p>
      <p className={outcome === 'denied' ? 'quiet' : 'visually-hidden'} aria-live="polite">
        {outcome && messages[outcome]}
      </p>
    </div>
  );
}
