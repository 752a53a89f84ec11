/**
 * Command palette. Searches all commands and views, and shows each one's shortcut or shell command.
 * The field is part of the first download, so that it takes every key while the items load.
 */

import {
  useEffect,
  useEffectEvent,
  useMemo,
  useRef,
  useState,
  type JSX,
  type KeyboardEvent,
} from 'react';
import type { PaletteSearch, startSearch } from '#web/features/menus/palette-search.ts';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { usePage, useMessages } from '#web/shared/hooks/playground-context.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

/** Lets the palette open with its items from the second time on. */
let loaded: typeof startSearch | undefined;

async function loadSearch(): Promise<typeof startSearch> {
  loaded = (await import('#web/features/menus/palette-search.ts')).startSearch;
  return loaded;
}

/**
 * Returns the search, or undefined until its code has loaded.
 * @param onArrival called if the palette had to wait, and is still open
 */
function useSearch(onArrival: (search: PaletteSearch) => void): PaletteSearch | undefined {
  const messages = useMessages();
  const { playground } = usePage();
  const [search, setSearch] = useState(() => loaded?.(playground, messages));
  const arrive = useEffectEvent((start: typeof startSearch) => {
    const started = start(playground, messages);
    setSearch(started);
    onArrival(started);
  });
  useEffect(() => {
    if (search !== undefined) return undefined;
    let isOpen = true;
    loadSearch().then(
      (start) => isOpen && arrive(start),
      () => isOpen && playground.actions.setLoadFailed(true),
    );
    return () => {
      isOpen = false;
    };
  }, [search, playground]);
  return search;
}

const itemAt = <T,>(items: readonly T[], at: number): T | undefined =>
  items[Math.min(at, items.length - 1)];

export function Palette(): JSX.Element {
  const messages = useMessages();
  const [query, setQuery] = useState('');
  const [at, setAt] = useState(0);
  // An early Enter waits for the items, unless the user changes the text or the selection.
  const [isEntered, setEntered] = useState(false);
  const list = useRef<HTMLUListElement>(null);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // Runs after the dialog has opened and taken focus.
    input.current?.focus();
  }, []);
  const runChosen = ({ find, run }: PaletteSearch): void => {
    const item = itemAt(find(query), at);
    if (item !== undefined) run(item);
  };
  const search = useSearch((arrived) => isEntered && runChosen(arrived));
  const found = useMemo(() => search?.find(query) ?? [], [search, query]);
  const chosen = itemAt(found, at);
  const move = (to: number): void => {
    const next = Math.max(0, search === undefined ? to : Math.min(found.length - 1, to));
    setAt(next);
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
    else if (event.key === 'Enter' && search === undefined) setEntered(true);
    else if (event.key === 'Enter' && search !== undefined) runChosen(search);
    else if (!isOwnShortcut) return;
    event.preventDefault();
  };
  return (
    <Dialog title={messages.controls.palette.title}>
      <input
        ref={input}
        className="palette-input"
        role="combobox"
        aria-label={messages.controls.palette.title}
        aria-expanded
        aria-controls="palette-list"
        aria-autocomplete="list"
        aria-activedescendant={chosen === undefined ? undefined : `palette-${chosen.id}`}
        placeholder={messages.controls.palette.placeholder}
        value={query}
        {...VERBATIM}
        onChange={(event) => {
          setQuery(event.target.value);
          setAt(0);
          setEntered(false);
        }}
        onKeyDown={onKeyDown}
      />
      {search !== undefined && found.length === 0 && (
        <p className="empty">{messages.controls.palette.none}</p>
      )}
      <ul
        ref={list}
        id="palette-list"
        className="palette-list"
        role="listbox"
        aria-busy={search === undefined}
        aria-label={messages.controls.palette.results}
      >
        {found.map((item, index) => (
          <li
            key={item.id}
            id={`palette-${item.id}`}
            role="option"
            aria-selected={item === chosen}
            className="palette-item"
            onPointerMove={() => {
              setAt(index);
            }}
            onClick={() => {
              search?.run(item);
            }}
          >
            <span>{item.text}</span>
            {item.type === 'line' && !item.typed && <code>{item.line}</code>}
            {item.keys !== undefined && <kbd>{item.keys}</kbd>}
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
