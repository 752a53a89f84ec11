/**
 * Tooltip that defines the hovered, focused or tapped glossary term. Works for any HTML or SVG
 * element with a `data-word` attribute, which is the term's name if `data-means` has the
 * definition, and otherwise the ID of a common term.
 */

import { useEffect, useRef, useState, type JSX } from 'react';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import { useGlossary } from '#web/shared/glossary/use-glossary.ts';

interface TooltipState {
  readonly word: string;
  readonly means: string | null;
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
  const word = element?.getAttribute('data-word') ?? '';
  if (element === null || word === '') return undefined;
  const box = boxInWindow(element);
  const below = box.top < ROOM;
  return {
    word,
    means: element.getAttribute('data-means'),
    left: Math.max(EDGE, Math.min(box.left, window.innerWidth - WIDTH - EDGE)),
    top: below ? box.bottom + 6 : box.top - 6,
    below,
  };
}

export function GlossaryTooltip(): JSX.Element {
  const { terms } = useGlossary();
  const [shown, setShown] = useState<TooltipState>();
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const look = (event: Event): void => setShown(wordAt(event.target));
    // A term that appears under a resting pointer gets `pointerover`, but no `pointermove`.
    let pointed: EventTarget | null = null;
    const leave = ({ type }: Event): void => {
      if (type === 'pointerover') pointed = null;
      setShown(undefined);
    };
    const onPointer = (event: PointerEvent): void => {
      if (event.target !== pointed || event.type === 'pointerdown') look(event);
      pointed = event.target;
    };
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    document.addEventListener('pointermove', onPointer, options);
    document.addEventListener('pointerdown', onPointer, options);
    document.addEventListener('focusin', look, options);
    // A key or a new element under the pointer can mean that the term is gone.
    for (const type of ['pointerover', 'focusout', 'scroll', 'keydown'])
      window.addEventListener(type, leave, options);
    return () => listening.abort();
  }, []);
  const entry = shown?.means
    ? { label: shown.word, means: shown.means }
    : terms.find(({ id }) => id === shown?.word);
  const isShown = entry !== undefined;
  useEffect(() => {
    // A popover renders in the top layer, even above dialogs.
    if (!isShown) ref.current?.hidePopover();
    else ref.current?.showPopover();
  }, [shown, isShown]);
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
          <strong>{entry.label}</strong> {entry.means}
        </>
      )}
    </div>
  );
}
