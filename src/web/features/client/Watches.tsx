/** Active watches with their events, and watches that ended with an error. */

import { useState, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import type { PanelRequest, WatchEvent } from '#protocol/panel-request.ts';
import { isDismissed, isRunning } from '#web/store/requests/shown-requests.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useClientDock } from '#web/shared/hooks/use-client-dock.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW } from '#web/shared/styles/breakpoints.ts';
import { Reason, SentAs, WhyLink } from '#web/features/client/RequestStatus.tsx';
import { resultOf, shortened } from '#web/features/client/request-result.ts';
import { useShownRequests } from '#web/features/client/use-shown-requests.ts';
import { watchWaitOf } from '#web/features/client/watch-wait.ts';
import { useReveal } from '#web/features/client/use-reveal.ts';

const KEY_MAX = 40;

interface Props {
  readonly watch: PanelRequest;
}

const isPrefix = ({ input }: PanelRequest): boolean => input.method === 'watch' && input.prefix;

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
function WatchNotes({ watch }: Props): JSX.Element {
  const { client } = useMessages();
  const { record, events, hasDroppedEvents, stderr } = watch;
  const state = record?.fact.type;
  if (watch.awaitsLeader === true) return <p>{client.awaitsLeader}</p>;
  return (
    <>
      {state === 'request-waiting' && (
        <p className="client-warning">
          <Reason request={watch}>{client.watchWaits[watchWaitOf(record?.fact.reason)]}</Reason>
        </p>
      )}
      {stderr !== '' && (
        <p className="client-warning" translate="no">
          {stderr}
        </p>
      )}
      {events.length === 0 && !hasDroppedEvents && state !== 'request-waiting' && (
        <p className="quiet">
          {record?.fact.reason !== undefined ? (
            <Reason request={watch}>{client.watchResumed}</Reason>
          ) : (
            client.noEvents
          )}
        </p>
      )}
    </>
  );
}

interface ListProps {
  /** Lists the earlier events of every watch, without a button for each. */
  readonly showsAllEvents: boolean;
}

function Watch({ watch, showsAllEvents }: Props & ListProps): JSX.Element {
  const { client } = useMessages();
  const { request, stopRequest } = useActions();
  const { id, input, members } = watch;
  const endpoint = members.length === 1 ? members[0] : undefined;
  const member = (watch.record?.fact.type === 'request-failed' && watch.record.member) || endpoint;
  const isOpen = isRunning(watch);
  const result = isOpen ? undefined : resultOf(watch);
  const [isExpanded, setExpanded] = useState(false);
  if (showsAllEvents && isExpanded) setExpanded(false);
  const showsAll = isExpanded || showsAllEvents;
  const [latest, ...earlier] = watch.events;
  // The dock has room for a few lines, so it follows the watch that has news.
  const news = [latest?.revision, isOpen, watch.record?.fact.type].join();
  const item = useReveal<HTMLLIElement>(news, '');
  const isDocked = useClientDock() === 'open';
  const restart = (): void => {
    stopRequest(id);
    request(input, endpoint);
  };
  const buttons = (
    <>
      {!isOpen && (
        <Button actsOnce variant="link" size="inline" onClick={restart}>
          {client.watchAgain}
        </Button>
      )}
      <Button actsOnce variant="link" size="inline" onClick={() => stopRequest(id)}>
        {isOpen ? client.stop : client.dismiss}
      </Button>
    </>
  );
  // In the dock, two buttons would leave no room for the key and the newest event.
  const hasButtonRow = isDocked && !isOpen;
  return (
    <li ref={isDocked ? item : undefined}>
      <Row align="baseline" className="client-item">
        <div>
          <strong>{isOpen ? client.watching : client.watchEnded}</strong>{' '}
          <code>
            {shortened(input.key, KEY_MAX)}
            {isPrefix(watch) && '*'}
          </code>
          <SentAs request={watch} />
          {member !== undefined && <span className="quiet"> · {member}</span>}
          {latest !== undefined && (
            <>
              <span aria-hidden="true"> →</span>{' '}
              <span className="watch-latest">
                <EventText watch={watch} event={latest} />
              </span>
            </>
          )}
        </div>
        {earlier.length > 0 && !showsAllEvents && (
          <Button
            variant="link"
            size="inline"
            hasArrow
            aria-expanded={showsAll}
            onClick={() => setExpanded(!isExpanded)}
          >
            {client.earlier(earlier.length)}
          </Button>
        )}
        {!hasButtonRow && buttons}
      </Row>
      {isOpen && <WatchNotes watch={watch} />}
      {result?.type === 'error' && (
        <p>
          <code className="client-warning">{result.text.split('\n', 1)}</code>{' '}
          <WhyLink request={watch} />
        </p>
      )}
      {hasButtonRow && <Row>{buttons}</Row>}
      {showsAll && earlier.length > 0 && (
        <ol aria-label={client.watchEvents}>
          {earlier.map((event, at) => (
            <li key={at}>
              <EventText watch={watch} event={event} />
            </li>
          ))}
        </ol>
      )}
      {watch.hasDroppedEvents && (showsAll || earlier.length === 0) && (
        <p className="quiet">{client.droppedEvents}</p>
      )}
      {result?.type === 'error' && result.advice === 'auth' && <p>{client.advice.auth}</p>}
    </li>
  );
}

export function Watches({ showsAllEvents }: ListProps): JSX.Element | false {
  const { client } = useMessages();
  const requests = useShownRequests();
  const dismissed = useAppState((state) => state.dismissedWatches);
  const watches = requests.filter(
    (each) =>
      each.input.method === 'watch' &&
      !isDismissed(each, dismissed) &&
      (isRunning(each) || resultOf(each).type === 'error'),
  );
  const write = requests.findLast(
    (each) => ['put', 'del'].includes(each.input.method) && !isRunning(each),
  );
  // On a phone, a write's response can push the event that it causes off the screen.
  const cause = useMedia(NARROW) ? write?.id : undefined;
  const newest = watches.at(-1);
  // A rejected watch gets its error only after it is listed.
  const hasEnded = newest !== undefined && !isRunning(newest);
  const list = useReveal<HTMLUListElement>([newest?.id, hasEnded, cause].join());
  const isDocked = useClientDock() === 'open';
  return (
    watches.length > 0 && (
      <ul ref={isDocked ? undefined : list} className="client-watches" aria-label={client.watches}>
        {watches.map((watch) => (
          <Watch key={watch.id} watch={watch} showsAllEvents={showsAllEvents} />
        ))}
      </ul>
    )
  );
}
