/**
 * The event feed, newest first. Scrolling down freezes the list and shows a count of newer events.
 */

import { memo, useMemo, useRef, useState, type JSX } from 'react';
import type { FeedItem } from '#protocol/feed.ts';
import type { Selection } from '#protocol/selection.ts';
import type { LocaleMessages } from '#web/i18n/en/messages.ts';
import { formatTime } from '#web/i18n/measure.ts';
import { termClass } from '#web/shared/drawing/term-color.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useHoverHighlight } from '#web/shared/hooks/use-hover-highlight.ts';
import { clientName } from '#web/shared/text/client-name.ts';
import { NonBreakingNames } from '#web/shared/components/NonBreakingNames.tsx';
import { useDeferredWhilePaused } from '#web/shared/hooks/use-deferred-while-paused.ts';
import {
  FEED_GROUPS,
  filterFeed,
  isFiltering,
  NO_FILTER,
  type FeedFilter,
} from '#web/features/analysis/explain/feed-filter.ts';
import { notableEvents } from '#web/features/analysis/explain/notable-events.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';

/** Maximum number of events rendered. */
const SHOWN_MAX = 200;

/** An event's relation to the selection. */
type Mark = 'selected' | 'cause' | 'effect' | undefined;

interface SentenceProps {
  readonly item: FeedItem;
  readonly messages: LocaleMessages;
  readonly mark: Mark;
}

const Sentence = memo(function Sentence({ item, messages, mark }: SentenceProps): JSX.Element {
  const { select } = useActions();
  const { actor, text, rule } = messages.fact(item);
  const name = clientName(actor, messages);
  const selection: Selection | undefined =
    item.id === 0 ? undefined : { type: 'event', id: item.id, at: item.at };
  const pointing = useHoverHighlight(selection);
  const related = mark === 'cause' || mark === 'effect' ? messages.events[mark] : undefined;
  const body = (
    <>
      <span className="event-time">{formatTime(item.at)}</span>
      {item.term === undefined || item.term === 0 ? (
        <span />
      ) : (
        <span className={`chip ${termClass(item.term)}`}>{item.term}</span>
      )}
      <span className="event-text">
        <strong>{name}</strong>
        {messages.space(name, text)}
        {item.fact.type === 'command' ? (
          <code>
            <CommandLine line={text} />
          </code>
        ) : (
          <NonBreakingNames text={text} />
        )}
        {rule !== undefined && <small>{rule}</small>}
        {related !== undefined && <small className="event-related">{related}</small>}
      </span>
    </>
  );
  return (
    <li
      className={`event-item event-${item.fact.type}${mark === undefined ? '' : ` event-is-${mark}`}`}
    >
      {selection === undefined ? (
        <div className="event">{body}</div>
      ) : (
        <button
          type="button"
          className="event"
          aria-pressed={mark === 'selected'}
          onClick={() => {
            select(mark === 'selected' ? undefined : selection);
          }}
          {...pointing}
        >
          {body}
        </button>
      )}
    </li>
  );
});

interface FilterRowProps {
  readonly filter: FeedFilter;
  readonly onFilter: (filter: FeedFilter) => void;
}

function FilterRow({ filter, onFilter }: FilterRowProps): JSX.Element {
  const messages = useMessages();
  const members = useAppState((state) => state.frame?.members);
  const all = useAppState((state) => state.preferences.everyEvent);
  const { prefer } = useActions();
  return (
    <div className="feed-filter" role="search" aria-label={messages.events.filter}>
      <input
        type="search"
        aria-label={messages.events.search}
        placeholder={messages.events.search}
        value={filter.text}
        onChange={(event) => {
          onFilter({ ...filter, text: event.target.value });
        }}
      />
      <select
        aria-label={messages.panels.member}
        value={filter.member ?? ''}
        onChange={(event) => {
          onFilter({
            ...filter,
            member: event.target.value === '' ? undefined : event.target.value,
          });
        }}
      >
        <option value="">{messages.events.everyone}</option>
        {members?.map(({ name }) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
      </select>
      <select
        aria-label={messages.events.about}
        value={filter.group ?? ''}
        onChange={(event) => {
          onFilter({ ...filter, group: FEED_GROUPS.find((group) => group === event.target.value) });
        }}
      >
        <option value="">{messages.events.groups.all}</option>
        {FEED_GROUPS.map((group) => (
          <option key={group} value={group}>
            {messages.events.groups[group]}
          </option>
        ))}
      </select>
      <label className="check" title={messages.events.quietExplained}>
        <input
          type="checkbox"
          checked={all}
          onChange={(event) => {
            prefer({ everyEvent: event.target.checked });
          }}
        />
        <span>{messages.events.quiet}</span>
      </label>
    </div>
  );
}

/** Returns a function that gives each event's relation to the hovered or selected item. */
function useMarks(): (id: number) => Mark {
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

export function EventFeed(): JSX.Element {
  const messages = useMessages();
  const feed = useDeferredWhilePaused(useAppState((state) => state.feed));
  const all = useAppState((state) => state.preferences.everyEvent);
  const [filter, setFilter] = useState(NO_FILTER);
  const markOf = useMarks();
  const list = useRef<HTMLOListElement>(null);
  const [heldAt, setHeldAt] = useState<number>();
  const wanted = useMemo(
    () => filterFeed(all ? feed : notableEvents(feed), filter, messages),
    [all, feed, filter, messages],
  );
  const upTo = heldAt === undefined ? wanted : wanted.filter((item) => item.seq <= heldAt);
  const newer = wanted.length - upTo.length;
  const shown = upTo.slice(-SHOWN_MAX).toReversed();
  return (
    <div className="events">
      <FilterRow filter={filter} onFilter={setFilter} />
      {newer > 0 && (
        <button
          type="button"
          className="button newer"
          onClick={() => {
            setHeldAt(undefined);
            list.current?.scrollTo({ top: 0 });
          }}
        >
          ↑ {messages.events.newer(newer)}
        </button>
      )}
      {shown.length === 0 && (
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
          <Sentence key={item.seq} item={item} messages={messages} mark={markOf(item.id)} />
        ))}
      </ol>
    </div>
  );
}
