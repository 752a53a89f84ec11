/** Extracts main-thread work per frame and the gaps between frames from a Chromium trace. */
import * as v from 'valibot';

const TraceEvents = v.object({
  traceEvents: v.array(
    v.looseObject({
      name: v.string(),
      ph: v.string(),
      pid: v.number(),
      tid: v.number(),
      ts: v.optional(v.number()),
      dur: v.optional(v.number()),
      tdur: v.optional(v.number()),
    }),
  ),
});

const MICROS = 1000;

/** Returns a quantile, such as 0.95, or 0 if there are no samples. */
function quantile(samples: readonly number[], share: number): number {
  const sorted = samples.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
}

const sum = (samples: readonly number[]): number => samples.reduce((a, b) => a + b, 0);

interface Span {
  readonly ts: number;
  readonly dur: number;
  /** The thread's CPU time, which excludes the time it waited for a core. */
  readonly tdur: number;
}

export interface FrameTimes {
  /** 95th percentiles, in ms. */
  readonly work: number;
  readonly gap: number;
  /** Average frame rate over the whole trace. */
  readonly perSecond: number;
  /** The main thread's CPU time per frame and per second, in ms. */
  readonly cpu: { readonly p50: number; readonly p95: number; readonly perSecond: number };
}

/**
 * @param json a trace with the categories `toplevel` and `devtools.timeline`
 * @throws ValiError if the input is not a trace
 */
export function frameTimes(json: string): FrameTimes {
  const { traceEvents } = v.parse(TraceEvents, JSON.parse(json));
  const framesByThread = new Map<string, number[]>();
  const tasksByThread = new Map<string, Span[]>();
  for (const { name, ph, pid, tid, ts, dur, tdur } of traceEvents) {
    if (ts === undefined) continue;
    const thread = `${pid}/${tid}`;
    if (name === 'FireAnimationFrame') framesByThread.getOrInsert(thread, []).push(ts);
    else if (name.endsWith('RunTask') && ph === 'X' && dur !== undefined) {
      // Chromium omits the CPU time of very short tasks.
      tasksByThread.getOrInsert(thread, []).push({ ts, dur, tdur: tdur ?? dur });
    }
  }
  // The page's main thread is the one with the most frames.
  const [thread = '', starts = []] =
    [...framesByThread].sort(([, a], [, b]) => b.length - a.length)[0] ?? [];
  const frames = distinctFrames(starts);
  const work: number[] = [];
  const cpu: number[] = [];
  const gaps: number[] = [];
  const tasks = (tasksByThread.get(thread) ?? []).toSorted((a, b) => a.ts - b.ts);
  // Skip the tasks before the first frame, which include the start of tracing.
  let at = tasks.findLastIndex(({ ts, dur }) => ts + dur <= (frames[0] ?? 0)) + 1;
  for (const [index, begin] of frames.entries()) {
    const end = frames[index + 1];
    if (end === undefined) break;
    gaps.push((end - begin) / MICROS);
    let busy = 0;
    let computing = 0;
    while ((tasks[at]?.ts ?? Infinity) < end) {
      busy += tasks[at]?.dur ?? 0;
      computing += tasks[at]?.tdur ?? 0;
      at++;
    }
    work.push(busy / MICROS);
    cpu.push(computing / MICROS);
  }
  const whole = sum(gaps);
  const perSecond = (total: number): number => (whole === 0 ? 0 : (total / whole) * 1000);
  return {
    work: quantile(work, 0.95),
    gap: quantile(gaps, 0.95),
    perSecond: perSecond(gaps.length),
    cpu: { p50: quantile(cpu, 0.5), p95: quantile(cpu, 0.95), perSecond: perSecond(sum(cpu)) },
  };
}

/**
 * Returns frame start times, treating callbacks within a few milliseconds of each other as one
 * frame.
 */
function distinctFrames(starts: readonly number[]): readonly number[] {
  const frames: number[] = [];
  for (const ts of starts.toSorted((a, b) => a - b)) {
    if (ts - (frames.at(-1) ?? -Infinity) > 4 * MICROS) frames.push(ts);
  }
  return frames;
}
