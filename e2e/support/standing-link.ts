/**
 * A link to a run at an instant, standing still, as “Share” gives it: with the trace up to there, so that the page
 * knows how far the run goes.
 */
import type { RunSpec, TimedCommand } from '#sim/run/spec.ts';
import { runToFragment, traceUntil } from './engine.ts';

/** etcdctl is started by the visitor at an instant. @param at virtual µs */
export const etcdctlAt = (at: number, ...words: readonly string[]): TimedCommand => ({
  at,
  command: {
    type: 'start',
    process: `p${at}`,
    client: 'you',
    argv: ['etcdctl', ...words],
    env: {},
    stdin: undefined,
    columns: 80,
  },
});

/** @param at virtual µs @param view what is open beside the stage @returns what stands after `#` */
export function standingLink(
  spec: RunSpec,
  at: number,
  view: Readonly<Record<string, string>>,
): string {
  return runToFragment(spec, {
    head: { at, trace: traceUntil(spec, at) },
    view: { at: String(at), time: 'stands', ...view },
  });
}
