/** Link to a lesson step, as copyable text or a QR code. */

import { useState, type JSX } from 'react';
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
  const address = lessonLink(lesson.name, lesson.beat);
  return (
    <section>
      <h3>{messages.lesson.link}</h3>
      <p>{messages.lesson.linkExplained}</p>
      <div className="share-row">
        <AddressField value={address} label={messages.lesson.link} />
        <button type="button" className="button button-strong" onClick={() => copy(address)}>
          {messages.share.copyLink}
        </button>
        <QrButton name={messages.share.showQr} shown={qr} onShown={setQr} />
        <button type="button" className="button" onClick={() => showSheets([lesson.name])}>
          {messages.lesson.paper}
        </button>
      </div>
      {qr && <QrCode text={address} label={messages.lesson.linkQr} onClose={() => setQr(false)} />}
    </section>
  );
}
