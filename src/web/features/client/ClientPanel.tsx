/** A form for put, get, delete and watch requests. Each response shows the equivalent command. */

import { useEffect, useRef, useState, type SubmitEvent, type JSX } from 'react';
import type { RequestInput } from '#web/store/command-lines.ts';
import type { RequestState } from '#web/store/state.ts';
import { outputText } from '#web/store/terminal/terminal-history.ts';
import {
  useLayout,
  useActions,
  useAppState,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import '#web/features/client/client.css';

type Method = RequestInput['method'];
const METHODS: readonly Method[] = ['put', 'get', 'del', 'watch'];

function RequestResult({ request }: { readonly request: RequestState }): JSX.Element {
  const messages = useMessages();
  const { stopRequest } = useActions();
  const { output, input } = request;
  const text = outputText(output);
  const state = output.busy
    ? input.method === 'watch'
      ? 'watching'
      : 'waiting'
    : output.code === 0 || output.code === undefined
      ? 'done'
      : input.method === 'watch' && output.code === 130
        ? 'stopped'
        : 'failed';
  return (
    <li className={`answer answer-${state}`}>
      <div className="answer-line">
        <code>
          <CommandLine line={request.line} />
        </code>
        <span className="answer-state">{messages.request[state]}</span>
        {output.busy && (
          <button
            type="button"
            className="link-button"
            onClick={() => {
              stopRequest(request.id);
            }}
          >
            {messages.request.stop}
          </button>
        )}
      </div>
      {text !== '' && <pre>{text}</pre>}
    </li>
  );
}

function useEndpoint(): readonly [string, readonly string[]] {
  const chosen = useAppState((state) => state.endpoint);
  const leader = useAppState((state) =>
    state.frame?.headline.type === 'leader' ? state.frame.headline.leader : undefined,
  );
  const members = useAppState((state) => state.frame?.members);
  const names = members?.map((member) => member.name) ?? [];
  return [chosen ?? leader ?? names[0] ?? '', names];
}

interface TextFieldProps {
  readonly label: string;
  readonly value: string;
  readonly required: boolean;
  readonly onChange: (value: string) => void;
}

function TextField({ label, value, required, onChange }: TextFieldProps): JSX.Element {
  return (
    <label className="field field-grow">
      <span>{label}</span>
      <input
        className="mono"
        value={value}
        required={required}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        onChange={(event) => {
          onChange(event.target.value);
        }}
      />
    </label>
  );
}

function RequestForm(): JSX.Element {
  const messages = useMessages();
  const { request, setEndpoint, setPanelOpen } = useActions();
  const covers = useLayout().maxScale !== undefined;
  const [endpoint, names] = useEndpoint();
  const [method, setMethod] = useState<Method>('put');
  const [key, setKey] = useState('foo');
  const [value, setValue] = useState('bar');
  const [prefix, setPrefix] = useState(false);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    request(method === 'put' ? { method, key, value } : { method, key, prefix }, endpoint);
    // In presentation and embed modes the form covers the timeline, so close it to show the
    // request's effects.
    if (covers) setPanelOpen('client', false);
  };
  return (
    <form className="request-form" onSubmit={submit} aria-label={messages.request.title}>
      <label className="field">
        <span>{messages.request.method}</span>
        <select
          value={method}
          onChange={(event) => {
            setMethod(METHODS.find((each) => each === event.target.value) ?? 'put');
          }}
        >
          {METHODS.map((each) => (
            <option key={each} value={each}>
              {messages.request.methods[each]}
            </option>
          ))}
        </select>
      </label>
      <TextField label={messages.request.key} value={key} required onChange={setKey} />
      {method === 'put' ? (
        <TextField
          label={messages.request.value}
          value={value}
          required={false}
          onChange={setValue}
        />
      ) : (
        <label className="check">
          <input
            type="checkbox"
            checked={prefix}
            onChange={(event) => {
              setPrefix(event.target.checked);
            }}
          />
          <span>{messages.request.prefix}</span>
        </label>
      )}
      <label className="field">
        <span>{messages.request.through}</span>
        <select
          value={endpoint}
          onChange={(event) => {
            setEndpoint(event.target.value);
          }}
        >
          {names.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </label>
      <button type="submit" className="button button-strong">
        {messages.request.send}
      </button>
    </form>
  );
}

export function ClientPanel(): JSX.Element {
  const messages = useMessages();
  const requests = useAppState((state) => state.requests);
  const ref = useRef<HTMLElement>(null);
  const asked = useRef(requests.length > 0);
  useEffect(() => {
    // Scroll to the form only if no request was sent yet. Otherwise the user is watching the
    // cluster view.
    if (!asked.current) ref.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <section ref={ref} className="request-bar" aria-label={messages.actions.request}>
      <RequestForm />
      <ul className="answers" aria-label={messages.request.answers} aria-live="polite">
        {requests.length === 0 && <li className="quiet">{messages.request.empty}</li>}
        {requests.toReversed().map((request) => (
          <RequestResult key={request.id} request={request} />
        ))}
      </ul>
    </section>
  );
}
