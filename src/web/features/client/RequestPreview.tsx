/** The etcdctl command that the form would run, and notes about its consistency and target. */

import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { Stack } from '#web/shared/components/Flex.tsx';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { JargonText } from '#web/shared/glossary/GlossaryText.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { quorumAdvice } from '#web/features/client/quorum-advice.ts';
import { previewOf } from '#web/features/client/request-draft.ts';

export function RequestPreview(): JSX.Element {
  const messages = useMessages();
  const { client } = messages;
  const { method, serializable } = useAppState((state) => state.requestDraft);
  const { line, member, problem } = useAppState(useShallow(previewOf));
  // A lesson gives its own instructions.
  const advice = useAppState(({ frame, lesson }) =>
    frame === undefined || lesson !== undefined
      ? undefined
      : quorumAdvice(frame.headline, messages),
  );
  const warning = advice ?? (member && problem && client.warnings[problem](member));
  return (
    <Stack gap={2} className="request-preview">
      <code className="request-command">
        <CommandLine line={line} />
      </code>
      {method === 'get' && (
        <p className="quiet">
          <JargonText text={client.readHelp[serializable ? 'serializable' : 'linearizable']} />
        </p>
      )}
      {warning !== undefined && (
        <p className="client-warning">
          <JargonText text={warning} />
        </p>
      )}
    </Stack>
  );
}
