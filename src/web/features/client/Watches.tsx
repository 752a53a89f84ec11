/** Active watches with their events, and watches that ended with an error. */

import { useMemo, useState, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import type { RequestState } from '#web/store/state.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { resultOf, shortened } from '#web/features/client/request-result.ts';
import { latestEvents } from '#web/features/client/watch-events.ts';
import { useShownRequests } from '#web/features/client/use-shown-requests.ts';
import { useReveal } from '#web/features/client/use-reveal.ts';

const EVENTS_MAX = 10;
const KEY_MAX = 40;

interface Props {
  readonly watch: RequestState;
}

const isPrefix = ({ input }: RequestState): boolean => input.method === 'watch' && input.prefix;

function Events({ watch }: Props): JSX.Element {
  const { client } = useMessages();
  const [showsAll, setShowsAll] = useState(false);
  const { output, sent } = watch;
  const events = useMemo(() => latestEvents(output, EVENTS_MAX), [output]);
  const isOffline = useAppState(
    ({ frame }) =>
      !frame?.members.some(({ name, life }) => life === 'up' && sent?.members.includes(name)),
  );
  if (sent === undefined) return <p>{client.awaitsLeader}</p>;
  // The terminal reports on stderr when it stops passing on a command's output.
  const last = output.blocks.at(-1)?.lines.at(-1);
  return (
    <>
      {isOffline && <p className="client-warning">{client.watchOffline}</p>}
      {last?.kind === 'error' && <p className="client-warning">{last.text}</p>}
      {events.length === 0 && !isOffline && <p className="quiet">{client.noEvents}</p>}
      <Row align="baseline" className="client-item">
        <ol aria-label={client.watchEvents}>
          {events.slice(0, showsAll ? undefined : 1).map(({ type, key, value, revision }, at) => (
            <li key={at}>
              <code>{[type, ...(isPrefix(watch) ? [key] : []), value].join(' ')}</code>
              <span className="quiet"> · {client.revision(revision)}</span>
            </li>
          ))}
        </ol>
        {events.length > 1 && (
          <Button
            variant="link"
            size="inline"
            hasArrow
            aria-expanded={showsAll}
            onClick={() => setShowsAll(!showsAll)}
          >
            {client.earlier(events.length - 1)}
          </Button>
        )}
      </Row>
    </>
  );
}

function Watch({ watch }: Props): JSX.Element {
  const { client } = useMessages();
  const { request, stopRequest } = useActions();
  const { id, input, endpoint, output } = watch;
  const result = output.busy ? undefined : resultOf(watch);
  const restart = (): void => {
    stopRequest(id);
    request(input, endpoint);
  };
  return (
    <li className={output.busy ? undefined : 'watch-ended'}>
      <Row align="baseline" className="client-item">
        <div title={result?.type === 'error' ? result.text : undefined}>
          <strong>{output.busy ? client.watching : client.watchEnded}</strong>{' '}
          <code>
            {shortened(input.key, KEY_MAX)}
            {isPrefix(watch) && '*'}
          </code>
          {result?.type === 'error' && (
            <span className="quiet">
              {' '}
              · {result.advice === 'no-leader' ? client.watchNoLeader : result.text}
            </span>
          )}
          {output.busy && endpoint !== undefined && <span className="quiet"> · {endpoint}</span>}
        </div>
        {!output.busy && (
          <Button variant="link" size="inline" onClick={restart}>
            {client.watchAgain}
          </Button>
        )}
        <Button variant="link" size="inline" onClick={() => stopRequest(id)}>
          {output.busy ? client.stop : client.dismiss}
        </Button>
      </Row>
      {output.busy && <Events watch={watch} />}
      {result?.type === 'error' && result.advice === 'auth' && <p>{client.advice.auth}</p>}
    </li>
  );
}

export function Watches(): JSX.Element | false {
  const { client } = useMessages();
  const watches = useShownRequests().filter(
    (each) =>
      each.input.method === 'watch' && (each.output.busy || resultOf(each).type === 'error'),
  );
  const list = useReveal<HTMLUListElement>(watches.at(-1)?.id);
  return (
    watches.length > 0 && (
      <ul ref={list} className="client-watches" aria-label={client.watches}>
        {watches.map((watch) => (
          <Watch key={watch.id} watch={watch} />
        ))}
      </ul>
    )
  );
}
