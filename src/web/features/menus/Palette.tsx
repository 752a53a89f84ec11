/**
 * Command palette. Searches all commands and views, and shows each one's shortcut or shell command.
 */

import { useEffect, useMemo, useRef, useState, type JSX, type KeyboardEvent } from 'react';
import { shownLeaderOf } from '#protocol/member-roles.ts';
import { MAIN_TERMINAL } from '#web/store/terminal/terminal-tabs.ts';
import { writeToIsolatedLeader } from '#web/features/menus/isolated-write.ts';
import { findItems, paletteItems, type PaletteItem } from '#web/features/menus/palette-items.ts';
import { runCommand } from '#web/shared/commands/page-commands.ts';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { useActions, usePage, useMessages } from '#web/shared/hooks/playground-context.ts';
import { keyboardMenuPosition } from '#web/shared/hooks/pointer-position.ts';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

/** Returns a callback that runs a palette item. */
function useRun(): (item: PaletteItem) => void {
  const { playground } = usePage();
  const { show, say, showTab, setStepSize, type, clickMemberAction, openMenu } = useActions();
  return (item) => {
    show(undefined);
    switch (item.type) {
      case 'command':
        runCommand(item.command, playground);
        break;
      case 'button':
        if (item.button === 'killLeader') {
          // The leader may have changed since the palette opened.
          const leader = shownLeaderOf(playground.store.getState().frame?.members ?? []);
          if (leader !== undefined) clickMemberAction('kill', leader.name);
        } else if (item.button === 'isolatedWrite') writeToIsolatedLeader(playground);
        else {
          const { x, y } = keyboardMenuPosition();
          openMenu({ type: item.button }, x, y);
        }
        break;
      case 'step':
        setStepSize(item.step);
        break;
      case 'line':
        if (!item.typed || item.line.startsWith('play ')) say(item.line);
        else {
          // Open the terminal, because the user wants to see this command's output.
          showTab('terminal');
          type(MAIN_TERMINAL, item.line);
        }
        break;
    }
  };
}

export function Palette(): JSX.Element {
  const messages = useMessages();
  const { playground } = usePage();
  const run = useRun();
  const [query, setQuery] = useState('');
  const [at, setAt] = useState(0);
  const list = useRef<HTMLUListElement>(null);
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // Runs after the dialog has opened and taken focus.
    input.current?.focus();
  }, []);
  // Compute the items once, so the list does not change while the palette is open.
  const [items] = useState(() => paletteItems(playground.store.getState(), messages));
  const found = useMemo(() => findItems(items, query, messages), [items, query, messages]);
  const chosen = found[Math.min(at, found.length - 1)];
  const move = (to: number): void => {
    const next = Math.max(0, Math.min(found.length - 1, to));
    setAt(next);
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
    if (to !== undefined) move(to);
    else if (event.key === 'Enter' && chosen !== undefined) run(chosen);
    else return;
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
        }}
        onKeyDown={onKeyDown}
      />
      {found.length === 0 && <p className="empty">{messages.controls.palette.none}</p>}
      <ul
        ref={list}
        id="palette-list"
        className="palette-list"
        role="listbox"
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
              run(item);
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
