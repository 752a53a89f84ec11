/** Shows the last command that a view ran, with its status and output. */

import type { JSX, ReactNode } from 'react';
import { englishData, type DataMessages } from '#i18n/en/data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { outputText } from '#web/store/terminal/terminal-history.ts';
import { cancelReasonOf, followsUnknown, statusOf, type RunState } from '#web/store/data-state.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { QUERY_MIB_MAX } from '#protocol/remote.ts';
import { ShortCommand } from '#web/features/data/parts/ShortCommand.tsx';
import { useIsRealCluster } from '#web/features/data/parts/use-data.ts';
import { useRevealResult } from '#web/features/data/parts/use-reveal-result.ts';
import { shorten } from '#base/text/shorten.ts';

/** Maximum characters of output shown. */
const SHOWN_MAX = 4000;

/** Says in a sentence how a change to a real cluster ended. */
function describeOutcome(
  run: RunState,
  isRetry: boolean,
  { outcome: messages }: DataMessages,
): string | undefined {
  const { outcome, put } = run;
  if (outcome?.type === 'unknown')
    return outcome.reason === 'no-space' ? messages.noSpace : messages.unknown;
  const reason = cancelReasonOf(run);
  if (reason !== undefined) {
    const sentence = messages.canceled[reason];
    return isRetry ? `${sentence} ${messages.earlierUnknown}` : sentence;
  }
  if (outcome?.type === 'too-large') return messages.tooLarge(QUERY_MIB_MAX);
  if (isRetry && !run.output.busy) return messages.earlierUnknown;
  if (put === undefined || run.output.busy) return undefined;
  if (outcome?.type === 'stored') return messages.stored(outcome.revision);
  if (outcome?.type === 'denied' && put.isOverwrite !== true) return messages.denied;
  return messages.notWritten;
}

export function RunLine({
  run,
  quiet = false,
  isBelowDraft = false,
  children,
}: {
  readonly run: RunState | undefined;
  readonly quiet?: boolean;
  /** Whether the form above holds newer text, which must not seem to be stored. */
  readonly isBelowDraft?: boolean;
  /** An explanation of the output. */
  readonly children?: ReactNode;
}): JSX.Element | null {
  const messages = useMessages(englishData);
  const { stopRun } = useActions();
  const isReal = useIsRealCluster();
  const isRetry = useAppState(
    ({ data }) => isReal && run !== undefined && followsUnknown(data, run),
  );
  const ref = useRevealResult(run);
  if (run === undefined) return null;
  const { busy, code = 0 } = run.output;
  const state = statusOf(run);
  const sentence =
    isBelowDraft && state === 'ok'
      ? messages.outcome.previousStored
      : describeOutcome(run, isRetry, messages);
  // The sentence replaces a transaction's SUCCESS or FAILURE.
  const isQuiet = (quiet || run.put !== undefined) && code === 0;
  const text = isQuiet && !busy ? '' : shorten(outputText(run.output), SHOWN_MAX);
  return (
    <Stack
      ref={ref}
      as="section"
      gap={4}
      className={`run run-${state}`}
      aria-label={messages.lastLine}
    >
      {sentence !== undefined && (
        <p className="run-outcome" role="alert">
          {sentence}
        </p>
      )}
      <Row lineGap={4} wrap className="run-line">
        {/* A transaction is tall enough to scroll. */}
        <ShortCommand line={run.line} tabIndex={run.line.includes('\n') ? 0 : undefined} />
        <span className="run-state" role="status">
          {state === 'failed' ? messages.run.failed(code) : messages.run[state]}
        </span>
        {busy && !isReal && (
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
      {text !== '' && <pre tabIndex={0}>{text}</pre>}
      {children}
    </Stack>
  );
}
