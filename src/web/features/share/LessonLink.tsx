/** Link to a lesson step, as copyable text or a QR code. */

import { useState, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { AddressField } from '#web/features/share/AddressField.tsx';
import { QrButton } from '#web/features/share/QrButton.tsx';
import { QrCode } from '#web/shared/components/QrCode.tsx';

export function LessonLink({
  copy,
}: {
  readonly copy: (text: string) => void;
}): JSX.Element | undefined {
  const messages = useMessages();
  const { lessonLink, showSheets } = useActions();
  const lesson = useAppState((state) => state.lesson);
  const [qr, setQr] = useState(false);
  if (lesson === undefined || lesson.name === '') return undefined;
  const address = lessonLink(lesson.name, lesson.stepIndex);
  return (
    <section>
      <h3>{messages.lesson.link}</h3>
      <p>{messages.lesson.linkExplained}</p>
      <Row wrap>
        <AddressField value={address} label={messages.lesson.link} />
        <Button variant="primary" onClick={() => copy(address)}>
          {messages.share.copyLink}
        </Button>
        <QrButton name={messages.share.showQr} shown={qr} onShown={setQr} />
        <Button onClick={() => showSheets([lesson.name])}>{messages.lesson.paper}</Button>
      </Row>
      {qr && <QrCode text={address} label={messages.lesson.linkQr} onClose={() => setQr(false)} />}
    </section>
  );
}
