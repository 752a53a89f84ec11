/** Shows the last command that a view ran, with its status and output. */

import type { JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { outputText } from '#web/store/terminal/terminal-history.ts';
import type { RunState } from '#web/store/data-state.ts';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';

/** Maximum characters of output shown. */
const SHOWN_MAX = 4000;

export function RunLine({
  run,
  quiet = false,
}: {
  readonly run: RunState | undefined;
  readonly quiet?: boolean;
}): JSX.Element | null {
  const messages = useMessages(englishData);
  const { stopRun } = useActions();
  if (run === undefined) return null;
  const { busy, code = 0 } = run.output;
  const state = busy ? 'busy' : code === 0 ? 'ok' : 'failed';
  const text = quiet && state === 'ok' ? '' : outputText(run.output).slice(0, SHOWN_MAX);
  return (
    <Stack as="section" gap={4} className={`run run-${state}`} aria-label={messages.lastLine}>
      <Row lineGap={4} wrap className="run-line">
        <code>
          <CommandLine line={run.line} />
        </code>
        <span className="run-state" role="status">
          {state === 'failed' ? messages.run.failed(code) : messages.run[state]}
        </span>
        {busy && (
          <Button
            variant="link"
            onClick={() => {
              stopRun(run.id);
            }}
          >
            {messages.stop}
          </Button>
        )}
      </Row>
      {text !== '' && <pre>{text}</pre>}
    </Stack>
  );
}
