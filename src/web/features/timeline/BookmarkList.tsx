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
  const { seek, renameBookmark, deleteBookmark, show } = useActions();
  return (
    <li className="branch">
      <div>
        <strong>{bookmark.name}</strong>{' '}
        <span className="quiet">
          {formatTime(bookmark.at)} s
          {!bookmark.here && ` · ${messages.controls.bookmark.elsewhere}`}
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
        {bookmark.here && (
          <Button
            onClick={() => {
              show(undefined);
              seek(bookmark.at);
            }}
          >
            {messages.controls.bookmark.go(bookmark.name)}
          </Button>
        )}
        <Button
          variant="text"
          aria-label={messages.controls.bookmark.remove(bookmark.name)}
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
