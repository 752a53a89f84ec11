/** Search, filters and the "show all" switch of the event feed. */

import type { JSX } from 'react';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { FEED_GROUPS, type FeedFilter } from '#web/features/analysis/explain/feed-filter.ts';
import '#web/shared/styles/sections.css';

interface EventFilterProps {
  readonly filter: FeedFilter;
  readonly onFilter: (filter: FeedFilter) => void;
}

export function EventFilter({ filter, onFilter }: EventFilterProps): JSX.Element {
  const messages = useMessages();
  const members = useAppState((state) => state.frame?.members.map(({ name }) => name).join(' '));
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
        {members?.split(' ').map((name) => (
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
