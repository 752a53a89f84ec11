/** The running cluster as a drawing of which one can ask whether it can happen. */

import type { LogWindow } from '#protocol/controller.ts';
import type { MemberView } from '#protocol/frame.ts';
import {
  ENTRIES_MAX,
  MEMBERS_MAX,
  TERM_MAX,
  type StateSketch,
} from '#analysis/reachability/state-sketch.ts';

export interface PresentDrawing {
  readonly drawing: StateSketch;
  /** Entries at the beginning that all members share, and that are left out. */
  readonly leftOut: number;
  /** By so much the terms are lower than in the cluster. */
  readonly lower: number;
}

/** Entries that are easily looked at; those at the beginning that all share are left out for it. */
const SEEN = 8;

/**
 * Undefined: what the members do not share is too much for a drawing.
 * @param window the logs from the first entry that all members still have
 */
export function presentDrawing(
  members: readonly MemberView[],
  { from, members: logs }: LogWindow,
): PresentDrawing | undefined {
  const rows = members.map((member) => ({
    member,
    isDead: member.life === 'dead' || member.life === 'crashed',
    terms: (logs.find(({ name }) => name === member.name)?.cells ?? [])
      // What was not on its disk is gone with it.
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
