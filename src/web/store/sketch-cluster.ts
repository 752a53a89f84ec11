/** Sketch of the running cluster, for use in a reachability check. */

import { isDown } from '#base/process-status.ts';
import type { LogWindow } from '#protocol/controller.ts';
import type { MemberView } from '#protocol/frame.ts';
import {
  ENTRIES_MAX,
  MEMBERS_MAX,
  TERM_MAX,
  type StateSketch,
} from '#analysis/reachability/state-sketch.ts';

export interface RunningClusterSketch {
  readonly drawing: StateSketch;
  /** Number of shared leading entries that were omitted. */
  readonly leftOut: number;
  /** Amount subtracted from every term. */
  readonly lower: number;
}

/** Target log length for readability. Shared leading entries are omitted to reach it. */
const SEEN = 8;

/**
 * Sketches the running cluster, or returns undefined if the logs differ too much.
 * @param window the logs, starting at the first entry that all members still have
 */
export function sketchCluster(
  members: readonly MemberView[],
  { from, members: logs }: LogWindow,
): RunningClusterSketch | undefined {
  const rows = members.map((member) => ({
    member,
    isDead: isDown(member),
    terms: (logs.find(({ name }) => name === member.name)?.cells ?? [])
      // A dead member has lost its unsynced entries.
      .filter(
        ({ index, stable }) =>
          index >= from && (stable || member.life === 'up' || member.life === 'frozen'),
      )
      .map(({ term }) => term),
  }));
  const longest = Math.max(0, ...rows.map(({ terms }) => terms.length));
  let shared = 0;
  while (
    longest - shared > SEEN &&
    rows.every(({ terms }) => terms.length > shared && terms[shared] === rows[0]?.terms[shared])
  )
    shared++;
  const left = rows.map((row) => ({ ...row, terms: row.terms.slice(shared) }));
  const least = Math.min(...left.flatMap(({ member, terms }) => [member.term, ...terms]));
  const lower = Number.isFinite(least) ? Math.max(0, least - 1) : 0;
  const drawing = left.map(({ member, isDead, terms }) => ({
    name: member.name,
    ...(member.role === 'leader' && !isDead
      ? { leads: member.term - lower, term: undefined }
      : { leads: undefined, term: member.term - lower }),
    isDead,
    log: terms.map((term) => term - lower),
    committed: Math.max(0, Math.min(terms.length, member.commit - (from - 1) - shared)),
  }));
  const isTooMuch =
    drawing.length > MEMBERS_MAX ||
    drawing.some(
      ({ log, leads = 0, term = 0 }) =>
        log.length > ENTRIES_MAX || Math.max(leads, term, ...log) > TERM_MAX,
    );
  return isTooMuch ? undefined : { drawing, leftOut: from - 1 + shared, lower };
}
