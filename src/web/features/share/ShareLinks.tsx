/** The links of the Share dialog: to the run, to a lesson's step, and for an embed. */

import { useState, type JSX } from 'react';
import { englishShareDialog } from '#i18n/en/share-dialog.ts';
import { hasLink } from '#protocol/lesson.ts';
import { QR_TEXT_MAX } from '#protocol/shared-run.ts';
import { lessonEmbedHtml, runEmbedHtml } from '#web/features/share/embed-html.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { QrCode } from '#web/shared/components/QrCode.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { noteFragment, outgoingNote } from '#web/store/run-note.ts';

interface LinkPartProps {
  /** Empty while the last link has more than the user wants to share. */
  readonly address: string;
  readonly isStale: boolean;
  readonly isHandout: boolean;
  readonly playing: boolean;
  readonly onPlaying: (playing: boolean) => void;
  readonly copy: (text: string) => void;
}

/** Read-only field for a URL or other text to copy. Selects its contents on focus. */
function AddressField({
  value,
  label,
}: {
  readonly value: string;
  readonly label: string;
}): JSX.Element {
  return (
    <input
      className="share-address mono"
      readOnly
      value={value}
      aria-label={label}
      onFocus={(event) => event.target.select()}
    />
  );
}

interface QrButtonProps {
  readonly name: string;
  readonly shown: boolean;
  readonly onShown: (shown: boolean) => void;
}

/** Toggles the QR code for a link. */
function QrButton({ name, shown, onShown }: QrButtonProps): JSX.Element {
  return (
    <Button aria-pressed={shown} onClick={() => onShown(!shown)}>
      {name}
    </Button>
  );
}

/** Returns the link to the open step of a built-in lesson or example, with the note. */
function useStepLink(): string | undefined {
  const { lessonLink } = useActions();
  const note = useAppState(outgoingNote);
  return useAppState(({ lesson }) =>
    hasLink(lesson) ? lessonLink(lesson.name, lesson.stepIndex) + noteFragment(note) : undefined,
  );
}

export function LinkPart({
  address,
  isStale,
  isHandout,
  playing,
  onPlaying,
  copy,
}: LinkPartProps): JSX.Element {
  const messages = useMessages();
  const labels = useMessages(englishShareDialog);
  const [qr, setQr] = useState(false);
  return (
    <section>
      <h3>{labels.link}</h3>
      <p>{isHandout ? labels.handoutLink : labels.linkExplained}</p>
      <Row as="fieldset" wrap>
        <legend className="visually-hidden">{labels.opens}</legend>
        {([false, true] as const).map((runs) => (
          <label key={String(runs)} className="check">
            <input
              type="radio"
              name="share-time"
              checked={playing === runs}
              onChange={() => onPlaying(runs)}
            />
            <span>{runs ? labels.running : labels.paused}</span>
          </label>
        ))}
      </Row>
      <Row wrap>
        <AddressField value={address} label={labels.link} />
        <Button variant="primary" disabled={isStale} onClick={() => copy(address)}>
          {messages.share.copyLink}
        </Button>
        <QrButton name={messages.share.showQr} shown={qr} onShown={setQr} />
      </Row>
      {qr && address !== '' && address.length <= QR_TEXT_MAX && (
        <QrCode text={address} label={labels.qrLabel} onClose={() => setQr(false)} />
      )}
      {qr && address.length > QR_TEXT_MAX && (
        <p className="share-note">{labels.qrTooLong(address.length)}</p>
      )}
    </section>
  );
}

export function EmbedPart({
  address,
  isStale,
  isCopy,
  copy,
}: {
  /** Whether the link to the open step, if any, would show something else. */
  readonly isCopy: boolean;
  readonly isStale: boolean;
  readonly address: string;
  readonly copy: (text: string) => void;
}): JSX.Element {
  const labels = useMessages(englishShareDialog);
  const [hasSide, setSide] = useState(true);
  const stepLink = useStepLink();
  const step = isCopy ? undefined : stepLink;
  const html = useAppState((state) =>
    step ? lessonEmbedHtml(step) : address && runEmbedHtml(address, state, hasSide),
  );
  return (
    <section>
      <h3>{labels.embed}</h3>
      <p>{step ? labels.embedStep : labels.embedExplained}</p>
      <Row wrap>
        <AddressField value={html} label={labels.embed} />
        <Button disabled={isStale} onClick={() => copy(html)}>
          {labels.copyEmbed}
        </Button>
      </Row>
      {!step && (
        <label className="check">
          <input type="checkbox" checked={hasSide} onChange={() => setSide(!hasSide)} />
          {labels.embedSide}
        </label>
      )}
    </section>
  );
}

/** Link to a lesson step, as copyable text or a QR code. */
export function LessonLink({
  isCopy,
  copy,
}: {
  readonly isCopy: boolean;
  readonly copy: (text: string) => void;
}): JSX.Element | undefined {
  const messages = useMessages();
  const labels = useMessages(englishShareDialog);
  const { showSheets } = useActions();
  const address = useStepLink();
  const lesson = useAppState((state) => state.lesson);
  const [qr, setQr] = useState(false);
  if (lesson === undefined || address === undefined) return undefined;
  return (
    <section>
      <h3>{messages.lesson.link}</h3>
      <p>{isCopy ? labels.stepIsOriginal : messages.lesson.linkExplained}</p>
      <Row wrap>
        <AddressField value={address} label={messages.lesson.link} />
        <Button variant="primary" onClick={() => copy(address)}>
          {messages.share.copyLink}
        </Button>
        <QrButton name={messages.share.showQr} shown={qr} onShown={setQr} />
        <Button onClick={() => showSheets(lesson.name)}>{messages.lesson.paper}</Button>
      </Row>
      {qr && address.length <= QR_TEXT_MAX && (
        <QrCode text={address} label={messages.lesson.linkQr} onClose={() => setQr(false)} />
      )}
      {qr && address.length > QR_TEXT_MAX && <p className="share-note">{labels.stepQrTooLong}</p>}
    </section>
  );
}
