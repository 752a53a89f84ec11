/** Active watches with their events, and watches that ended with an error. */

import { useMemo, useState, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import type { RequestState } from '#web/store/state.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import { resultOf, shortened } from '#web/features/client/request-result.ts';
import { latestEvents, type WatchEvent } from '#web/features/client/watch-events.ts';
import { useShownRequests } from '#web/features/client/use-shown-requests.ts';
import { useReveal } from '#web/features/client/use-reveal.ts';

const EVENTS_MAX = 10;
const KEY_MAX = 40;

interface Props {
  readonly watch: RequestState;
}

const isPrefix = ({ input }: RequestState): boolean => input.method === 'watch' && input.prefix;

function EventText({ watch, event }: Props & { readonly event: WatchEvent }): JSX.Element {
  const { client } = useMessages();
  const { type, key, value, revision } = event;
  return (
    <>
      <code>{[type, ...(isPrefix(watch) ? [key] : []), value].join(' ')}</code>
      <span className="quiet"> · {client.revision(revision)}</span>
    </>
  );
}

/** Explains why an active watch receives no events. */
function WatchNotes({ watch, hasEvents }: Props & { readonly hasEvents: boolean }): JSX.Element {
  const { client } = useMessages();
  const { output, sent } = watch;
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
      {!hasEvents && !isOffline && <p className="quiet">{client.noEvents}</p>}
    </>
  );
}

function Watch({ watch }: Props): JSX.Element {
  const { client } = useMessages();
  const { request, stopRequest } = useActions();
  const { id, input, endpoint, output } = watch;
  const result = output.busy ? undefined : resultOf(watch);
  const [showsAll, setShowsAll] = useState(false);
  const [latest, ...earlier] = useMemo(
    () => (output.busy ? latestEvents(output, EVENTS_MAX) : []),
    [output],
  );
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
          {latest !== undefined && (
            <>
              <span aria-hidden="true"> →</span>{' '}
              <span className="watch-latest">
                <EventText watch={watch} event={latest} />
              </span>
            </>
          )}
        </div>
        {earlier.length > 0 && (
          <Button
            variant="link"
            size="inline"
            hasArrow
            aria-expanded={showsAll}
            onClick={() => setShowsAll(!showsAll)}
          >
            {client.earlier(earlier.length)}
          </Button>
        )}
        {!output.busy && (
          <Button variant="link" size="inline" onClick={restart}>
            {client.watchAgain}
          </Button>
        )}
        <Button variant="link" size="inline" onClick={() => stopRequest(id)}>
          {output.busy ? client.stop : client.dismiss}
        </Button>
      </Row>
      {output.busy && <WatchNotes watch={watch} hasEvents={latest !== undefined} />}
      {showsAll && earlier.length > 0 && (
        <ol aria-label={client.watchEvents}>
          {earlier.map((event, at) => (
            <li key={at}>
              <EventText watch={watch} event={event} />
            </li>
          ))}
        </ol>
      )}
      {result?.type === 'error' && result.advice === 'auth' && <p>{client.advice.auth}</p>}
    </li>
  );
}

export function Watches(): JSX.Element | false {
  const { client } = useMessages();
  const requests = useShownRequests();
  const watches = requests.filter(
    (each) =>
      each.input.method === 'watch' && (each.output.busy || resultOf(each).type === 'error'),
  );
  const write = requests.findLast(
    ({ input, output }) => (input.method === 'put' || input.method === 'del') && !output.busy,
  );
  // On a phone, a write's response can push the event that it causes off the screen.
  const cause = useMedia(NARROW) ? write?.id : undefined;
  const list = useReveal<HTMLUListElement>([watches.at(-1)?.id, cause].join());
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
