/** The latest request and any still in progress. Earlier ones are shown on demand. */

import { useState, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import type { PanelRequest } from '#protocol/panel-request.ts';
import { isRunning } from '#web/store/requests/shown-requests.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import { PausedNote, Progress, Result } from '#web/features/client/RequestStatus.tsx';
import { shortened } from '#web/features/client/request-result.ts';
import { useShownRequests } from '#web/features/client/use-shown-requests.ts';
import { isPast } from '#web/features/timeline/is-past.ts';
import { useReveal } from '#web/features/client/use-reveal.ts';

const LABEL_MAX = 40;

function Response({ request }: { readonly request: PanelRequest }): JSX.Element {
  const { client } = useMessages();
  const { stopRequest } = useActions();
  const { input, id } = request;
  // A request in the past is only being replayed.
  const isReplayed = useAppState(({ frame }) => isPast(frame));
  const label = [input.method, input.key, ...(input.method === 'put' ? [input.value] : [])];
  return (
    <Row as="li" align="baseline" className="client-item">
      <div>
        <code>{shortened(label.join(' '), LABEL_MAX)}</code>
        <span aria-hidden="true"> → </span>
        {isRunning(request) ? <Progress request={request} /> : <Result request={request} />}
      </div>
      {isRunning(request) && !isReplayed && (
        <Button variant="link" size="inline" onClick={() => stopRequest(id)}>
          {client.stop}
        </Button>
      )}
    </Row>
  );
}

export function Responses(): JSX.Element {
  const { client } = useMessages();
  const [showsAll, setShowsAll] = useState(false);
  const requests = useShownRequests()
    .filter(({ input }) => input.method !== 'watch')
    .toReversed();
  const hasDropped = useAppState(({ frame }) => frame?.requests?.hasDropped === true);
  const current = requests.filter((each, at) => at === 0 || isRunning(each));
  const isBusy = current.some(isRunning);
  const finished = requests.find((each) => !isRunning(each));
  // On a phone, the first line is directly below the form, so only a long result needs scrolling.
  const sent = useMedia(NARROW) ? undefined : requests[0]?.id;
  const list = useReveal<HTMLUListElement>([sent, finished?.id].join());
  return (
    <>
      <Row align="baseline" className="client-responses client-item">
        <ul ref={list} aria-label={client.responses} aria-live="polite">
          {(showsAll ? requests : current).map((request) => (
            <Response key={request.id} request={request} />
          ))}
        </ul>
        {current.length < requests.length && (showsAll || !isBusy) && (
          <Button
            variant="link"
            size="inline"
            hasArrow
            aria-expanded={showsAll}
            onClick={() => setShowsAll(!showsAll)}
          >
            {client.earlier(requests.length - current.length)}
          </Button>
        )}
      </Row>
      {hasDropped && (showsAll || current.length === requests.length) && (
        <p className="quiet">{client.droppedResponses}</p>
      )}
      {isBusy && <PausedNote />}
    </>
  );
}
