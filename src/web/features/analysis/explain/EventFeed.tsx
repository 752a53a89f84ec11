/**
 * The event feed, newest first. Scrolling down freezes the list and shows a count of newer events.
 */

import { useMemo, useRef, useState, type JSX, type ReactNode } from 'react';
import type { FeedItem } from '#protocol/feed.ts';
import { Button } from '#web/shared/components/Button.tsx';
import type { PlaygroundState } from '#web/store/state.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useDeferredWhilePaused } from '#web/shared/hooks/use-deferred-while-paused.ts';
import { useThrottledState } from '#web/shared/hooks/use-throttled-state.ts';
import { foldActions } from '#web/shared/text/fold-actions.ts';
import { EventFilter } from '#web/features/analysis/explain/EventFilter.tsx';
import { EventRow, type EventMark } from '#web/features/analysis/explain/EventRow.tsx';
import { filterFeed, isFiltering, NO_FILTER } from '#web/features/analysis/explain/feed-filter.ts';
import { keyEvents, notableEvents } from '#web/features/analysis/explain/notable-events.ts';

/** Maximum number of rows while the list follows new events, and once it is scrolled down. */
const [LIVE_MAX, HELD_MAX] = [30, 200];

const feedOf = (state: PlaygroundState): readonly FeedItem[] => state.feed;

/** Returns a function that gives each event's relation to the hovered or selected item. */
function useMarks(): (id: number) => EventMark {
  const related = useAppState((state) => state.related);
  const selected = useAppState((state) =>
    state.selected?.type === 'event' ? state.selected.id : undefined,
  );
  return (id) =>
    id === 0
      ? undefined
      : id === selected
        ? 'selected'
        : related.causes.has(id)
          ? 'cause'
          : related.effects.has(id)
            ? 'effect'
            : undefined;
}

/** @param children content for the bar above the list */
export function EventFeed({ children }: { readonly children: ReactNode }): JSX.Element {
  const messages = useMessages();
  const feed = useDeferredWhilePaused(useThrottledState(feedOf));
  // The list lags behind the store, so a restored run would seem to have no events at first.
  const isLoading = useAppState(
    (state) => state.frame === undefined || (feed.length === 0 && state.feed.length > 0),
  );
  const all = useAppState((state) => state.preferences.everyEvent);
  const [filter, setFilter] = useState(NO_FILTER);
  const [isFilterOpen, setFilterOpen] = useState(false);
  const detailed = all || isFiltering(filter);
  const markOf = useMarks();
  const list = useRef<HTMLOListElement>(null);
  const [heldAt, setHeldAt] = useState<number>();
  const wanted = useMemo(() => {
    if (all) return filterFeed(feed, filter, messages);
    return filterFeed((detailed ? notableEvents : keyEvents)(foldActions(feed)), filter, messages);
  }, [all, detailed, feed, filter, messages]);
  const upTo = heldAt === undefined ? wanted : wanted.filter((item) => item.seq <= heldAt);
  const newer = wanted.length - upTo.length;
  const shown = upTo.slice(-(heldAt === undefined ? LIVE_MAX : HELD_MAX)).toReversed();
  return (
    <div className="events">
      <div className="events-bar">
        {children}
        <Button
          variant="text"
          hasArrow
          className={detailed ? 'events-filtered' : undefined}
          aria-expanded={isFilterOpen}
          onClick={() => setFilterOpen(!isFilterOpen)}
        >
          {messages.events.filter}
        </Button>
      </div>
      {isFilterOpen && <EventFilter filter={filter} onFilter={setFilter} />}
      {newer > 0 && (
        <Button
          className="newer"
          onClick={() => {
            setHeldAt(undefined);
            list.current?.scrollTo({ top: 0 });
          }}
        >
          ↑ {messages.events.newer(newer)}
        </Button>
      )}
      {shown.length === 0 && !isLoading && (
        <p className="empty">
          {isFiltering(filter) ? messages.events.noMatch : messages.events.empty}
        </p>
      )}
      <ol
        ref={list}
        className="event-list"
        tabIndex={0}
        aria-label={messages.panels.why}
        onScroll={(event) => {
          const down = event.currentTarget.scrollTop > 12;
          if (!down) setHeldAt(undefined);
          else if (heldAt === undefined) setHeldAt(feed.at(-1)?.seq);
        }}
      >
        {shown.map((item) => (
          <EventRow
            key={`${item.seq} ${item.fact.type}`}
            item={item}
            detailed={detailed}
            mark={markOf(item.id)}
          />
        ))}
      </ol>
    </div>
  );
}
