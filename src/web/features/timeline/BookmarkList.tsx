/** Bookmark list with controls to jump to, edit, delete and restore each one. */

import { useRef, useState, type JSX } from 'react';
import type { BookmarkView } from '#protocol/controller.ts';
import { shortenToFit } from '#base/text/shorten.ts';
import { formatTime } from '#i18n/measure.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { SlideField } from '#web/features/timeline/SlideField.tsx';
import { useNameDraft } from '#web/shared/hooks/use-name-draft.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

/** The row's heading and its buttons have only the start of a longer caption. */
const TITLE_MAX = 60;

interface StoredFieldProps {
  readonly label: string;
  readonly placeholder?: string;
  readonly stored: string;
  readonly onSave: (text: string) => void;
}

function StoredField({ stored, onSave, ...rest }: StoredFieldProps): JSX.Element {
  const { text, setText, save } = useNameDraft(stored, onSave);
  return <SlideField {...rest} value={text} onChange={setText} onEnter={save} onBlur={save} />;
}

interface BookmarkRowProps {
  readonly bookmark: BookmarkView;
  readonly isDeleted: boolean;
  readonly onDelete: () => void;
}

function BookmarkRow({ bookmark, isDeleted, onDelete }: BookmarkRowProps): JSX.Element {
  const messages = useMessages();
  const { seek, editBookmark, restoreBookmark, show, goToBranch } = useActions();
  const row = useRef<HTMLLIElement>(null);
  const branchName = useAppState(
    ({ branches }) => branches.find(({ id }) => id === bookmark.branch)?.name,
  );
  const title =
    shortenToFit(bookmark.name, TITLE_MAX) || messages.controls.bookmark.name(bookmark.id);
  const go = (): void => {
    if (!bookmark.here) return goToBranch(bookmark.branch, bookmark.at);
    show(undefined);
    seek(bookmark.at);
  };
  // The row takes the focus from Delete and Undo, which replace each other.
  const restore = (): void => {
    row.current?.focus();
    restoreBookmark(bookmark.id);
  };
  if (isDeleted)
    return (
      <li ref={row} tabIndex={-1} className="branch">
        <span role="status">{messages.controls.bookmark.deleted(title)}</span>{' '}
        <Button actsOnce aria-label={messages.controls.bookmark.restore(title)} onClick={restore}>
          {messages.controls.bookmark.undo}
        </Button>
      </li>
    );
  return (
    <li ref={row} tabIndex={-1} className="branch">
      <div>
        <strong>{title}</strong>{' '}
        <span className="quiet">
          {formatTime(bookmark.at)} s
          {!bookmark.here &&
            ` · ${messages.controls.bookmark.elsewhere(messages.branches.name(bookmark.branch, branchName ?? ''))}`}
        </span>
      </div>
      <StoredField
        label={messages.controls.bookmark.caption}
        stored={bookmark.name}
        onSave={(name) => {
          if (name !== '') editBookmark(bookmark.id, { name });
        }}
      />
      <StoredField
        label={messages.controls.bookmark.question}
        placeholder={messages.controls.bookmark.questionHint}
        stored={bookmark.question ?? ''}
        onSave={(question) => editBookmark(bookmark.id, { question })}
      />
      <Row wrap className="branch-actions">
        <Button aria-label={messages.controls.bookmark.go(title)} onClick={go}>
          {messages.controls.bookmark.goTo}
        </Button>
        <Button
          actsOnce
          variant="text"
          aria-label={messages.controls.bookmark.remove(title)}
          onClick={() => {
            row.current?.focus();
            onDelete();
          }}
        >
          {messages.branches.delete}
        </Button>
      </Row>
    </li>
  );
}

export function BookmarkList(): JSX.Element {
  const messages = useMessages();
  const bookmarks = useAppState((state) => state.bookmarks);
  const branches = useAppState((state) => state.branches);
  const { deleteBookmark } = useActions();
  // A deleted bookmark keeps its row while the list is open, unless its branch is deleted too.
  const [deleted, setDeleted] = useState<readonly BookmarkView[]>([]);
  const restorable = deleted.filter(
    ({ id, branch }) =>
      !bookmarks.some((each) => each.id === id) && branches.some((each) => each.id === branch),
  );
  const rows = [...bookmarks, ...restorable].sort((a, b) => a.at - b.at || a.id - b.id);
  const remove = (bookmark: BookmarkView): void => {
    setDeleted([...deleted.filter(({ id }) => id !== bookmark.id), bookmark]);
    deleteBookmark(bookmark.id);
  };
  return (
    <>
      <h3>{messages.controls.bookmark.title}</h3>
      {rows.length === 0 && <p className="quiet">{messages.controls.bookmark.empty}</p>}
      <Stack as="ul" gap={12} aria-label={messages.controls.bookmark.title}>
        {rows.map((bookmark) => (
          <BookmarkRow
            key={bookmark.id}
            bookmark={bookmark}
            isDeleted={restorable.includes(bookmark)}
            onDelete={() => remove(bookmark)}
          />
        ))}
      </Stack>
    </>
  );
}
