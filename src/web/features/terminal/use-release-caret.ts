import { useEffect, type RefObject } from 'react';
import { expectCommand } from '#web/shared/commands/terminal-keys.ts';
import { isReaderAway } from '#web/shared/hooks/host-page.ts';

/**
 * Blurs an embed's prompt once the reader has scrolled past it, because WebKit would scroll the
 * host back to the caret on the next output. Typing focuses the prompt again.
 */
export function useReleaseCaret(input: RefObject<HTMLInputElement | null>): void {
  useEffect(() => {
    const prompt = input.current;
    // A touch keyboard can cover the prompt as it opens, and must not close again.
    if (prompt === null || matchMedia('(pointer: coarse)').matches) return undefined;
    const release = (): void => {
      if (!isReaderAway() || !prompt.matches(':focus')) return;
      prompt.blur();
      expectCommand();
    };
    const observer = new IntersectionObserver((entries) => {
      // Observers run in any order, and the one that follows the reader must come first.
      if (entries.at(-1)?.isIntersecting === false) setTimeout(release);
    });
    observer.observe(prompt);
    return () => observer.disconnect();
  }, [input]);
}
