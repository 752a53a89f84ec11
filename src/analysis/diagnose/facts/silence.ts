/** Measures how long etcd logged nothing before a line. */

import type { LogRecord } from '#analysis/logs/log-record.ts';

/** A process that resumes writes many lines at once. Some formats only have whole seconds. */
const BURST_MILLIS = 1000;

interface Burst {
  readonly from: number;
  to: number;
  readonly silenceBefore: number | undefined;
}

export class SilenceTracker {
  private readonly bursts = new Map<string, Burst>();

  /** Returns `Occurrence.silenceBefore`. Call it for every record, in order. */
  add({ file, source, speaker, time }: LogRecord): number | undefined {
    if (speaker !== 'etcd' || time === undefined) return undefined;
    const key = `${file} ${source}`;
    const burst = this.bursts.get(key);
    if (burst !== undefined && Math.abs(time - burst.from) <= BURST_MILLIS) {
      burst.to = Math.max(burst.to, time);
      return burst.silenceBefore;
    }
    const silenceBefore = burst === undefined || time < burst.to ? undefined : time - burst.to;
    this.bursts.set(key, { from: time, to: time, silenceBefore });
    return silenceBefore;
  }
}
