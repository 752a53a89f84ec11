/**
 * Command palette. Searches the named runs, the commands and the site's topics, and shows each
 * result's kind. The field is part of the first download, so that it takes every key while the
 * items load.
 */

import {
  use,
  useEffect,
  useEffectEvent,
  useMemo,
  useRef,
  useState,
  type JSX,
  type KeyboardEvent,
} from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';
import type { PaletteSearch, startSearch } from '#web/features/menus/palette-search.ts';
import type { PaletteItem } from '#web/features/menus/palette-items.ts';
import type { FindTopics } from '#web/features/search/find-topics.ts';
import { LoadTopics } from '#web/features/search/topics-context.ts';
import { hasTopicSearch, takesClusterCommands } from '#web/shared/commands/page-commands.ts';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useAppState, usePage, useMessages } from '#web/shared/hooks/playground-context.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

/** Lets the palette open with its items and topics from the second time on. */
const loaded: { start?: typeof startSearch; findTopics?: FindTopics } = {};

interface Sources {
  /** Undefined until its code has loaded. */
  readonly search: PaletteSearch | undefined;
  /** Undefined until the index has loaded. The commands do not wait for it. */
  readonly findTopics: FindTopics | undefined;
  /** Undefined until the simulation worker has listed them. Nothing else waits for that. */
  readonly runs: readonly SavedRun[] | undefined;
}

const noTopics: FindTopics = () => [];

/** @param onArrival called if the palette had to wait for a source, and is still open */
function useSources(onArrival: (sources: Sources) => void): Sources {
  const messages = useMessages();
  const { playground } = usePage();
  const loadTopics = use(LoadTopics);
  const hasTopics = useAppState(hasTopicSearch);
  const [sources, setSources] = useState<Omit<Sources, 'runs'>>(() => ({
    search: loaded.start?.(playground, messages),
    findTopics: hasTopics ? loaded.findTopics : noTopics,
  }));
  const [runs, setRuns] = useState<Sources['runs']>(hasTopics ? undefined : []);
  const arrive = useEffectEvent((hasFailed: boolean) => {
    if (hasFailed) playground.actions.setLoadFailed(true);
    const next = {
      search: sources.search ?? loaded.start?.(playground, messages),
      findTopics: sources.findTopics ?? (hasFailed ? noTopics : loaded.findTopics),
    };
    setSources(next);
    onArrival({ ...next, runs });
  });
  const needs = sources.search ? (sources.findTopics ? undefined : 'topics') : 'commands';
  useEffect(() => {
    if (needs === undefined) return undefined;
    let isOpen = true;
    const load = async (): Promise<void> => {
      if (needs === 'commands')
        loaded.start = (await import('#web/features/menus/palette-search.ts')).startSearch;
      else loaded.findTopics = (await loadTopics?.()) ?? noTopics;
    };
    load().then(
      () => isOpen && arrive(false),
      () => isOpen && arrive(true),
    );
    return () => {
      isOpen = false;
    };
  }, [needs, loadTopics]);
  const receiveRuns = useEffectEvent((listed: readonly SavedRun[]) => {
    setRuns(listed);
    onArrival({ ...sources, runs: listed });
  });
  useEffect(() => {
    if (!hasTopics) return undefined;
    let isOpen = true;
    playground.actions.listRuns().then(
      (listed) => isOpen && receiveRuns(listed),
      () => isOpen && receiveRuns([]),
    );
    return () => {
      isOpen = false;
    };
  }, [hasTopics, playground]);
  return { ...sources, runs };
}

function kindOf(item: PaletteItem): keyof LocaleMessages['controls']['palette']['kinds'] {
  if (item.type === 'run') return item.run.openIn === 'other-tab' ? 'runElsewhere' : 'run';
  return item.type === 'topic' ? item.topic.kind : 'command';
}

/** The highlighted row. Its ID keeps it highlighted when late results shift it. */
interface Highlight {
  readonly at: number;
  readonly id?: string | undefined;
}

const highlighted = (
  items: readonly PaletteItem[],
  { at, id }: Highlight,
): PaletteItem | undefined =>
  items.find((item) => item.id === id) ?? items[Math.min(at, items.length - 1)];

export function Palette(): JSX.Element {
  const { palette } = useMessages().controls;
  const takesLines = useAppState(takesClusterCommands);
  const [query, setQuery] = useState('');
  const [highlight, setHighlight] = useState<Highlight>({ at: 0 });
  // An early Enter waits for the first row, unless the user changes the text or the selection.
  const [isEntered, setEntered] = useState(false);
  const list = useRef<HTMLUListElement>(null);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // Runs after the dialog has opened and taken focus.
    input.current?.focus();
  }, []);
  const { search, findTopics, runs } = useSources((arrived) => {
    if (!isEntered) return;
    const items = arrived.search?.find(query, arrived.findTopics, arrived.runs) ?? [];
    const item = highlighted(items, highlight);
    if (item !== undefined) arrived.search?.run(item);
  });
  const isLoading = search === undefined || findTopics === undefined || runs === undefined;
  const found = useMemo(
    () => search?.find(query, findTopics, runs) ?? [],
    [search, findTopics, runs, query],
  );
  const isMixed = found.some((item) => kindOf(item) !== 'command');
  const chosen = highlighted(found, highlight);
  const at = chosen === undefined ? highlight.at : found.indexOf(chosen);
  const move = (to: number): void => {
    const next = Math.max(0, chosen === undefined ? to : Math.min(found.length - 1, to));
    setHighlight({ at: next, id: found[next]?.id });
    setEntered(false);
    list.current?.children[next]?.scrollIntoView({ block: 'nearest' });
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const moves: Readonly<Record<string, number>> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      PageDown: at + 8,
      PageUp: at - 8,
    };
    const to = moves[event.key];
    // The browser would answer a second Ctrl+K by moving the focus to its address bar.
    const isOwnShortcut = (event.ctrlKey || event.metaKey) && !event.altKey && event.key === 'k';
    if (to !== undefined) move(to);
    else if (event.key === 'Enter' && chosen === undefined) setEntered(true);
    else if (event.key === 'Enter' && chosen !== undefined) search?.run(chosen);
    else if (!isOwnShortcut) return;
    event.preventDefault();
  };
  return (
    <Dialog title={palette.title}>
      <input
        ref={input}
        className="palette-input"
        role="combobox"
        aria-label={palette.field}
        aria-expanded
        aria-controls="palette-list"
        aria-autocomplete="list"
        aria-activedescendant={chosen === undefined ? undefined : `palette-${chosen.id}`}
        placeholder={takesLines ? palette.placeholder : palette.topicPlaceholder}
        value={query}
        {...VERBATIM}
        onChange={(event) => {
          setQuery(event.target.value);
          setHighlight({ at: 0 });
          list.current?.scrollTo(0, 0);
          setEntered(false);
        }}
        onKeyDown={onKeyDown}
      />
      {!isLoading && query !== '' && found.length === 0 && <p className="empty">{palette.none}</p>}
      <ul
        ref={list}
        id="palette-list"
        className="palette-list"
        role="listbox"
        aria-busy={isLoading}
        aria-label={palette.results}
      >
        {found.map((item, index) => (
          <li
            key={item.id}
            id={`palette-${item.id}`}
            role="option"
            aria-selected={item === chosen}
            className="palette-item"
            onPointerMove={() => {
              if (item !== chosen) setHighlight({ at: index, id: item.id });
            }}
            onClick={() => {
              search?.run(item);
            }}
          >
            <span>{item.text}</span>
            {item.type === 'line' && !item.typed && <code>{item.line}</code>}
            {item.keys !== undefined && <kbd>{item.keys}</kbd>}
            {isMixed && <small>{palette.kinds[kindOf(item)]}</small>}
          </li>
        ))}
      </ul>
      {isLoading && query !== '' && <p className="empty">{palette.loading}</p>}
    </Dialog>
  );
}
