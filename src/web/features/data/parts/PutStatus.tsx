/** Shows the result of a put, its conflict with the stored key, and the button that overwrites. */

import type { JSX } from 'react';
import { equalBytes } from '#base/bytes.ts';
import { englishData } from '#i18n/en/data.ts';
import { showBytes } from '#protocol/data/byte-text.ts';
import type { StoredKey } from '#protocol/data/data.ts';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { useConflict, type Conflict } from '#web/features/data/parts/use-conflict.ts';
import { useIsRealCluster, useViewCommands } from '#web/features/data/parts/use-data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import type { RemotePut, RunState } from '#web/store/data-state.ts';

function StoredValue({
  stored,
  put,
}: {
  readonly stored: StoredKey;
  readonly put: RemotePut;
}): JSX.Element {
  const { conflict: messages, keys } = useMessages(englishData);
  const isCut = stored.value.length < stored.size;
  const isSame = !isCut && equalBytes(stored.value, put.value);
  return (
    <>
      <p>
        {(isSame ? messages.same : stored.size === 0 ? messages.empty : messages.stored)(
          stored.modRevision,
        )}
      </p>
      {stored.size > 0 && (
        <pre className="value" tabIndex={0}>
          {showBytes(stored.value)}
        </pre>
      )}
      {isCut && <p>{keys.cut}</p>}
      {stored.lease !== put.lease && <p>{messages.lease(stored.lease || keys.noLease)}</p>}
    </>
  );
}

interface PutStatusProps {
  readonly put: RemotePut;
  readonly conflict: Conflict | undefined;
  readonly run: RunState | undefined;
  readonly onOverwrite: () => void;
}

export function PutStatus({
  put,
  conflict,
  run,
  onOverwrite,
}: PutStatusProps): JSX.Element | undefined {
  const { conflict: messages } = useMessages(englishData);
  // A comparison needs read permission, and the user may have only write.
  const offersOverwrite =
    useIsRealCluster() &&
    (conflict !== undefined || run?.outcome?.type === 'denied' || run?.put?.isOverwrite === true);
  if (conflict === undefined && run === undefined) return undefined;
  return (
    <Stack gap={6} className="put-status">
      <RunLine run={run} />
      {conflict !== undefined && (
        <Card padding="compact" tone="warning" gap={4} role="group" aria-label={messages.title}>
          <strong role="status">{messages[conflict.type]}</strong>
          {conflict.stored !== undefined && <StoredValue stored={conflict.stored} put={put} />}
        </Card>
      )}
      {offersOverwrite && (
        <Button variant="danger" className="data-start" onClick={onOverwrite}>
          {messages.overwrite}
        </Button>
      )}
    </Stack>
  );
}

/** The status of a restore that has not succeeded. Overwriting keeps the key's current lease. */
export function RestoreStatus({
  run,
  put,
}: {
  readonly run: RunState;
  readonly put: RemotePut;
}): JSX.Element {
  const commands = useViewCommands('keys');
  const conflict = useConflict(put.key, { modRevision: put.modRevision }, run);
  const lease = conflict?.type === 'deleted' ? '' : (conflict?.stored ?? put).lease;
  const overwrite = (): void => {
    commands.put({ ...put, lease, isOverwrite: true });
  };
  return <PutStatus put={put} conflict={conflict} run={run} onOverwrite={overwrite} />;
}
