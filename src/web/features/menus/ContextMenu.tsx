/** The context menu: grouped entries, plus the focused entry's command with a copy button. */

import { useEffect, useLayoutEffect, useRef, useState, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import type { MenuState } from '#web/store/state.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { CopyIcon } from '#web/shared/components/CopyIcon.tsx';
import {
  useActions,
  usePage,
  useAppState,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { useCopy } from '#web/shared/hooks/use-copy.ts';
import { MenuList } from '#web/shared/menu/MenuList.tsx';
import { isolatedWriteEntry } from '#web/features/menus/isolated-write.ts';
import { menuContent, type MenuContent } from '#web/features/menus/menu-content.ts';
import { submenuItem, type MenuEntry } from '#web/shared/menu/menu-entry.ts';
import { loginOf } from '#web/store/run-as.ts';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import { runIllustrationOf } from '#web/store/navigation/illustration.ts';
import { englishPictureMenu } from '#i18n/en/picture-menu.ts';
import { pictureMenu } from '#web/features/menus/picture-menu.ts';
import { LazyPart } from '#web/shared/components/ErrorBoundary.tsx';
import { maskLine } from '#base/text/mask-passwords.ts';
import { dataMemberOf } from '#web/store/data-member.ts';

/** Minimum distance from the window's edge, in pixels. */
const EDGE = 8;

function Entries({
  content,
  onFocus,
  onChoose,
}: {
  readonly content: MenuContent;
  readonly onFocus: (entry: MenuEntry) => void;
  readonly onChoose: (entry: MenuEntry) => void;
}): readonly JSX.Element[] {
  return content.groups.map((group, at) => (
    <div role="group" key={group[0]?.id ?? at} className="menu-group">
      {group.map((entry) => (
        <Button
          key={entry.id}
          role={entry.isChecked === undefined ? 'menuitem' : 'menuitemcheckbox'}
          aria-checked={entry.isChecked}
          tabIndex={-1}
          variant="menuItem"
          aria-haspopup={'menu' in entry ? 'menu' : undefined}
          aria-disabled={entry.whyDisabled === undefined ? undefined : true}
          title={entry.whyDisabled}
          onFocus={() => {
            onFocus(entry);
          }}
          onPointerEnter={(event) => {
            if (event.pointerType === 'mouse') event.currentTarget.focus();
          }}
          onClick={() => {
            onChoose(entry);
          }}
        >
          <span>{entry.text}</span>
          {entry.key !== undefined && <kbd aria-hidden>{entry.key}</kbd>}
          {entry.isChecked === true && <span aria-hidden>✓</span>}
          {'menu' in entry && <span aria-hidden>›</span>}
        </Button>
      ))}
    </div>
  ));
}

function LineOf({ entry }: { readonly entry: MenuEntry | undefined }): JSX.Element {
  const messages = useMessages();
  const { copy, copied } = useCopy();
  const line = entry !== undefined && 'line' in entry ? entry.line : '';
  return (
    <div className="menu-line">
      <code>{line === '' ? '\u00a0' : <CommandLine line={`$ ${maskLine(line)}`} />}</code>
      <Button
        variant="link"
        disabled={line === ''}
        aria-label={messages.controls.copyLine}
        onClick={() => copy(line)}
      >
        <CopyIcon done={copied === line} />
      </Button>
    </div>
  );
}

/** Restores focus when the menu closes, unless another element has taken it. */
function useRestoreFocus(): void {
  const before = useRef<Element | null>(null);
  // Effects run in order, so this runs before the first entry takes focus.
  useLayoutEffect(() => {
    before.current = document.activeElement;
  }, []);
  useEffect(
    () => () => {
      const element = before.current;
      const isFree = document.activeElement === document.body || document.activeElement === null;
      if (isFree && (element instanceof HTMLElement || element instanceof SVGElement))
        element.focus();
    },
    [],
  );
}

interface MenuProps {
  readonly menu: MenuState;
  /** Undefined closes the menu. */
  readonly content: MenuContent | undefined;
}

function Menu({ menu, content }: MenuProps): JSX.Element | undefined {
  const messages = useMessages();
  const { closeMenu, openMenu, say } = useActions();
  const { playground } = usePage();
  const ref = useRef<HTMLElement>(null);
  const [place, setPlace] = useState({ left: menu.x, top: menu.y });
  const [focused, setFocused] = useState<MenuEntry>();
  const gone = content === undefined;
  useRestoreFocus();
  useEffect(() => {
    if (gone) closeMenu();
  }, [gone, closeMenu]);
  // The focused entry's command resizes the menu. Past the first entry, the menu only moves
  // sideways, so that the same entry stays under the pointer.
  const keepsTop = (content?.groups.flat() ?? []).findIndex(({ id }) => id === focused?.id) > 0;
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return;
    const { width, height } = boxInWindow(element);
    setPlace(({ top }) => ({
      left: Math.max(EDGE, Math.min(menu.x, window.innerWidth - width - EDGE)),
      top: keepsTop ? top : Math.max(EDGE, Math.min(menu.y, window.innerHeight - height - EDGE)),
    }));
  }, [menu, focused, keepsTop]);
  if (content === undefined) return undefined;
  const choose = (entry: MenuEntry): void => {
    if (entry.whyDisabled !== undefined) return;
    if ('menu' in entry) return openMenu(entry.menu, menu.x, menu.y);
    closeMenu();
    if (entry.run !== undefined) entry.run(playground);
    else if ('line' in entry) say(entry.line);
  };
  const back = (): void => {
    if (content.parent !== undefined) openMenu(content.parent, menu.x, menu.y);
  };
  const sideways = (way: 'ArrowLeft' | 'ArrowRight'): void => {
    if (way === 'ArrowLeft') back();
    else if (focused !== undefined && 'menu' in focused) choose(focused);
  };
  return (
    <section
      ref={ref}
      className="context-menu"
      data-menu={menu.target.type}
      style={place}
      aria-label={`${messages.controls.actions}: ${content.title}`}
    >
      <header>
        {content.parent !== undefined && (
          <Button variant="icon" aria-label={messages.controls.back} onClick={back}>
            ‹
          </Button>
        )}
        <strong>{content.title}</strong>
      </header>
      <MenuList
        label={content.title}
        menu={ref}
        of={menu}
        onClose={closeMenu}
        onSideways={sideways}
      >
        <Entries content={content} onFocus={setFocused} onChoose={choose} />
      </MenuList>
      {menu.target.type !== 'picture' && <LineOf entry={focused} />}
    </section>
  );
}

function PictureMenu({ menu }: Pick<MenuProps, 'menu'>): JSX.Element {
  const words = useMessages(englishPictureMenu);
  const picture = useAppState(runIllustrationOf);
  const isLecture = useAppState(({ lesson }) => lesson !== undefined);
  return <Menu menu={menu} content={picture && pictureMenu(picture, isLecture, words)} />;
}

function CommandMenu({ menu }: Pick<MenuProps, 'menu'>): JSX.Element {
  const messages = useMessages();
  const frame = useAppState((state) => state.frame);
  const state = usePage().playground.store.getState();
  const { target } = menu;
  const isolatedWrite =
    target.type === 'partitions' ? isolatedWriteEntry(state, messages) : undefined;
  const client = { member: dataMemberOf(state), login: loginOf(state) };
  const content = frame && menuContent(target, frame, messages, isolatedWrite, client, state.feed);
  const picture =
    target.type === 'stage' && runIllustrationOf(state) !== undefined
      ? [[submenuItem('picture', messages.controls.picture, { type: 'picture' })]]
      : [];
  return (
    <Menu
      menu={menu}
      content={content && { ...content, groups: [...content.groups, ...picture] }}
    />
  );
}

export function ContextMenu(): JSX.Element | undefined {
  const menu = useAppState((state) => state.menu);
  if (menu === undefined) return undefined;
  if (menu.target.type !== 'picture') return <CommandMenu menu={menu} />;
  return (
    <LazyPart>
      <PictureMenu menu={menu} />
    </LazyPart>
  );
}
