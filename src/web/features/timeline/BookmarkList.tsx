/** Bookmark list with controls to jump to, rename and delete each one. */

import type { JSX } from 'react';
import type { BookmarkView } from '#protocol/controller.ts';
import { formatTime } from '#i18n/measure.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { NameField } from '#web/shared/components/NameField.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';

function BookmarkRow({ bookmark }: { readonly bookmark: BookmarkView }): JSX.Element {
  const messages = useMessages();
  const { seek, renameBookmark, deleteBookmark, show, goToBranch } = useActions();
  const branchName = useAppState(
    ({ branches }) => branches.find(({ id }) => id === bookmark.branch)?.name,
  );
  const title = bookmark.name || messages.controls.bookmark.name(bookmark.id);
  const go = (): void => {
    if (!bookmark.here) return goToBranch(bookmark.branch, bookmark.at);
    show(undefined);
    seek(bookmark.at);
  };
  return (
    <li className="branch">
      <div>
        <strong>{title}</strong>{' '}
        <span className="quiet">
          {formatTime(bookmark.at)} s
          {!bookmark.here &&
            ` · ${messages.controls.bookmark.elsewhere(messages.branches.name(bookmark.branch, branchName ?? ''))}`}
        </span>
      </div>
      <Row align="end" wrap className="branch-actions">
        <NameField
          label={messages.controls.bookmark.rename}
          name={bookmark.name}
          onName={(name) => {
            if (name !== '') renameBookmark(bookmark.id, name);
          }}
        />
        <Button aria-label={messages.controls.bookmark.go(title)} onClick={go}>
          {messages.controls.bookmark.goTo}
        </Button>
        <Button
          variant="text"
          aria-label={messages.controls.bookmark.remove(title)}
          onClick={() => {
            deleteBookmark(bookmark.id);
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
  return (
    <>
      <h3>{messages.controls.bookmark.title}</h3>
      {bookmarks.length === 0 && <p className="quiet">{messages.controls.bookmark.empty}</p>}
      <Stack as="ul" gap={12} aria-label={messages.controls.bookmark.title}>
        {bookmarks.map((bookmark) => (
          <BookmarkRow key={bookmark.id} bookmark={bookmark} />
        ))}
      </Stack>
    </>
  );
}
