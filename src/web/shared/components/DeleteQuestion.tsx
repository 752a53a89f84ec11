/** Asks before deleting from a list in a dialog, next to the item. */

import { useId, useLayoutEffect, useRef, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useEscape } from '#web/shared/hooks/use-escape.ts';

interface DeleteQuestionProps {
  readonly question: string;
  readonly cancelText: string;
  readonly confirmText: string;
  /** Must unmount the question and move the focus. Escape counts as Cancel. */
  readonly onAnswer: (agreed: boolean) => void;
}

export function DeleteQuestion(props: DeleteQuestionProps): JSX.Element {
  const { question, cancelText, confirmText, onAnswer } = props;
  const id = useId();
  const cancel = useRef<HTMLButtonElement>(null);
  // Cancel gets the focus, so a key that is still held down cannot confirm.
  useLayoutEffect(() => cancel.current?.focus(), []);
  useEscape(() => onAnswer(false));
  return (
    <Card padding="compact" tone="danger" gap={8} role="group" aria-labelledby={id}>
      <p id={id} className="delete-question">
        {question}
      </p>
      <Row justify="end" wrap>
        <Button actsOnce ref={cancel} onClick={() => onAnswer(false)}>
          {cancelText}
        </Button>
        <Button variant="danger" onClick={() => onAnswer(true)}>
          {confirmText}
        </Button>
      </Row>
    </Card>
  );
}

/** Moves the focus out of a list item that is about to be deleted. */
export function focusNeighbor(item: Element | null): void {
  const neighbor = item?.nextElementSibling ?? item?.previousElementSibling;
  if (neighbor instanceof HTMLElement) neighbor.focus();
}
