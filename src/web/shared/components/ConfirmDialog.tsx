/** Asks before an action that is hard to undo. */

import { useRef, type JSX, type ReactNode } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Modal } from '#web/shared/components/Modal.tsx';
import { Row } from '#web/shared/components/Flex.tsx';

interface ConfirmDialogProps {
  readonly title: string;
  readonly cancelText: string;
  readonly confirmText: string;
  readonly isDangerous?: boolean;
  /** Must unmount the dialog. Escape counts as Cancel. */
  readonly onAnswer: (agreed: boolean) => void;
  readonly children: ReactNode;
}

export function ConfirmDialog(props: ConfirmDialogProps): JSX.Element {
  const { title, cancelText, confirmText, isDangerous = false, onAnswer, children } = props;
  const ref = useRef<HTMLDialogElement>(null);
  const answer = (agreed: boolean): void => {
    // Closing the dialog before it is removed returns the focus to the control that opened it.
    ref.current?.close();
    onAnswer(agreed);
  };
  return (
    <Modal ref={ref} className="dialog dialog-narrow" label={title} onClose={() => onAnswer(false)}>
      <div className="dialog-body">
        <h2>{title}</h2>
        {children}
        <Row justify="end" wrap>
          {/* Cancel gets the initial focus, so a key that is still held down cannot confirm. */}
          <Button onClick={() => answer(false)}>{cancelText}</Button>
          <Button variant={isDangerous ? 'danger' : 'primary'} onClick={() => answer(true)}>
            {confirmText}
          </Button>
        </Row>
      </div>
    </Modal>
  );
}
