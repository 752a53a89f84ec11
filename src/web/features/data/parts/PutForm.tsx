/**
 * A form that puts a new or existing key, optionally attached to an existing or newly granted
 * lease.
 */

import { type JSX, type SubmitEvent } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { putLine } from '#protocol/data/key-commands.ts';
import type { DataView } from '#protocol/data/data-view.ts';
import { toHex, utf8, type Bytes } from '#base/bytes.ts';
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
import type { PutDraft, PutFormId } from '#web/store/drafts.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

interface PutFormProps {
  readonly view: DataView;
  readonly id: PutFormId;
  /** An existing key, in which case the key field is hidden. */
  readonly known?: Bytes;
}

const NEW = 'new';

export const editFormOf = (key: Bytes): PutFormId => `edit-${toHex(key)}`;

export const useIsFormOpen = (id: PutFormId | undefined): boolean =>
  useAppState(({ drafts }) => id !== undefined && drafts.puts[id] !== undefined);

/** Renders the form while it has a draft. */
export function PutForm(props: PutFormProps): JSX.Element | undefined {
  const draft = useAppState(({ drafts }) => drafts.puts[props.id]);
  return draft && <OpenForm {...props} draft={draft} />;
}

function OpenForm({
  view,
  id: form,
  known,
  draft,
}: PutFormProps & { readonly draft: PutDraft }): JSX.Element {
  const messages = useMessages(englishData);
  const { shell } = useFlags();
  const member = useDataMember();
  const { etcdctl, run } = useViewCommands(view);
  const { setPutDraft } = useActions();
  const { key, value, lease, firstLease, ttl } = draft;
  const edit = (changes: Partial<PutDraft>): void =>
    setPutDraft(form, { ...draft, ...changes, isEdited: true });
  const leases =
    useData(member === undefined ? undefined : { type: 'leases', member: member.name })?.leases ??
    [];
  const put = putLine(etcdctl, known ?? utf8(key), utf8(value), lease === NEW ? '$ID' : lease);
  // Grant the lease and put the key in one line, as a script would.
  const line =
    lease === NEW ? `ID=$(${etcdctl('lease', 'grant', ttl)} | cut -d' ' -f2) && ${put}` : put;
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    run(line);
    setPutDraft(form, undefined);
  };
  // The chosen lease may have expired since.
  const leaseIds = new Set([firstLease, ...leases.map(({ id }) => id), lease]);
  return (
    <Card
      as="form"
      padding="compact"
      gap={8}
      onSubmit={submit}
      aria-label={known === undefined ? messages.keys.newKey : messages.keys.edit}
    >
      {known === undefined && (
        <TextField
          label={messages.keys.key}
          value={key}
          onChange={(next) => edit({ key: next })}
          required
        />
      )}
      <label className="field">
        <span>{messages.keys.value}</span>
        <textarea
          className="mono"
          rows={known === undefined ? 2 : 5}
          value={value}
          {...VERBATIM}
          onChange={(event) => {
            edit({ value: event.target.value });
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
            ...[...leaseIds].filter((id) => id !== '' && id !== NEW).map((id) => [id, id] as const),
          ]}
          onChange={(next) => edit({ lease: next })}
        />
        {lease === NEW && (
          <TextField
            label={messages.keys.ttl}
            value={ttl}
            onChange={(next) => edit({ ttl: next })}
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
