/** Shows the result of a put, its conflict with the stored key, and the button that overwrites. */

import type { JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { ConflictNotice } from '#web/features/data/parts/ConflictNotice.tsx';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { useConflict, type Conflict } from '#web/features/data/parts/use-conflict.ts';
import { useIsRealCluster, useViewCommands } from '#web/features/data/parts/use-data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import type { RemotePut, RunState } from '#web/store/data-state.ts';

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
      {conflict !== undefined && <ConflictNotice conflict={conflict} put={put} />}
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
  const conflict = useConflict(put.key, put.base ?? { modRevision: put.modRevision }, run);
  const lease = conflict?.type === 'deleted' ? '' : (conflict?.stored ?? put).lease;
  const overwrite = (): void => {
    commands.put({ ...put, lease, isOverwrite: true });
  };
  return <PutStatus put={put} conflict={conflict} run={run} onOverwrite={overwrite} />;
}
