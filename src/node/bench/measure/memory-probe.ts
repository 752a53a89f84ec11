/**
 * Preloaded into a child process with `--expose-gc`. Answers each message with the memory that the
 * process uses.
 */

/** Whether to collect garbage, which takes long on a large heap. */
export type ProbeRequest = 'collect' | 'peek';

/** In bytes. */
export interface MemoryReading {
  readonly resident: number;
  /** Heap and buffers. After a `peek`, this includes garbage. */
  readonly retained: number;
}

process.on('message', (request: ProbeRequest) => {
  const resident = process.memoryUsage.rss();
  if (request === 'collect') {
    // The second collection finishes freeing the buffers that the first one found.
    globalThis.gc?.();
    globalThis.gc?.();
  }
  const { heapUsed, external } = process.memoryUsage();
  process.send?.({ resident, retained: heapUsed + external } satisfies MemoryReading);
});
process.channel?.unref();
