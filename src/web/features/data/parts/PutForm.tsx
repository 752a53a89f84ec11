/**
 * A form that puts a new or existing key, optionally attached to an existing or newly granted
 * lease.
 */

import { useState, type JSX, type SubmitEvent } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { putLine } from '#protocol/data/key-commands.ts';
import type { DataView } from '#protocol/data/data-view.ts';
import { utf8, type Bytes } from '#base/bytes.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { ChoiceField, TextField } from '#web/shared/components/TextField.tsx';
import {
  useData,
  useDataMember,
  useFlags,
  useViewCommands,
} from '#web/features/data/parts/use-data.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

interface PutFormProps {
  readonly view: DataView;
  /** An existing key, in which case the key field is hidden. */
  readonly known?: { readonly key: Bytes; readonly value: string; readonly lease: string };
  /** The initially selected lease ID, in hex. */
  readonly lease?: string;
  readonly onDone: () => void;
}

const NEW = 'new';

export function PutForm({
  view,
  known,
  lease: firstLease = known?.lease ?? '',
  onDone,
}: PutFormProps): JSX.Element {
  const messages = useMessages(englishData);
  const { shell } = useFlags();
  const member = useDataMember();
  const { etcdctl, run } = useViewCommands(view);
  const [key, setKey] = useState('');
  const [value, setValue] = useState(known?.value ?? '');
  const [lease, setLease] = useState(firstLease);
  const [ttl, setTtl] = useState('60');
  const leases =
    useData(member === undefined ? undefined : { type: 'leases', member: member.name })?.leases ??
    [];
  const put = putLine(etcdctl, known?.key ?? utf8(key), utf8(value), lease === NEW ? '$ID' : lease);
  // Grant the lease and put the key in one line, as a script would.
  const line =
    lease === NEW ? `ID=$(${etcdctl('lease', 'grant', ttl)} | cut -d' ' -f2) && ${put}` : put;
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    run(line);
    onDone();
  };
  const known16 = leases.map(({ id }) => id);
  return (
    <Card
      as="form"
      padding="compact"
      gap={8}
      onSubmit={submit}
      aria-label={known === undefined ? messages.keys.newKey : messages.keys.edit}
    >
      {known === undefined && (
        <TextField label={messages.keys.key} value={key} onChange={setKey} required />
      )}
      <label className="field">
        <span>{messages.keys.value}</span>
        <textarea
          className="mono"
          rows={known === undefined ? 2 : 5}
          value={value}
          {...VERBATIM}
          onChange={(event) => {
            setValue(event.target.value);
          }}
        />
      </label>
      <Row wrap align="end" className="fields">
        <ChoiceField
          label={messages.keys.lease}
          value={lease}
          choices={[
            ['', messages.keys.noLease],
            // This needs a shell to pass the first command's output to the second.
            ...(shell ? [[NEW, messages.keys.newLease] as const] : []),
            ...[...new Set([...(firstLease === '' ? [] : [firstLease]), ...known16])].map(
              (id) => [id, id] as const,
            ),
          ]}
          onChange={setLease}
        />
        {lease === NEW && (
          <TextField
            label={messages.keys.ttl}
            value={ttl}
            onChange={setTtl}
            numeric
            required
            small
          />
        )}
        <Button type="submit" variant="primary">
          {messages.keys.put}
        </Button>
      </Row>
      <code className="line-preview">
        <CommandLine line={line} />
      </code>
    </Card>
  );
}
