/** The etcdctl command that the form would run, and notes about its consistency and target. */

import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { previewOf } from '#web/features/client/request-draft.ts';

export function RequestPreview(): JSX.Element {
  const { client } = useMessages();
  const { method, serializable } = useAppState((state) => state.requestDraft);
  const { line, member, problem } = useAppState(useShallow(previewOf));
  return (
    <>
      <code className="request-command">
        <CommandLine line={line} />
      </code>
      {method === 'get' && (
        <p className="quiet">{client.readHelp[serializable ? 'serializable' : 'linearizable']}</p>
      )}
      {member !== undefined && problem !== undefined && (
        <p className="client-warning">{client.warnings[problem](member)}</p>
      )}
    </>
  );
}
