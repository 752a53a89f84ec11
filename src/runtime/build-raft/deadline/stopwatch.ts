/** Measures time without the part in which the machine was busy with other programs. */

interface Host {
  readonly process?: { readonly cpuUsage?: () => { user: number; system: number } };
}

/** Browsers have no processor clock, so only real time counts there. */
function processorMillis(): number | undefined {
  // The browser's types do not declare `process`.
  const usage = (globalThis as Host).process?.cpuUsage?.();
  return usage && (usage.user + usage.system) / 1000;
}

/** Returns a function that gives the milliseconds since now. */
export function startStopwatch(): () => number {
  const [real, processor = 0] = [performance.now(), processorMillis()];
  // Processor time includes the other threads, so it can exceed real time.
  return () => Math.min(performance.now() - real, (processorMillis() ?? Infinity) - processor);
}
