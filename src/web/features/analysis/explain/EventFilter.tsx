/** Search, filters and the "show all" switch of the event feed. */

import type { JSX } from 'react';
import { Select } from '#web/shared/components/Select.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { FEED_GROUPS, type FeedFilter } from '#web/features/analysis/explain/feed-filter.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';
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
        {...VERBATIM}
        type="search"
        aria-label={messages.events.search}
        placeholder={messages.events.search}
        value={filter.text}
        onChange={(event) => {
          onFilter({ ...filter, text: event.target.value });
        }}
      />
      <Select
        aria-label={messages.panels.member}
        value={filter.member}
        options={[
          [undefined, messages.events.everyone],
          ...(members?.split(' ') ?? []).map((name) => [name, name] as const),
        ]}
        onChange={(member) => onFilter({ ...filter, member })}
      />
      <Select
        aria-label={messages.events.about}
        value={filter.group}
        options={[undefined, ...FEED_GROUPS].map((group) => [
          group,
          messages.events.groups[group ?? 'all'],
        ])}
        onChange={(group) => onFilter({ ...filter, group })}
      />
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
