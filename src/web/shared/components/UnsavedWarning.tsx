/** Warns that the browser's storage is full or blocked. */

import type { JSX, ReactNode } from 'react';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';

interface UnsavedWarningProps {
  readonly text: string;
  /** Replaces the look of a warning card. */
  readonly className?: string;
  /** A button that saves the work to a file. */
  readonly children?: ReactNode;
}

export function UnsavedWarning({ text, className, children }: UnsavedWarningProps): JSX.Element {
  const content = (
    <>
      <p role="alert">{text}</p>
      {children}
    </>
  );
  if (className !== undefined) return <div className={className}>{content}</div>;
  return (
    <Card padding="compact" tone="warning">
      <Row wrap justify="between">
        {content}
      </Row>
    </Card>
  );
}
