/** Takes pasted, dropped or typed text, and offers the file picker. The whole page takes files. */

import { useLayoutEffect, useRef, useState, type JSX } from 'react';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { FileInput } from '#web/shared/components/FileInput.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { SampleButton } from '#web/features/analysis/page/SampleButton.tsx';
import { VERBATIM } from '#web/shared/components/verbatim.ts';

/** Longer text never enters the box, because laying it out would block the page. */
const DRAFT_LENGTH_MAX = 20_000;

const asFile = (text: string): File => new File([text], 'pasted.txt');
const isBlank = (text: string): boolean => !/\S/.test(text);

export function PasteBox(): JSX.Element {
  const messages = useMessages(englishDiagnosis).input;
  const { openFile } = useActions();
  const isEmpty = useAppState(
    ({ diagnosis }) => (diagnosis.reading ?? diagnosis.done) === undefined,
  );
  const [draft, setDraft] = useState('');
  const box = useRef<HTMLTextAreaElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    /** Adds text at once, unless it is a short addition to text that the user is typing. */
    const take = (event: Event, text: string): void => {
      const isTyping = event.target === box.current && !isBlank(box.current?.value ?? '');
      if (isBlank(text) || (isTyping && text.length <= DRAFT_LENGTH_MAX)) return;
      event.preventDefault();
      openFile(asFile(text));
    };
    const onPaste = (event: ClipboardEvent): void => {
      if (event.target instanceof Element && event.target.closest('dialog') !== null) return;
      const text = event.clipboardData?.getData('text/plain') ?? '';
      const files = [...(event.clipboardData?.files ?? [])];
      // Word processors put a picture of the copied text next to it.
      if (files.length === 0 || (text !== '' && files[0]?.type.startsWith('image/') === true))
        return take(event, text);
      event.preventDefault();
      openFile(...files);
    };
    const onDrop = (event: DragEvent): void => {
      if (event.target === box.current && event.dataTransfer?.files.length === 0)
        take(event, event.dataTransfer.getData('text/plain'));
    };
    const listening = new AbortController();
    window.addEventListener('paste', onPaste, { signal: listening.signal });
    window.addEventListener('drop', onDrop, { signal: listening.signal });
    return () => listening.abort();
  }, [openFile]);
  const submit = (text: string): void => {
    if (isBlank(text)) return;
    openFile(asFile(text));
    setDraft('');
  };
  return (
    <Stack className="diagnosis-paste">
      <textarea
        ref={box}
        aria-label={messages.label}
        placeholder={messages.placeholder}
        value={draft}
        // Spell checkers may send the text to a server, and form history would store it.
        {...VERBATIM}
        // Some phone keyboards insert the clipboard without a paste event.
        onChange={({ target: { value } }) =>
          value.length > DRAFT_LENGTH_MAX ? submit(value) : setDraft(value)
        }
        onKeyDown={(event) => {
          if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) submit(draft);
        }}
      />
      <Row gap={12} lineGap={8} wrap className="tool-actions">
        {!isBlank(draft) && (
          <Button variant="primary" onClick={() => submit(draft)}>
            {messages.submit}
          </Button>
        )}
        <Button onClick={() => picker.current?.click()}>{messages.choose}</Button>
        <FileInput input={picker} label={messages.choose} />
        {isEmpty && isBlank(draft) && <SampleButton tool="logs" />}
      </Row>
    </Stack>
  );
}
