import { useEffectEvent, useLayoutEffect } from 'react';

function intercept(event: DragEvent): void {
  if (event.dataTransfer?.types.includes('Files') !== true) return;
  event.preventDefault();
  event.stopPropagation();
}

/** Takes a dropped file before the editor inserts it or the playground opens it. */
export function useDroppedFile(onFile: (file: File) => void): void {
  const onDrop = useEffectEvent((event: DragEvent) => {
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    intercept(event);
    onFile(file);
  });
  useLayoutEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    window.addEventListener('dragover', intercept, options);
    window.addEventListener('drop', onDrop, options);
    return () => listening.abort();
  }, []);
}
