import { useLayoutEffect, useRef, useState, type JSX, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { openModals } from '#web/shared/components/Modal.tsx';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import { Card } from '#web/shared/components/Card.tsx';

interface ErrorNoticeProps {
  /** Replaces the default look, which is a red card. */
  readonly className?: string;
  /** Changes with each new error, if the notice stays mounted. */
  readonly error?: unknown;
  readonly children: ReactNode;
}

/**
 * Shows an error where the user is, by scrolling it into view. If it arrives during a modal dialog,
 * it appears in that dialog until it closes. Everything outside is inert, even a popover, and could
 * be neither dismissed nor announced.
 */
export function ErrorNotice({ className, error, children }: ErrorNoticeProps): JSX.Element {
  const ref = useRef<HTMLDivElement>(null);
  const [covering, setCovering] = useState<readonly HTMLDialogElement[]>([]);
  const dialog = useStore(openModals, (open) => covering.findLast((each) => open.includes(each)));
  useLayoutEffect(() => {
    if (ref.current?.closest('dialog') === null) setCovering(openModals.getState());
    revealElement(ref.current);
  }, [error]);
  const props = { ref, role: 'alert', children };
  const notice =
    className === undefined ? (
      <Card padding="compact" tone="danger" gap={4} className="error-notice" {...props} />
    ) : (
      <div className={className} {...props} />
    );
  return dialog === undefined ? notice : createPortal(notice, dialog);
}
