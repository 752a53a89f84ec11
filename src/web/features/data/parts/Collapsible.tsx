/** A collapsible section, typically open when there is nothing else to show. */

import { useEffect, useRef, useState, type JSX, type ReactNode } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { Stack } from '#web/shared/components/Flex.tsx';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import { openFields } from '#web/features/data/parts/open-fields.ts';

interface CollapsibleProps {
  readonly title: string;
  /** Whether it is open until the user toggles it. */
  readonly open: boolean;
  /** Keeps the content mounted while hidden, for a form that an outside button submits. */
  readonly kept?: boolean;
  readonly children: ReactNode;
}

export function Collapsible({
  title,
  open,
  kept = false,
  children,
}: CollapsibleProps): JSX.Element {
  const [chosen, setChosen] = useState<boolean>();
  const isOpen = chosen ?? open;
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    if (chosen === true) revealElement(section.current);
  }, [chosen]);
  return (
    <Stack ref={section} as="section" gap={6}>
      <Button
        variant="plain"
        className="fold-head"
        aria-expanded={isOpen}
        onClick={() => {
          if (isOpen) setChosen(false);
          else
            openFields(
              () => setChosen(true),
              () => section.current,
            );
        }}
      >
        <span aria-hidden="true">{isOpen ? '▾' : '▸'}</span> {title}
      </Button>
      {/* Collapsing a form must not lose its text. */}
      {(kept || open || chosen !== undefined) && <div hidden={!isOpen}>{children}</div>}
    </Stack>
  );
}
