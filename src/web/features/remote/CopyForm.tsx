/** Form that copies keys from the remote cluster into a new simulated cluster in this tab. */

import { useState, type JSX, type SubmitEvent } from 'react';
import { utf8 } from '#base/bytes.ts';
import type { CopyResponse, CopyQuery } from '#protocol/remote.ts';
import { COPY_BYTES_MAX, COPY_KEYS_MAX } from '#protocol/data/snapshot.ts';
import type { RemoteMessages } from '#i18n/en/remote.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { formatByteSize } from '#web/shared/text/format-byte-size.ts';
import { TextField } from '#web/shared/components/TextField.tsx';
import { useDataMember } from '#web/features/data/parts/use-data.ts';

export interface CopyActions {
  readonly copy: (query: CopyQuery) => Promise<CopyResponse>;
  /**
   * Navigates to a simulated cluster preloaded with the copy.
   * @returns whether the browser could store the copy
   */
  readonly openCopy: (text: string) => boolean;
}

export function CopyForm({
  copy,
  openCopy,
  messages,
}: CopyActions & { readonly messages: RemoteMessages }): JSX.Element {
  const member = useDataMember();
  const [prefix, setPrefix] = useState('');
  const [isBusy, setBusy] = useState(false);
  const [answer, setAnswer] = useState<CopyResponse>();
  const [failure, setFailure] = useState<string>();
  const open = (text: string): void => {
    if (!openCopy(text)) setFailure(messages.copy.notKept);
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (member === undefined) return;
    setBusy(true);
    setFailure(undefined);
    setAnswer(undefined);
    copy({ type: 'copy', member: member.id, prefix: utf8(prefix) })
      .then((found) => {
        if (found.error !== undefined) setFailure(found.error);
        else if (found.copied < found.count) setAnswer(found);
        else open(found.text);
      })
      .catch(() => setFailure(messages.lost))
      .finally(() => setBusy(false));
  };
  return (
    <Card
      as="form"
      padding="normal"
      gap={8}
      className="attached-copy"
      onSubmit={submit}
      aria-label={messages.copy.title}
    >
      <h2>{messages.copy.title}</h2>
      <p className="quiet">
        {messages.copy.explained(COPY_KEYS_MAX, formatByteSize(COPY_BYTES_MAX))}
      </p>
      <Row align="end">
        <TextField label={messages.copy.prefix} value={prefix} onChange={setPrefix} />
        <Button type="submit" variant="primary" disabled={isBusy || member === undefined}>
          {messages.copy.take}
        </Button>
      </Row>
      {answer !== undefined && (
        <p role="status">
          {messages.copy.cut(answer.copied, answer.count)}{' '}
          <Button variant="link" onClick={() => open(answer.text)}>
            {messages.copy.open}
          </Button>
        </p>
      )}
      {failure !== undefined && (
        <p className="data-error" role="alert">
          {failure}
        </p>
      )}
    </Card>
  );
}
