/** Form for a remote cluster's endpoints and credentials. */

import { useRef, useState, type JSX, type SubmitEvent } from 'react';
import type { Attach, AttachResponse, AttachQuery } from '#protocol/remote.ts';
import type { RemoteMessages } from '#i18n/en/remote.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { TextField } from '#web/shared/components/TextField.tsx';
import { ErrorNotice } from '#web/shared/components/ErrorNotice.tsx';
import { EndpointErrors } from '#web/features/remote/RemoteMembers.tsx';
import '#web/features/remote/remote.css';

const FILES = ['ca', 'cert', 'key'] as const;
const EMPTY_QUERY: AttachQuery = {
  endpoints: '',
  user: '',
  password: '',
  ca: '',
  cert: '',
  key: '',
};

interface AttachFormProps {
  readonly attach: Attach;
  /** Whether to offer certificate files; a browser that connects directly uses its own. */
  readonly hasFiles: boolean;
  readonly messages: RemoteMessages['attach'];
}

export function AttachForm({ attach, hasFiles, messages }: AttachFormProps): JSX.Element {
  const [query, setQuery] = useState(EMPTY_QUERY);
  const [answer, setAnswer] = useState<AttachResponse | 'pending'>();
  const isPending = answer === 'pending';
  const set = (part: Partial<AttachQuery>): void => setQuery((before) => ({ ...before, ...part }));
  const credentials = useRef<HTMLDetailsElement>(null);
  const connect = async (checksKeys: boolean): Promise<void> => {
    setAnswer('pending');
    const response = await attach(query, checksKeys);
    if (response.type === 'failed' && response.problem !== 'unreachable')
      credentials.current?.toggleAttribute('open', true);
    setAnswer(response);
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (!isPending) void connect(query.user === '');
  };
  return (
    <form className="attach-form" onSubmit={submit} aria-label={messages.title}>
      <TextField
        label={messages.endpoints}
        value={query.endpoints}
        onChange={(endpoints) => set({ endpoints })}
        required
        placeholder="http://127.0.0.1:2379,http://127.0.0.1:2479"
      />
      <details ref={credentials}>
        <summary>{hasFiles ? messages.more : messages.user}</summary>
        <Row wrap align="end">
          <TextField
            label={messages.user}
            value={query.user}
            onChange={(user) => set({ user })}
            required={query.password !== ''}
          />
          <label className="field field-grow">
            <span>{messages.password}</span>
            <input
              type="password"
              autoComplete="off"
              value={query.password}
              onChange={({ target }) => set({ password: target.value })}
            />
          </label>
        </Row>
        {hasFiles &&
          FILES.map((name) => (
            <label key={name} className="field">
              <span>{messages.files[name]}</span>
              <input
                type="file"
                accept=".pem,.crt,.cer,.key"
                onChange={({ target }) => {
                  const [file] = target.files ?? [];
                  if (file === undefined) set({ [name]: '' });
                  // An empty file must be rejected as invalid, not taken for a request to connect
                  // without TLS.
                  else void file.text().then((text) => set({ [name]: text === '' ? '\n' : text }));
                }}
              />
            </label>
          ))}
      </details>
      <Button type="submit" variant="primary" aria-disabled={isPending}>
        {isPending ? messages.connecting : messages.show}
      </Button>
      {!isPending && answer?.type === 'failed' && (
        <ErrorNotice>
          <p>{messages.problems[answer.problem]}</p>
          {answer.problem === 'user-for-keys' && (
            <Row>
              <Button onClick={() => void connect(false)}>{messages.statusOnly}</Button>
            </Row>
          )}
          <EndpointErrors endpoints={answer.endpoints} />
        </ErrorNotice>
      )}
      {!isPending && answer?.type === 'error' && (
        <ErrorNotice>
          <p>
            {messages.problems[answer.problem]}{' '}
            {answer.detail !== '' && <small className="quiet">({answer.detail})</small>}
          </p>
        </ErrorNotice>
      )}
    </form>
  );
}
