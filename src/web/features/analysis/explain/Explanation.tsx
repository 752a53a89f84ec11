/** Everything that explains the selection. It is loaded when the user first asks why. */

import type { JSX } from 'react';
import { englishInspect } from '#i18n/en/inspect.ts';
import { DecisionPointPanel } from '#web/features/analysis/explain/DecisionPointPanel.tsx';
import { RequestLife } from '#web/features/analysis/explain/RequestLife.tsx';
import { WhyAnswer } from '#web/features/analysis/explain/WhyAnswer.tsx';
import { messageFaults } from '#web/features/menus/network-menu.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

/**
 * Shows an in-flight message's fields and the faults that can be injected. Each button runs a
 * command.
 */
function MessageInspector(): JSX.Element | undefined {
  const all = useMessages();
  const messages = useMessages(englishInspect).message;
  const { say } = useActions();
  const message = useAppState((state) => {
    const { selected } = state;
    return selected?.type === 'message'
      ? state.frame?.messages.find(({ id }) => id === selected.id)
      : undefined;
  });
  if (message === undefined) return undefined;
  const faults = messageFaults(message, all);
  return (
    <section className="inspector" aria-label={messages.title}>
      <p className="quiet">{messages.sent(message.sentAt, message.arrivesAt)}</p>
      <dl className="facts">
        {message.fields.map(([name, value]) => (
          <div key={name}>
            <dt title={name}>{messages.field(name)}</dt>
            <dd className="mono">{value}</dd>
          </div>
        ))}
      </dl>
      {faults.length > 0 && (
        <Row gap={6} wrap role="group" aria-label={messages.actions}>
          {faults.map(({ id, text, line }) => (
            <Button key={id} title={line} onClick={() => say(line)}>
              {text}
            </Button>
          ))}
        </Row>
      )}
    </section>
  );
}

export function Explanation(): JSX.Element {
  return (
    <>
      <WhyAnswer />
      <DecisionPointPanel />
      <MessageInspector />
      <RequestLife />
    </>
  );
}
