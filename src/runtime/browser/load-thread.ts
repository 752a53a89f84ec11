/**
 * Lets a worker import its code once it runs. Chromium keeps only that compiled: a worker's own script and its static
 * imports are parsed again at each start, 40 ms for a member. Messages that come meanwhile are delivered afterwards, in
 * order. Code that cannot be loaded is an error of the worker.
 * @param url of code that is built as an entry, which makes it one file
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
