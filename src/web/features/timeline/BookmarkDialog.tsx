/** Asks for the texts of the bookmark that was just added. Closing it keeps the default name. */

import { useEffect, useRef, useState, type JSX } from 'react';
import { SlideField } from '#web/features/timeline/SlideField.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

export function BookmarkDialog(): JSX.Element {
  const messages = useMessages().controls.bookmark;
  const { describeBookmark } = useActions();
  const [caption, setCaption] = useState('');
  const [question, setQuestion] = useState('');
  const first = useRef<HTMLTextAreaElement>(null);
  // This runs after the dialog's own effect has opened it.
  useEffect(() => first.current?.focus(), []);
  const save = (): void =>
    describeBookmark({ question, ...(caption.trim() !== '' && { name: caption }) });
  return (
    <Dialog title={messages.added}>
      <SlideField
        ref={first}
        label={messages.caption}
        placeholder={messages.captionHint}
        value={caption}
        onChange={setCaption}
        onEnter={save}
      />
      <SlideField
        label={messages.question}
        placeholder={messages.questionHint}
        value={question}
        onChange={setQuestion}
        onEnter={save}
      />
      <Row wrap>
        <Button variant="primary" onClick={save}>
          {messages.save}
        </Button>
        <span className="quiet">{messages.keepsName}</span>
      </Row>
    </Dialog>
  );
}
