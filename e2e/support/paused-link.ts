/**
 * Builds links to a paused run, like the Share dialog does. They include the trace hash so that the
 * page knows how far the run extends.
 */
import type { RunSpec, TimedCommand } from '#sim/commands/spec.ts';
import { runToFragment, traceUntil } from './engine.ts';

/**
 * Returns a command in which the user runs etcdctl.
 * @param at virtual time in µs
 */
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

/**
 * @param at virtual time in µs
 * @param view the panels to open
 * @returns the URL fragment, without `#`
 */
export function pausedLink(
  spec: RunSpec,
  at: number,
  view: Readonly<Record<string, string>>,
): string {
  return runToFragment(spec, {
    head: { at, trace: traceUntil(spec, at) },
    view: { at: String(at), time: 'stands', ...view },
  });
}
