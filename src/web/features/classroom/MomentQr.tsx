/** A full-screen QR code for the current moment: a lesson's step, or else the run. */

import { useEffect, useRef, useState, type JSX } from 'react';
import { errorMessage } from '#base/error-message.ts';
import { englishClassroom } from '#i18n/en/classroom.ts';
import { englishShareDialog } from '#i18n/en/share-dialog.ts';
import { hasLink } from '#protocol/lesson.ts';
import { QR_TEXT_MAX } from '#protocol/shared-run.ts';
import { hasAnswerAhead, openQuestionOf } from '#web/features/cluster/talking-point.ts';
import { COMMANDS } from '#web/shared/commands/page-commands.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { CopyButton } from '#web/shared/components/CopyButton.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Modal } from '#web/shared/components/Modal.tsx';
import { QrCodeSvg } from '#web/shared/components/QrCode.tsx';
import {
  useActions,
  useAppState,
  useMessages,
  usePage,
} from '#web/shared/hooks/playground-context.ts';
import { shortAddressOf } from '#web/shared/short-address.ts';
import type { ExportedRun } from '#web/store/actions/action-context.ts';
import { noteFragment, outgoingNote } from '#web/store/run-note.ts';
import { sensitiveInRunFile } from '#web/store/run-file-content.ts';
import '#web/features/classroom/classroom.css';

/** The capacity of the largest QR code, in bytes. */
const QR_CAPACITY = 2953;
const LOCAL_HOST = /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|)$/;
const BOOKMARK_PARTS = /&(marks|questions|pictures)=[^&]*/g;
const withoutBookmarks = (address: string | undefined) => address?.replaceAll(BOOKMARK_PARTS, '');

export function MomentQr(): JSX.Element {
  const { qr } = useMessages(englishClassroom);
  const labels = useMessages(englishShareDialog);
  const { share, controls } = useMessages();
  const { show, lessonLink, sharedRun } = useActions();
  const ref = useRef<HTMLDialogElement>(null);
  const short = useAppState(({ lesson }) =>
    hasLink(lesson) ? lessonLink(lesson.name, lesson.stepIndex) : undefined,
  );
  const note = useAppState(outgoingNote);
  // These are fixed when the code opens, because the run may play on behind it.
  const { store } = usePage().playground;
  const [{ isCut, isAsking }] = useState(() => ({
    isCut: hasAnswerAhead(store.getState()),
    isAsking: openQuestionOf(store.getState()) !== undefined,
  }));
  const [run, setRun] = useState<ExportedRun>();
  const [failure, setFailure] = useState<string>();
  useEffect(() => {
    if (short === undefined)
      sharedRun(false, isCut).then(setRun, (error: unknown) => setFailure(errorMessage(error)));
  }, [short, isCut, sharedRun]);
  useEffect(() => {
    const closeOnKey = (event: KeyboardEvent): void => {
      if (event.repeat || (event.key !== COMMANDS.qr.key && !event.key.startsWith('Page'))) return;
      event.preventDefault();
      ref.current?.close();
      show(undefined);
    };
    window.addEventListener('keydown', closeOnKey, true);
    return () => window.removeEventListener('keydown', closeOnKey, true);
  }, [show]);
  // A sparser code, without bookmarks and the default view, scans from farther away.
  const address =
    (short && short + noteFragment(note)) ??
    shortAddressOf(run?.address) ??
    withoutBookmarks(run?.address)?.replace('&view.stage=ring', '');
  // A copied link keeps the bookmarks, unless one at this very moment could answer the question.
  const link = !isAsking && run?.address?.includes('&marks=') === true ? run.address : address;
  const warnings = [
    failure !== undefined && labels.failed(failure),
    run !== undefined && address === undefined && labels.linkTooLong(run.length),
    address !== undefined && address.length > QR_TEXT_MAX && qr.dense,
    LOCAL_HOST.test(location.hostname) && qr.local,
    ...(run === undefined ? [] : sensitiveInRunFile(run.file)).map((kind) => share.sensitive[kind]),
  ].filter((warning) => warning !== false);
  const hasCode = address !== undefined && address.length <= QR_CAPACITY;
  return (
    <Modal
      ref={ref}
      className="qr-screen moment-qr"
      label={controls.commands.qr}
      onClose={() => show(undefined)}
    >
      <div className="moment-code">
        {hasCode && <QrCodeSvg text={address} label={labels.qrLabel} />}
      </div>
      <div className="moment-text">
        {(short ?? run ?? failure) === undefined && <h2>{labels.working}</h2>}
        {hasCode && <h2>{qr.scan}</h2>}
        {isCut && run !== undefined && <p>{qr.cut}</p>}
        {warnings.map((warning) => (
          <p key={warning} role="alert">
            {warning}
          </p>
        ))}
        <Row wrap>
          <Button onClick={() => ref.current?.close()}>{qr.close}</Button>
          {link !== undefined && <CopyButton label={share.copyLink} text={link} />}
        </Row>
      </div>
      {short !== undefined && (
        <p className="moment-address">
          {short.split(/(?=\?)/).map((part) => (
            <span key={part}>{part}</span>
          ))}
        </p>
      )}
    </Modal>
  );
}
