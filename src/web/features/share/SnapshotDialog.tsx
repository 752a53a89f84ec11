/**
 * Shows the contents of a real etcd snapshot file and offers to start a new cluster with its keys.
 */

import { useState, type JSX } from 'react';
import { COPY_BYTES_MAX, COPY_KEYS_MAX, SNAPSHOT_BYTES_MAX } from '#protocol/data/snapshot.ts';
import { englishSnapshot } from '#i18n/en/snapshot.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import type { SnapshotState } from '#web/store/state.ts';
import { formatByteSize } from '#web/shared/text/format-byte-size.ts';
import { TextField } from '#web/shared/components/TextField.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/shared/styles/forms.css';
import '#web/shared/styles/share.css';

export function SnapshotDialog({
  snapshot: { file, prefix, answer },
}: {
  readonly snapshot: SnapshotState;
}): JSX.Element {
  const messages = useMessages(englishSnapshot);
  const { readSnapshot, openCopy } = useActions();
  const [typed, setTyped] = useState(prefix);
  return (
    <Dialog title={messages.title(file.name)}>
      <p role="status" className={answer?.type === 'error' ? 'data-error' : undefined}>
        {answer === undefined && messages.working}
        {answer?.type === 'error' &&
          messages.problem(answer.problem, formatByteSize(SNAPSHOT_BYTES_MAX))}
        {answer?.type === 'ok' &&
          `${messages.found(answer.version, answer.revision)} ${messages.count(answer.count, prefix)}`}
        {answer?.type === 'ok' && answer.copied < answer.count && ` ${messages.cut(answer.copied)}`}
      </p>
      {answer?.type !== 'error' && (
        <>
          <p className="quiet">
            {messages.explained(COPY_KEYS_MAX, formatByteSize(COPY_BYTES_MAX))}
          </p>
          <Row
            as="form"
            align="end"
            onSubmit={(event) => {
              event.preventDefault();
              readSnapshot(typed);
            }}
          >
            <TextField label={messages.prefix} value={typed} onChange={setTyped} />
            <Button type="submit" disabled={typed === prefix}>
              {messages.choose}
            </Button>
          </Row>
          <div>
            <Button
              variant="primary"
              disabled={answer === undefined || answer.copied === 0 || typed !== prefix}
              onClick={() => {
                if (answer !== undefined) openCopy(file.name, answer.text);
              }}
            >
              {messages.begin}
            </Button>
          </div>
        </>
      )}
    </Dialog>
  );
}
