/** Overflow menu for terminal actions. */

import { useRef, useState, type JSX, type RefObject } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { MAIN_TERMINAL, screenOf } from '#web/store/terminal/terminal-tabs.ts';
import { MenuList } from '#web/shared/menu/MenuList.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { FileInput } from '#web/shared/components/FileInput.tsx';
import { saveFile } from '#web/shared/save-file.ts';

interface Entry {
  readonly text: string;
  /** Keyboard shortcut. */
  readonly key?: string;
  /** State of a checkbox item. */
  readonly checked?: boolean;
  readonly disabled?: boolean;
  readonly act: () => void;
}

/**
 * Returns the menu items for the active terminal.
 * @param chooseFile opens the scenario file picker
 */
function useEntries(chooseFile: () => void): readonly Entry[] {
  const messages = useMessages().terminal;
  const { clearTerminal, closeTerminal, splitTerminals, transcript } = useActions();
  const { tabs, active, split } = useAppState((state) => state.terminals);
  const { blocks } = useAppState((state) => screenOf(state.terminals, active));
  const empty = blocks.length === 0;
  const several: Entry = {
    text: messages.split,
    checked: split,
    act: () => splitTerminals(!split),
  };
  const at = tabs.findIndex((tab) => tab.name === active) + 1;
  return [
    ...(tabs.length > 1 ? [several] : []),
    { text: messages.load, act: chooseFile },
    {
      text: messages.save,
      disabled: empty,
      act: () => saveFile('terminal.txt', `${transcript(active)}\n`),
    },
    { text: messages.clear, key: 'Ctrl-L', disabled: empty, act: () => clearTerminal(active) },
    ...(active === MAIN_TERMINAL
      ? []
      : [{ text: messages.close(at), act: () => closeTerminal(active) }]),
  ];
}

function Entries({
  entries,
  menu,
  onClose,
}: {
  readonly entries: readonly Entry[];
  readonly menu: RefObject<HTMLElement | null>;
  readonly onClose: (back: boolean) => void;
}): JSX.Element {
  const messages = useMessages();
  return (
    <MenuList
      className="terminal-menu"
      label={messages.terminal.more}
      menu={menu}
      onClose={onClose}
    >
      {entries.map(({ text, key, checked, disabled = false, act }) => (
        <Button
          key={text}
          role={checked === undefined ? 'menuitem' : 'menuitemcheckbox'}
          aria-checked={checked}
          aria-disabled={disabled}
          tabIndex={-1}
          variant="menuItem"
          onClick={() => {
            if (disabled) return;
            onClose(true);
            act();
          }}
        >
          <span>{text}</span>
          {checked === true && <span aria-hidden>✓</span>}
          {key !== undefined && <kbd aria-hidden>{key}</kbd>}
        </Button>
      ))}
    </MenuList>
  );
}

export function TerminalMenu(): JSX.Element {
  const messages = useMessages();
  const input = useRef<HTMLInputElement>(null);
  const menu = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const [open, setOpen] = useState(false);
  const entries = useEntries(() => input.current?.click());
  const [close] = useState(() => (back: boolean) => {
    setOpen(false);
    if (back) button.current?.focus();
  });
  return (
    <div className="terminal-more" ref={menu}>
      <Button
        ref={button}
        variant="icon"
        aria-label={messages.terminal.more}
        aria-haspopup="menu"
        aria-expanded={open}
        onClick={() => {
          setOpen(!open);
        }}
      >
        …
      </Button>
      {open && <Entries entries={entries} menu={menu} onClose={close} />}
      <FileInput input={input} label={messages.terminal.load} />
    </div>
  );
}
