/**
 * A form that puts a new or existing key, optionally attached to an existing or newly granted
 * lease.
 */

import { useEffect, useRef, type JSX, type SubmitEvent } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { compareAndSwapLine, putLine, type ConditionalPut } from '#protocol/data/key-commands.ts';
import type { DataView } from '#protocol/data/data-view.ts';
import { equalBytes, toHex, utf8, type Bytes } from '#base/bytes.ts';
import { textStart } from '#base/text/shorten.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { ChoiceField, TextField } from '#web/shared/components/TextField.tsx';
import {
  useData,
  useDataMember,
  useFlags,
  useIsRealCluster,
  useViewCommands,
  type ViewCommands,
} from '#web/features/data/parts/use-data.ts';
import { PutStatus } from '#web/features/data/parts/PutStatus.tsx';
import { COMMAND_CHARACTERS_MAX, ShortCommand } from '#web/features/data/parts/ShortCommand.tsx';
import { useConflict, type Conflict } from '#web/features/data/parts/use-conflict.ts';
import { lastShownRun, type BaseVersion, type RunState } from '#web/store/data-state.ts';
import { afterStored, ifEdited, type PutDraft, type PutFormId } from '#web/store/drafts.ts';
import {
  useActions,
  useAppState,
  useMessages,
  usePage,
} from '#web/shared/hooks/playground-context.ts';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';
import { openFields } from '#web/features/data/parts/open-fields.ts';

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

/** Returns the command that a form shows itself: its latest, unless that was for another key. */
export const useFormRun = (id: PutFormId): RunState | undefined =>
  useAppState((state) => {
    const draft = state.drafts.puts[id];
    const run = state.data.runs.find((one) => one.id === draft?.runId);
    const key = run?.put?.key ?? run?.formKey;
    if (draft === undefined || run === undefined || key === undefined) return undefined;
    if (id !== editFormOf(key) && !equalBytes(utf8(draft.key), key)) return undefined;
    // Rewinding the simulator undoes the command.
    return run.put === undefined ? lastShownRun(state, (one) => one === run) : run;
  });

/**
 * Returns the action of a button that opens a form. Pressing it again closes the form, unless that
 * would lose the user's text.
 */
export function useToggleForm(id: PutFormId): (fresh: PutDraft, reveal?: () => void) => void {
  const { store } = usePage().playground;
  const { setPutDraft } = useActions();
  const find = (): Element | null => document.querySelector(`.put-form[data-form="${id}"]`);
  return (fresh, reveal) => {
    const draft = store.getState().drafts.puts[id];
    const edited = ifEdited(draft);
    // The leases share one form, so the text moves to the lease whose button was pressed.
    const { lease } = fresh;
    const isMoved = id === 'lease' && draft?.lease !== lease;
    if (find() !== null && edited === undefined && !isMoved) return setPutDraft(id, undefined);
    const kept = edited && isMoved ? { ...edited, lease, base: { ...edited.base, lease } } : edited;
    openFields(() => {
      reveal?.();
      setPutDraft(id, kept ?? fresh);
    }, find);
  };
}

/** Renders the form while it has a draft. */
export function PutForm(props: PutFormProps): JSX.Element | undefined {
  const draft = useAppState(({ drafts }) => drafts.puts[props.id]);
  return draft && <OpenForm {...props} draft={draft} />;
}

function simulatedLine(
  etcdctl: ViewCommands['etcdctl'],
  { key, value, lease }: ConditionalPut,
  ttl: string,
): string {
  if (lease !== NEW) return putLine(etcdctl, key, value, lease);
  // Grant the lease and put the key in one line, as a script would.
  const grant = `ID=$(${etcdctl('lease', 'grant', ttl)} | cut -d' ' -f2)`;
  return `${grant} && ${putLine(etcdctl, key, value, '$ID')}`;
}

function baseVersionOf({ key, base }: PutDraft): BaseVersion {
  const value = utf8(base.value);
  const modRevision = key === base.key ? base.modRevision : 0;
  return { modRevision, lease: base.lease, value, size: value.length };
}

/**
 * Blocks Put once the key's revision has repeated, because the comparison would succeed. The block
 * stays even if later reads fail or come from a lagging member.
 */
function useRepeatedRevision(
  form: PutFormId,
  draft: PutDraft,
  read: Conflict | undefined,
): { readonly conflict: Conflict | undefined; readonly isBlocked: boolean } {
  const { setPutDraft } = useActions();
  const isRead = read?.type === 'repeated';
  const isKnown = draft.isRevisionRepeated === true && draft.key === draft.base.key;
  useEffect(() => {
    if (isRead && !isKnown) setPutDraft(form, { ...draft, isRevisionRepeated: true });
  }, [isRead, isKnown, form, draft, setPutDraft]);
  return {
    conflict: read ?? (isKnown ? { type: 'repeated' } : undefined),
    isBlocked: isRead || isKnown,
  };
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
  const isReal = useIsRealCluster();
  const { etcdctl, ...commands } = useViewCommands(view);
  const { store } = usePage().playground;
  const { setPutDraft, onRunSuccess } = useActions();
  const { key, value, lease, base, ttl } = draft;
  const edit = (changes: Partial<PutDraft>): void => setPutDraft(form, { ...draft, ...changes });
  const leases =
    useData(member === undefined ? undefined : { type: 'leases', member: member.name })?.leases ??
    [];
  const version = baseVersionOf(draft);
  const { modRevision } = version;
  const put = { key: known ?? utf8(key), value: utf8(value), lease, modRevision, base: version };
  const attempt = useFormRun(form);
  const read = useConflict(put.key, version, attempt);
  const isBusy = attempt?.output.busy === true;
  // In slow motion, a member applies the put long before the client has the response.
  const isOwnWrite = !isReal && isBusy;
  const { conflict, isBlocked } = useRepeatedRevision(form, draft, isOwnWrite ? undefined : read);
  // The preview shows only the start, and quoting a long value for a transaction is slow.
  const line = isReal
    ? compareAndSwapLine(etcdctl, { ...put, value: utf8(textStart(value, COMMAND_CHARACTERS_MAX)) })
    : simulatedLine(etcdctl, put, ttl);
  const isInResult = attempt?.line.startsWith(line.slice(0, COMMAND_CHARACTERS_MAX)) === true;
  const send = (isOverwrite: boolean): void => {
    if (isBusy && (isReal || attempt.line === line)) return;
    const runId = isReal
      ? commands.put({ ...put, isOverwrite })
      : commands.run(line, { formKey: put.key });
    edit({ runId });
    onRunSuccess(runId, ({ outcome }) => {
      const current = store.getState().drafts.puts[form];
      if (current?.runId !== runId) return;
      // The simulator's put does not report its revision.
      if (!isReal) setPutDraft(form, afterStored(current, draft, modRevision));
      else if (outcome?.type === 'stored')
        setPutDraft(form, afterStored(current, draft, outcome.revision));
    });
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    send(false);
  };
  const card = useRef<HTMLFormElement>(null);
  // The leases share one form below their list, which opens again for each of them.
  useEffect(() => {
    revealElement(card.current);
  }, [base.lease]);
  // The chosen lease may have expired since.
  const leaseIds = new Set([base.lease, ...leases.map(({ id }) => id), lease]);
  return (
    <Card
      ref={card}
      as="form"
      padding="compact"
      gap={8}
      className="put-form"
      data-form={form}
      onSubmit={submit}
      aria-label={known === undefined ? messages.keys.newKey : messages.keys.edit}
    >
      {/* The notice comes last so that it moves no field, and can therefore be out of view. */}
      {conflict !== undefined && (
        <span className="put-mark data-error" aria-hidden>
          {messages.conflict.below}
        </span>
      )}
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
        <Row className="put-buttons">
          <Button type="submit" variant="primary" disabled={isBlocked}>
            {messages.keys.put}
          </Button>
          <Button actsOnce onClick={() => setPutDraft(form, undefined)}>
            {messages.keys.discard}
          </Button>
        </Row>
      </Row>
      <PutStatus put={put} conflict={conflict} run={attempt} onOverwrite={() => send(true)} />
      {!isInResult && <ShortCommand className="line-preview" line={line} />}
    </Card>
  );
}
