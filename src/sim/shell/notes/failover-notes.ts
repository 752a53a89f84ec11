/** Explains a failure that real etcdctl only has by chance, or not at all. */

import { NO_NODE } from '#base/brand.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { memberOf } from '#sim/shell/notes/address-notes.ts';
import { redirected, type ClientLine } from '#sim/shell/notes/client-line.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import type { SimState } from '#sim/state/sim-state.ts';

/** Commands that address each endpoint instead of choosing one. */
const PER_ENDPOINT = new Set(['endpoint', 'defrag', 'snapshot', 'move-leader']);

/** Explains a command that failed on a first endpoint without a leader, while another has one. */
export function leaderlessEndpointNote(
  core: SimState,
  line: ClientLine,
  output: string,
  code: number,
): TerminalNote | undefined {
  if (code === 0 || line.isHttp || line.isV2 || PER_ENDPOINT.has(line.words[0] ?? ''))
    return undefined;
  if (!/deadline exceeded|request timed out|no leader/.test(output)) return undefined;
  const [first = '', ...others] = line.endpoints;
  const member = memberOf(core, first);
  const leader = leaderSimMember(core)?.status?.id;
  if (member?.life !== 'up' || member.status?.lead !== NO_NODE || leader === undefined)
    return undefined;
  const usable = others.filter((endpoint) => {
    const other = memberOf(core, endpoint);
    return other?.life === 'up' && other.status?.lead === leader;
  });
  if (usable.length === 0) return undefined;
  return {
    id: 'first-endpoint-leaderless',
    values: { name: member.name },
    lines: redirected(line, usable),
  };
}
