import { useEffect, type RefObject } from 'react';
import { expectCommand } from '#web/shared/commands/terminal-keys.ts';
import { isReaderAway } from '#web/shared/hooks/host-page.ts';

/**
 * Blurs an embed's prompt once the reader has scrolled past it, because WebKit would scroll the
 * host back to the caret on the next output. Typing or scrolling back focuses it again.
 */
export function useReleaseCaret(input: RefObject<HTMLInputElement | null>): void {
  useEffect(() => {
    const prompt = input.current;
    // A touch keyboard can cover the prompt as it opens, and must not close again.
    if (prompt === null || matchMedia('(pointer: coarse)').matches) return undefined;
    let isReleased = false;
    const release = (): void => {
      if (!isReaderAway() || !prompt.matches(':focus')) return;
      prompt.blur();
      expectCommand();
      isReleased = true;
    };
    const restore = (): void => {
      if (isReleased && document.hasFocus() && document.activeElement === document.body)
        prompt.focus({ preventScroll: true });
      isReleased = false;
    };
    const observer = new IntersectionObserver((entries) => {
      // Observers run in any order, and the one that follows the reader must come first.
      setTimeout(entries.at(-1)?.isIntersecting === true ? restore : release);
    });
    observer.observe(prompt);
    return () => observer.disconnect();
  }, [input]);
}
