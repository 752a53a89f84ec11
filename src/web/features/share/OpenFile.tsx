/** Opens a file from the file picker or from a drop anywhere on the page. */

import { useLayoutEffect, useState, type JSX } from 'react';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { FileButton } from '#web/shared/components/FileButton.tsx';

export function OpenFileButton(): JSX.Element {
  return <FileButton label={useMessages().share.openFile} />;
}

const holdsFile = (event: DragEvent): boolean =>
  event.dataTransfer?.types.includes('Files') ?? false;

/** Covers the page while a file is dragged over it. */
export function FileDropZone(): JSX.Element | undefined {
  const messages = useMessages();
  const { openFile } = useActions();
  const [over, setOver] = useState(false);
  useLayoutEffect(() => {
    const onDragOver = (event: DragEvent): void => {
      if (!holdsFile(event)) return;
      event.preventDefault();
      setOver(true);
    };
    const onDragLeave = (event: DragEvent): void => {
      // `relatedTarget` is null only when the drag leaves the window.
      if (event.relatedTarget === null) setOver(false);
    };
    const onDrop = (event: DragEvent): void => {
      if (!holdsFile(event)) return;
      event.preventDefault();
      setOver(false);
      openFile(...(event.dataTransfer?.files ?? []));
    };
    window.addEventListener('dragover', onDragOver);
    window.addEventListener('dragleave', onDragLeave);
    window.addEventListener('drop', onDrop);
    return () => {
      window.removeEventListener('dragover', onDragOver);
      window.removeEventListener('dragleave', onDragLeave);
      window.removeEventListener('drop', onDrop);
    };
  }, [openFile]);
  if (!over) return undefined;
  return <div className="drop-place">{messages.share.dropHere}</div>;
}
