/**
 * Imports a worker's code dynamically. Chromium only caches compiled code for dynamic imports; a
 * worker's own script and static imports are reparsed on every start, which takes 40 ms for a
 * member. Messages that arrive while loading are delivered afterward, in order. A load failure is
 * reported as a worker error.
 * @param url URL of code built as an entry point, so that it is a single file
 */
export function loadThread(url: string): void {
  const early: unknown[] = [];
  const keep = ({ data }: MessageEvent<unknown>): void => {
    early.push(data);
  };
  addEventListener('message', keep);
  import(/* @vite-ignore */ url).then(() => {
    removeEventListener('message', keep);
    for (const data of early.splice(0)) dispatchEvent(new MessageEvent('message', { data }));
  }, reportError);
}
