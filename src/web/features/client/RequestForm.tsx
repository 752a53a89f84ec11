/** The form that sends a request. Its contents are kept in the store. */

import type { ClipboardEvent, JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { maskLine } from '#base/text/mask-passwords.ts';
import { quorumAdvice } from '#web/features/client/quorum-advice.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { CopyIcon } from '#web/shared/components/CopyIcon.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { RunAsField } from '#web/shared/components/RunAsField.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { Segmented } from '#web/shared/components/Segmented.tsx';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { JargonText } from '#web/shared/glossary/GlossaryText.tsx';
import type { RequestInput } from '#protocol/panel-request.ts';
import { requestTarget } from '#web/store/requests/request-target.ts';
import { loginOf } from '#web/store/run-as.ts';
import { useIsFull } from '#web/features/client/use-shown-requests.ts';
import type { RequestDraft } from '#web/store/state.ts';
import {
  useActions,
  useAppState,
  useMessages,
  usePage,
} from '#web/shared/hooks/playground-context.ts';
import { useCopy } from '#web/shared/hooks/use-copy.ts';
import { inputOf, previewOf } from '#web/features/client/request-draft.ts';
import { sendAndSuggest } from '#web/features/client/suggested-value.ts';
import { ValueInput } from '#web/shared/components/ValueInput.tsx';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

const METHODS: readonly RequestDraft['method'][] = ['put', 'get', 'watch', 'del'];

function MethodButtons(): JSX.Element {
  const { client } = useMessages();
  const { editRequest } = useActions();
  const selected = useAppState((state) => state.requestDraft.method);
  return (
    <Segmented
      aria-label={client.method}
      value={selected}
      options={METHODS.map((method) => [method, client.methods[method]])}
      onChange={(method) => editRequest({ method })}
    />
  );
}

export function MemberSelect({ input }: { readonly input: RequestInput }): JSX.Element {
  const { client } = useMessages();
  const { setEndpoint } = useActions();
  const endpoint = useAppState((state) => state.endpoint);
  const isToLeader = useAppState(
    ({ frame }) => frame === undefined || requestTarget(frame, input, undefined).isToLeader,
  );
  const names = useAppState(
    useShallow((state) => state.frame?.members.map(({ name }) => name) ?? []),
  );
  return (
    <Select
      aria-label={client.member}
      value={endpoint}
      options={[
        [undefined, isToLeader ? client.toLeader : client.toAny],
        ...names.map((name) => [name, client.to(name)] as const),
      ]}
      onChange={setEndpoint}
    />
  );
}

function DraftField({ field }: { readonly field: 'key' | 'value' }): JSX.Element {
  const label = useMessages().client[field];
  const { editRequest } = useActions();
  const value = useAppState((state) => state.requestDraft[field]);
  const Input = field === 'key' ? 'input' : ValueInput;
  return (
    <label className="request-field">
      <span>{label}</span>
      <Input
        aria-label={label}
        className="mono"
        name={field}
        value={value}
        required={field === 'key'}
        {...VERBATIM}
        onChange={({ target }) =>
          editRequest(
            field === 'key' ? { key: target.value } : { value: target.value, isValueTyped: true },
          )
        }
      />
    </label>
  );
}

function RangeOptions({ draft }: { readonly draft: RequestDraft }): JSX.Element {
  const { client } = useMessages();
  const { editRequest } = useActions();
  return (
    <>
      <label className="check" title={client.prefixHelp}>
        <input
          type="checkbox"
          checked={draft.prefix}
          onChange={({ target }) => editRequest({ prefix: target.checked })}
        />
        {client.prefix}
      </label>
      {draft.method === 'get' && (
        <Select
          aria-label={client.consistency}
          value={draft.serializable ? 'serializable' : 'linearizable'}
          options={[
            ['linearizable', client.reads.linearizable],
            ['serializable', client.reads.serializable],
          ]}
          onChange={(read) => editRequest({ serializable: read === 'serializable' })}
        />
      )}
    </>
  );
}

/** Shows a command without its password, but copies it whole, so that the copy works. */
function MaskedCommand({ line }: { readonly line: string }): JSX.Element {
  const { controls } = useMessages();
  const { copy, copied } = useCopy();
  const shown = maskLine(line);
  const copySelection = (event: ClipboardEvent): void => {
    const selected = String(getSelection());
    if (shown === line || !selected.includes(shown)) return;
    event.clipboardData.setData(
      'text/plain',
      selected.replace(shown, () => line),
    );
    event.preventDefault();
  };
  return (
    <Row align="baseline" className="client-item" onCopy={copySelection}>
      <code className="request-command">
        <CommandLine line={shown} />
      </code>
      {shown !== line && (
        <Button
          variant="link"
          size="inline"
          aria-label={controls.copyLine}
          onClick={() => copy(line)}
        >
          <CopyIcon done={copied === line} />
        </Button>
      )}
    </Row>
  );
}

/** The etcdctl command that the form would run, and notes about its consistency and target. */
function RequestPreview(): JSX.Element {
  const messages = useMessages();
  const { client } = messages;
  const { method, serializable } = useAppState((state) => state.requestDraft);
  const { line, member, problem } = useAppState(useShallow(previewOf));
  const localRead = useAppState(loginOf) === '' ? 'serializable' : 'serializableAsUser';
  // A lesson gives its own instructions.
  const advice = useAppState(({ frame, lesson }) =>
    frame === undefined || lesson !== undefined
      ? undefined
      : quorumAdvice(frame.headline, messages),
  );
  const warning = advice ?? (member && problem && client.warnings[problem](member));
  return (
    <Stack gap={2} className="request-preview">
      <MaskedCommand line={line} />
      {method === 'get' && (
        <p className="quiet">
          <JargonText text={client.readHelp[serializable ? localRead : 'linearizable']} />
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

export function RequestForm(): JSX.Element {
  const { client } = useMessages();
  const { playground } = usePage();
  const draft = useAppState((state) => state.requestDraft);
  const endpoint = useAppState((state) => state.endpoint);
  const isReady = useAppState((state) => state.frame !== undefined);
  const isFull = useIsFull();
  return (
    <>
      <form
        className="request-form"
        aria-label={client.form}
        onSubmit={(event) => {
          event.preventDefault();
          sendAndSuggest(playground, inputOf(draft), endpoint);
        }}
      >
        <Row gap={6} justify="between" wrap className="request-row">
          <MethodButtons />
          <MemberSelect input={inputOf(draft)} />
        </Row>
        <RunAsField />
        <Row gap={6} justify="between" wrap className="request-row">
          <DraftField field="key" />
          {draft.method === 'put' ? <DraftField field="value" /> : <RangeOptions draft={draft} />}
          <Button type="submit" variant="primary" disabled={!isReady || isFull}>
            {client.send}
          </Button>
        </Row>
      </form>
      <RequestPreview />
      {isFull && <p className="client-warning">{client.tooMany}</p>}
    </>
  );
}
