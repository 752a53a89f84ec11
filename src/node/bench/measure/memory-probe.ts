/**
 * Preloaded into a child process with `--expose-gc`. Answers each message with the memory that the
 * process uses.
 */

/** In bytes. */
export interface MemoryReading {
  readonly resident: number;
  /** Heap and buffers after garbage collection. */
  readonly retained: number;
}

process.on('message', () => {
  const resident = process.memoryUsage.rss();
  // The second collection finishes freeing the buffers that the first one found.
  globalThis.gc?.();
  globalThis.gc?.();
  const { heapUsed, external } = process.memoryUsage();
  process.send?.({ resident, retained: heapUsed + external } satisfies MemoryReading);
});
process.channel?.unref();
