/** Terminals, shown as tabs or side by side. Each has its own shell. */

import { useEffect, useRef, type JSX, type KeyboardEvent } from 'react';
import { EMPTY_LINE } from '#web/store/drafts.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { endpointsLine } from '#web/store/command-lines.ts';
import { screenOf, TABS_MAX } from '#web/store/terminal/terminal-tabs.ts';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { TerminalMenu } from '#web/features/terminal/TerminalMenu.tsx';
import { TerminalPane } from '#web/features/terminal/TerminalPane.tsx';

const STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** Renders tabs if there are several terminals. */
function Tabs(): JSX.Element {
  const messages = useMessages();
  const { showTerminal } = useActions();
  const tabs = useAppState((state) => state.terminals.tabs);
  const active = useAppState((state) => state.terminals.active);
  const strip = useRef<HTMLDivElement>(null);
  // The Interrupt button of a busy terminal narrows the strip.
  const isBusy = useAppState((state) => screenOf(state.terminals, active).busy);
  useEffect(() => {
    const { current } = strip;
    if (current !== null && current.scrollWidth > current.clientWidth)
      revealElement(current.querySelector('[aria-selected="true"]'));
  }, [active, isBusy]);
  if (tabs.length === 1) return <h2 className="visually-hidden">{messages.terminal.title}</h2>;
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    const step = STEPS[event.key];
    if (step === undefined) return;
    const buttons = [...event.currentTarget.querySelectorAll('button')];
    const at = buttons.findIndex((button) => button === document.activeElement);
    buttons[(at + step + buttons.length) % buttons.length]?.focus();
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <>
      <h2 className="visually-hidden">{messages.terminal.title}</h2>
      <div
        ref={strip}
        className="terminal-tabs"
        role="tablist"
        aria-label={messages.terminal.tabs}
        onKeyDown={onKeyDown}
      >
        {tabs.map(({ name, screen }, at) => (
          <Button
            key={name}
            variant="pill"
            role="tab"
            aria-selected={name === active}
            tabIndex={name === active ? 0 : -1}
            aria-label={`${messages.terminal.numbered(at + 1)}${screen.busy ? `, ${messages.terminal.running}` : ''}`}
            onClick={() => {
              showTerminal(name);
            }}
          >
            {at + 1}
            {screen.busy && ' •'}
          </Button>
        ))}
      </div>
    </>
  );
}

/** Selects the terminal's etcdctl endpoints by running an ordinary shell command. */
function EndpointChoice(): JSX.Element | undefined {
  const messages = useMessages();
  const { type } = useActions();
  const active = useAppState((state) => state.terminals.active);
  const busy = useAppState((state) => screenOf(state.terminals, active).busy);
  const members = useAppState((state) => state.frame?.members);
  if (members === undefined || members.length < 2) return undefined;
  return (
    <Select
      isCompact
      aria-label={messages.terminal.endpoint}
      value=""
      disabled={busy}
      options={[
        ['', messages.terminal.talksTo],
        ...members.map(({ name, clientUrl }) => [endpointsLine([clientUrl]), name] as const),
        [endpointsLine(members.map(({ clientUrl }) => clientUrl)), messages.terminal.allMembers],
      ]}
      onChange={(line) => {
        if (line !== '') type(active, line);
      }}
    />
  );
}

export function Terminal(): JSX.Element {
  const messages = useMessages();
  const { editLine, interrupt, openTerminal } = useActions();
  const { tabs, active, split } = useAppState((state) => state.terminals);
  const busy = useAppState((state) => screenOf(state.terminals, active).busy);
  const shown = split ? tabs : tabs.filter((tab) => tab.name === active);
  return (
    <section className="terminal" aria-label={messages.terminal.title}>
      <header className="card-header terminal-header">
        <Tabs />
        {tabs.length < TABS_MAX && (
          <Button variant="icon" aria-label={messages.terminal.open} onClick={openTerminal}>
            +
          </Button>
        )}
        <span className="spacer" />
        {busy && (
          <Button
            variant="text"
            title="Ctrl-C"
            onClick={() => {
              editLine(active, () => EMPTY_LINE);
              interrupt(active);
            }}
          >
            {messages.terminal.interrupt}
          </Button>
        )}
        <EndpointChoice />
        <TerminalMenu />
      </header>
      <div className="terminal-panes">
        {shown.map(({ name }) => (
          <TerminalPane
            key={name}
            name={name}
            title={
              tabs.length > 1
                ? messages.terminal.numbered(tabs.findIndex((tab) => tab.name === name) + 1)
                : undefined
            }
            focused={name === active}
          />
        ))}
      </div>
    </section>
  );
}
