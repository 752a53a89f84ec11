/**
 * Tooltip that defines the hovered, focused or tapped glossary term. Works for any HTML or SVG
 * element with a `data-word` attribute.
 */

import { useEffect, useRef, useState, type JSX } from 'react';
import { GLOSSARY_IDS, type GlossaryId } from '#web/i18n/glossary.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';

interface TooltipState {
  readonly id: GlossaryId;
  readonly left: number;
  readonly top: number;
  /** Whether to show the tooltip below the term because it does not fit above. */
  readonly below: boolean;
}

/** Tooltip width, and the space it needs above a term, in px. */
const WIDTH = 280;
const ROOM = 130;
const EDGE = 8;

function wordAt(target: EventTarget | null): TooltipState | undefined {
  const element = target instanceof Element ? target.closest('[data-word]') : null;
  const id = GLOSSARY_IDS.find((each) => each === element?.getAttribute('data-word'));
  if (element === null || id === undefined) return undefined;
  const box = boxInWindow(element);
  const below = box.top < ROOM;
  return {
    id,
    left: Math.max(EDGE, Math.min(box.left, window.innerWidth - WIDTH - EDGE)),
    top: below ? box.bottom + 6 : box.top - 6,
    below,
  };
}

export function GlossaryTooltip(): JSX.Element {
  const messages = useMessages();
  const [shown, setShown] = useState<TooltipState>();
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const look = (event: Event): void => setShown(wordAt(event.target));
    const leave = (): void => setShown(undefined);
    const onKey = (event: KeyboardEvent): void => {
      if (event.key === 'Escape') leave();
    };
    document.addEventListener('pointerover', look);
    document.addEventListener('focusin', look);
    document.addEventListener('focusout', leave);
    document.addEventListener('scroll', leave, true);
    document.addEventListener('keydown', onKey);
    return () => {
      document.removeEventListener('pointerover', look);
      document.removeEventListener('focusin', look);
      document.removeEventListener('focusout', leave);
      document.removeEventListener('scroll', leave, true);
      document.removeEventListener('keydown', onKey);
    };
  }, []);
  useEffect(() => {
    // A popover renders in the top layer, even above dialogs.
    if (shown === undefined) ref.current?.hidePopover();
    else ref.current?.showPopover();
  }, [shown]);
  const entry = shown === undefined ? undefined : messages.glossary.of[shown.id];
  return (
    <div
      ref={ref}
      popover="manual"
      role="status"
      className={shown?.below === true ? 'word-card word-card-below' : 'word-card'}
      style={shown === undefined ? {} : { left: shown.left, top: shown.top, width: WIDTH }}
    >
      {entry !== undefined && (
        <>
          <strong>{entry.name}</strong> {entry.means}
        </>
      )}
    </div>
  );
}
