/** Lists the latest events that a watcher received. */

import type { JSX } from 'react';
import { equalBytes } from '#base/bytes.ts';
import { englishData } from '#i18n/en/data.ts';
import { byteId, showBytes } from '#protocol/data/byte-text.ts';
import {
  WATCHER_EVENTS_MAX,
  type ReceivedEvent,
  type StoredChange,
  type WatcherView,
} from '#protocol/data/data.ts';
import { useData } from '#web/features/data/parts/use-data.ts';
import { ValueDiff } from '#web/features/data/parts/ValueDiff.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

type ShownEvent = ReceivedEvent & Pick<StoredChange, 'before' | 'excerpt'>;

const storedEvent = (change: StoredChange): ShownEvent => ({
  key: change.key,
  revision: change.modRevision,
  value: change.tombstone ? undefined : change.value,
  isTruncated: change.value.length < change.size,
  before: change.before,
  ...(change.excerpt && { excerpt: change.excerpt }),
});

/** Completes the received events with the whole and previous values that the store still has. */
function shownEvents(
  { received, since }: WatcherView,
  changes: readonly StoredChange[],
): readonly ShownEvent[] {
  const stored = changes.map(storedEvent);
  if (received === undefined) return stored.filter(({ revision }) => revision >= since);
  return received.map((event, at) => {
    const isSameKey = ({ key }: ReceivedEvent): boolean => equalBytes(key, event.key);
    const own = stored.find((each) => each.revision === event.revision && isSameKey(each));
    const shown = own ?? event;
    const previous = received.slice(at + 1).find(isSameKey);
    // A diff of truncated values would show changes that did not happen.
    const isComparable = !shown.isTruncated && previous?.isTruncated === false;
    return { ...shown, before: own?.before ?? (isComparable ? previous.value : undefined) };
  });
}

export function WatcherEvents({ watcher }: { readonly watcher: WatcherView }): JSX.Element {
  const messages = useMessages(englishData);
  const { member, key, rangeEnd, nextRevision, since, received } = watcher;
  const answer = useData({
    type: 'changes',
    member,
    key,
    rangeEnd,
    before: nextRevision,
    limit: WATCHER_EVENTS_MAX,
  });
  const events = shownEvents(watcher, answer?.changes ?? []);
  return (
    <>
      {received === undefined && <p className="quiet">{messages.watchers.unrecorded}</p>}
      {received?.length === 0 && <p className="empty">{messages.watchers.noEvents(since)}</p>}
      {events.length > 0 && (
        <Stack as="ol" className="changes" aria-label={messages.watchers.events}>
          {events.map((event) => (
            <li key={`${event.revision} ${byteId(event.key)}`}>
              <span className="mono quiet">{event.revision}</span>
              <span
                className={`change-kind ${event.value === undefined ? 'change-delete' : 'change-put'}`}
                translate="no"
              >
                {event.value === undefined ? '− DELETE' : '+ PUT'}
              </span>
              <strong className="mono">{showBytes(event.key)}</strong>
              <ValueDiff before={event.before} after={event.value} excerpt={event.excerpt} />
              {event.isTruncated && event.excerpt === undefined && (
                <span className="quiet">{messages.keys.cut}</span>
              )}
            </li>
          ))}
        </Stack>
      )}
    </>
  );
}
