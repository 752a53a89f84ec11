/** The latest request and result, and any in progress. Earlier ones are shown on demand. */

import { useState, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import type { PanelRequest } from '#protocol/panel-request.ts';
import { requestTarget } from '#web/store/requests/request-target.ts';
import {
  counterpartOf,
  isFailedWrite,
  isRunning,
  listResponses,
} from '#web/store/requests/shown-requests.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useClientDock } from '#web/shared/hooks/use-client-dock.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import {
  PausedNote,
  Progress,
  Result,
  SentAs,
  WhyLink,
} from '#web/features/client/RequestStatus.tsx';
import { requestGist, shortRequestLabel } from '#web/features/client/request-gist.ts';
import { useShownRequests } from '#web/features/client/use-shown-requests.ts';
import { isPast } from '#web/features/timeline/is-past.ts';
import { useReveal } from '#web/features/client/use-reveal.ts';

function BriefResult({ request }: { readonly request: PanelRequest }): JSX.Element {
  const messages = useMessages();
  if (!isFailedWrite(request)) return <Result request={request} />;
  return (
    <>
      <span className="client-brief">{requestGist(request, messages)}</span>{' '}
      <WhyLink request={request} />
    </>
  );
}

interface ResponseProps {
  readonly request: PanelRequest;
  readonly isBrief: boolean;
}

function Response({ request, isBrief }: ResponseProps): JSX.Element {
  const Ending = isBrief ? BriefResult : Result;
  const { client } = useMessages();
  const { stopRequest } = useActions();
  const { input, id } = request;
  // A request in the past is only being replayed.
  const isReplayed = useAppState(({ frame }) => isPast(frame));
  return (
    <Row as="li" align="baseline" className="client-item">
      <div>
        <code>{shortRequestLabel(input)}</code>
        <SentAs request={request} />
        <span aria-hidden="true"> → </span>
        {isRunning(request) ? <Progress request={request} /> : <Ending request={request} />}
      </div>
      {isRunning(request) && !isReplayed && (
        <Button variant="link" size="inline" onClick={() => stopRequest(id)}>
          {client.stop}
        </Button>
      )}
    </Row>
  );
}

/** Names a request's member if the form above it would now send that request elsewhere. */
function OtherEndpoint({ request }: { readonly request: PanelRequest }): JSX.Element | false {
  const { client } = useMessages();
  const target = useAppState(
    ({ frame, endpoint }) =>
      frame && requestTarget(frame, request.input, endpoint).members[0]?.name,
  );
  const member = request.progress?.member ?? request.members[0];
  return (
    member !== undefined && member !== target && <p className="quiet">{client.sentTo(member)}</p>
  );
}

function useResponses() {
  const hasDropped = useAppState(({ frame }) => frame?.requests?.hasDropped === true);
  return { ...listResponses(useShownRequests()), hasDropped };
}

/** The earlier responses on their own. The enlarged dock lists them after the watches. */
export function EarlierResponses(): JSX.Element | false {
  const { client } = useMessages();
  const { requests, current, hasDropped } = useResponses();
  const earlier = requests.filter((each) => !current.includes(each));
  return (
    earlier.length > 0 && (
      <div className="client-earlier">
        <ul className="client-responses" aria-label={client.earlier(earlier.length)}>
          {earlier.map((request) => (
            <Response key={request.id} request={request} isBrief={false} />
          ))}
        </ul>
        {hasDropped && <p className="quiet">{client.droppedResponses}</p>}
      </div>
    )
  );
}

/** @param omitsEarlier whether {@link EarlierResponses} lists them instead */
export function Responses({ omitsEarlier }: { readonly omitsEarlier: boolean }): JSX.Element {
  const { client } = useMessages();
  const [showsAll, setShowsAll] = useState(false);
  if (omitsEarlier && showsAll) setShowsAll(false);
  const { requests, current, hasDropped } = useResponses();
  const brief = showsAll || omitsEarlier ? undefined : counterpartOf(requests);
  const listed = requests.filter((each) => showsAll || each === brief || current.includes(each));
  const isBusy = current.some(isRunning);
  const finished = requests.find((each) => !isRunning(each));
  // On a phone, the first line is directly below the form, so only a long result needs scrolling.
  const isDocked = useClientDock() === 'open';
  const sent = useMedia(NARROW) && !isDocked ? undefined : requests[0]?.id;
  const list = useReveal<HTMLUListElement>([sent, finished?.id].join());
  return (
    <>
      {listed[0] !== undefined && !isDocked && <OtherEndpoint request={listed[0]} />}
      <Row align="baseline" className="client-responses client-item">
        <ul ref={list} aria-label={client.responses} aria-live="polite">
          {listed.map((request) => (
            <Response key={request.id} request={request} isBrief={request === brief} />
          ))}
        </ul>
        {current.length < requests.length && (showsAll || !isBusy) && !omitsEarlier && (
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
