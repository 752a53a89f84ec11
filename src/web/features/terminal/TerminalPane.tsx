/** A single terminal with its scrollback and input line. */

import { memo, useEffect, useLayoutEffect, useRef, type JSX, type RefObject } from 'react';
import type { MemberView } from '#protocol/frame.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { decidingMember } from '#web/store/actions/takeover-actions.ts';
import { endpointsLine, hasOtherEndpoint } from '#web/store/command-lines.ts';
import type { TerminalBlock, TerminalLine } from '#web/store/terminal/terminal-history.ts';
import { screenOf } from '#web/store/terminal/terminal-tabs.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';
import { NARROW, PHONE } from '#web/shared/styles/breakpoints.ts';
import { NoteLine } from '#web/features/terminal/NoteLine.tsx';
import { TerminalAnnouncer } from '#web/features/terminal/TerminalAnnouncer.tsx';
import {
  useLineEditor,
  type LineEditor,
  type BarKey,
} from '#web/features/terminal/use-line-editor.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { VERBATIM } from '#web/shared/components/verbatim.ts';
import { isReaderAway } from '#web/shared/hooks/host-page.ts';
import { useReleaseCaret } from '#web/features/terminal/use-release-caret.ts';
import '#web/shared/styles/box-table.css';

/** Returns the classes that keep the columns of an output line aligned. */
function tableClasses(text: string): string {
  if (/^[┌│├└]/.test(text)) return ' tline-table box-table';
  return /^[+|]| {2}/.test(text) ? ' tline-table' : '';
}

function Line({
  line,
  clicked,
}: {
  readonly line: TerminalLine;
  readonly clicked: string;
}): JSX.Element {
  if (line.note !== undefined) return <NoteLine note={line.note} />;
  if (line.kind === 'output' || line.kind === 'error')
    return (
      <div className={`tline tline-${line.kind}${tableClasses(line.text)}`} translate="no">
        {line.text === '' ? ' ' : line.text}
      </div>
    );
  return (
    <div className={`tline tline-${line.kind}`} translate="no">
      {line.prompt !== '' && <span className="prompt">{line.prompt} </span>}
      <CommandLine line={line.text === '' && line.prompt === '' ? ' ' : line.text} />
      {line.kind === 'click' && line.part === undefined && (
        <span className="quiet"> # {clicked}</span>
      )}
      {/* CSS draws this one, because a copied comment would break a here-document's last line. */}
      {line.kind === 'click' && line.part === 'last' && (
        <span className="quiet" data-comment={clicked} />
      )}
    </div>
  );
}

/** Renders an immutable block of lines. Offscreen blocks skip layout. */
const Block = memo(function Block({
  block,
  clicked,
}: {
  readonly block: TerminalBlock;
  readonly clicked: string;
}): JSX.Element {
  return (
    <div className="terminal-block">
      {block.lines.map((line) => (
        <Line key={line.id} line={line} clicked={clicked} />
      ))}
    </div>
  );
});

/**
 * Memoized to avoid rerendering on keystrokes. Not a live region, because {@link TerminalAnnouncer}
 * announces the output.
 */
const Scrollback = memo(function Scrollback({
  blocks,
  label,
}: {
  readonly blocks: readonly TerminalBlock[];
  readonly label: string;
}): JSX.Element {
  const messages = useMessages();
  return (
    <>
      {blocks.length === 0 && <p className="tline quiet">{messages.terminal.welcome}</p>}
      <div role="log" aria-label={label} aria-live="off">
        {blocks.map((block) => (
          <Block key={block.id} block={block} clicked={messages.terminal.fromPage} />
        ))}
      </div>
    </>
  );
});

/** Keeps the scrollback scrolled to the bottom unless the user has scrolled up. */
function useFollow(blocks: readonly TerminalBlock[]): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  const following = useRef(true);
  useEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const onScroll = (): void => {
      following.current = element.scrollTop + element.clientHeight > element.scrollHeight - 40;
    };
    element.addEventListener('scroll', onScroll, { passive: true });
    const follow = (): void => {
      if (following.current) element.scrollTop = element.scrollHeight;
    };
    // Keep the last line visible when the pane shrinks.
    const observer = new ResizeObserver(follow);
    observer.observe(element);
    // Notices and completions come and go above the prompt without any new output.
    const notices = new MutationObserver(follow);
    notices.observe(element, { childList: true, characterData: true, subtree: true });
    return () => {
      notices.disconnect();
      element.removeEventListener('scroll', onScroll);
      observer.disconnect();
    };
  }, []);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element !== null && following.current) element.scrollTop = element.scrollHeight;
  }, [blocks]);
  return ref;
}

interface PromptLineInput {
  readonly name: string;
  readonly focused: boolean;
  readonly label: string;
  readonly typing: LineEditor;
  readonly input: RefObject<HTMLInputElement | null>;
}

function PromptLine({ name, focused, label, typing, input }: PromptLineInput): JSX.Element {
  const messages = useMessages();
  const busy = useAppState((state) => screenOf(state.terminals, name).busy);
  const prompt = useAppState((state) =>
    screenOf(state.terminals, name).goesOn ? '>' : screenOf(state.terminals, name).prompt,
  );
  const split = useAppState((state) => state.terminals.split);
  const isEmbed = useAppState((state) => state.mode === 'embed');
  useReleaseCaret(input);
  // After a lazy load, a passive effect would run too late for the first keys.
  useLayoutEffect(() => {
    if (isReaderAway()) return;
    // WebKit scrolls to the caret despite `preventScroll`, but an embed must open on its cluster.
    if (isEmbed && matchMedia(NARROW).matches && !navigator.userActivation.hasBeenActive) return;
    // Leave the focus in the tab list while the user moves through it with the arrow keys.
    if (document.activeElement?.matches('[data-tab="terminal"]:focus-visible') === true) return;
    // On a phone, focusing would open the keyboard and cover the content.
    if (focused && !window.matchMedia(PHONE).matches) input.current?.focus({ preventScroll: true });
  }, [focused, split, input, isEmbed]);
  useLayoutEffect(() => {
    // The caret is at the end of a restored line.
    if (input.current?.value) input.current.scrollTo({ left: input.current.scrollWidth });
  }, [input]);
  return (
    <>
      {typing.choices.length > 0 && (
        <div className="tline quiet" role="status" translate="no">
          {typing.choices.join('  ')}
        </div>
      )}
      {typing.searching !== undefined && (
        <div className="tline quiet" role="status">
          {messages.terminal.searching(typing.searching)}
        </div>
      )}
      <Row as="label" align="baseline" className="terminal-line">
        <span className="prompt" translate="no" aria-hidden>
          {busy ? ' ' : prompt}
        </span>
        <input
          ref={input}
          type={typing.isHidden ? 'password' : 'text'}
          data-active={focused || undefined}
          aria-label={label}
          value={typing.value}
          {...VERBATIM}
          onChange={(event) => {
            typing.setValue(event.target.value);
          }}
          onKeyDown={typing.onKeyDown}
          onPaste={typing.onPaste}
          onCopy={typing.onCopy}
        />
      </Row>
    </>
  );
}

/** Keys missing from touch keyboards. */
const BAR_KEYS: readonly (readonly [key: BarKey, text: string])[] = [
  ['tab', 'Tab'],
  ['interrupt', 'Ctrl-C'],
  ['up', '↑'],
  ['down', '↓'],
  ['left', '←'],
  ['right', '→'],
];

/** Toolbar of extra keys. The command line keeps focus so the touch keyboard stays open. */
function KeyBar({ onPress }: { readonly onPress: (key: BarKey) => void }): JSX.Element {
  const messages = useMessages();
  return (
    <div className="key-bar" role="toolbar" aria-label={messages.terminal.keyBar}>
      {BAR_KEYS.map(([key, text]) => (
        <Button
          key={key}
          aria-label={messages.terminal.keys[key]}
          onPointerDown={(event) => {
            event.preventDefault();
          }}
          onClick={() => {
            onPress(key);
          }}
        >
          {text}
        </Button>
      ))}
    </div>
  );
}

/**
 * Shows a notice when a terminal's command is waiting because the simulation is stopped by a
 * breakpoint, pause or step.
 */
function PausedNotice({ name }: { readonly name: string }): JSX.Element | undefined {
  const messages = useMessages().transport;
  const { play } = useActions();
  const waits = useAppState(
    ({ terminals, frame }) =>
      screenOf(terminals, name).busy && frame?.playing === false && !frame.isRewound,
  );
  const member = useAppState(decidingMember);
  if (!waits) return undefined;
  if (member !== undefined)
    return (
      <div className="tline quiet terminal-waits" role="status">
        {messages.needsDecision(member)}
      </div>
    );
  return (
    <div className="tline quiet terminal-waits" role="status">
      {messages.needsTime}{' '}
      <Button variant="text" onClick={play}>
        {messages.run}
      </Button>
    </div>
  );
}

const isResponsive = ({ life }: MemberView): boolean => life === 'up';

/**
 * Warns when a terminal's endpoint is unresponsive and offers a different member. As with etcdctl,
 * commands would otherwise just time out.
 */
function UnresponsiveMemberNotice({ name }: { readonly name: string }): JSX.Element | undefined {
  const messages = useMessages().terminal;
  const { type } = useActions();
  const busy = useAppState((state) => screenOf(state.terminals, name).busy);
  const prompt = useAppState((state) => screenOf(state.terminals, name).prompt);
  const members = useAppState((state) => state.frame?.members) ?? [];
  const line = useAppState((state) => screenOf(state.terminals, name).typed.at(-1) ?? '');
  const silent = members.find((member) => prompt === `${member.name} $`);
  if (silent === undefined || isResponsive(silent)) return undefined;
  // The running command does not depend on the terminal's endpoint.
  if (busy && hasOtherEndpoint(line, silent.clientUrl)) return undefined;
  const other = members.find((member) => isResponsive(member) && member.clientUrl !== '');
  return (
    <div className="tline quiet terminal-silent" role="status">
      {messages.silent(silent.name)}
      {other !== undefined && !busy && (
        <Button
          variant="text"
          onClick={() => {
            type(name, endpointsLine([other.clientUrl]));
          }}
        >
          {messages.talkTo(other.name)}
        </Button>
      )}
    </div>
  );
}

/** @param title the terminal's name, if there are several */
export function TerminalPane({
  name,
  title,
  focused,
}: {
  readonly name: string;
  readonly title: string | undefined;
  readonly focused: boolean;
}): JSX.Element {
  const messages = useMessages();
  const { showTerminal } = useActions();
  const blocks = useAppState((state) => screenOf(state.terminals, name).blocks);
  const scroller = useFollow(blocks);
  const input = useRef<HTMLInputElement>(null);
  const typing = useLineEditor(name, input);
  const narrow = useMedia(NARROW);
  const named = (text: string): string => (title === undefined ? text : `${text}, ${title}`);
  return (
    <div
      className="terminal-pane"
      onFocus={() => {
        showTerminal(name);
      }}
    >
      <div
        className="terminal-body"
        ref={scroller}
        onClick={() => {
          if (window.getSelection()?.isCollapsed ?? true)
            input.current?.focus({ preventScroll: true });
        }}
      >
        <Scrollback blocks={blocks} label={named(messages.terminal.output)} />
        <UnresponsiveMemberNotice name={name} />
        <PausedNotice name={name} />
        <PromptLine
          name={name}
          focused={focused}
          label={named(messages.terminal.input)}
          typing={typing}
          input={input}
        />
      </div>
      {narrow && focused && <KeyBar onPress={typing.press} />}
      <TerminalAnnouncer name={name} />
    </div>
  );
}
