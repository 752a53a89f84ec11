/** Reads log entries older than those included in a frame. Read-only and not traced. */

import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { EMPTY_DETAIL } from '#runtime/frame/member-detail.ts';
import type { LogQuery, LogWindow } from '#protocol/controller.ts';
import type { LogCell } from '#protocol/frame.ts';

/** Maximum indexes per response. */
const WINDOW_MAX = 400;

/** Returns each member's log cells in a range. The result is empty if `run` is undefined. */
export async function readLogWindow(
  run: ReadableRun | undefined,
  query: LogQuery,
): Promise<LogWindow> {
  const from = Math.max(1, Math.floor(query.from));
  const to = Math.min(Math.floor(query.to), from + WINDOW_MAX - 1);
  if (run === undefined) return { from, to, members: [] };
  const members = await Promise.all(
    run.sim.core.slots.map(async ({ actor, name, status }) => {
      // A stopped member does not respond, so fall back to the cells cached before it stopped.
      const answer = await run.ask(actor, { type: 'log', from, to });
      const asked = answer?.cells;
      const known =
        asked ??
        (run.details.get(actor) ?? EMPTY_DETAIL).cells.filter(
          ({ index }) => index >= from && index <= to,
        );
      const cells = known.map((cell): LogCell => ({
        ...cell,
        committed: cell.index <= (status?.commit ?? 0),
        applied: cell.index <= (status?.applied ?? 0),
      }));
      return { name, cells };
    }),
  );
  return { from, to, members };
}
