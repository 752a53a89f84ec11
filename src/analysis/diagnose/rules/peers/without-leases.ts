/** Removes the time in which a peer's lease suggests a leader from a member's time without one. */

import { perFacts } from '#analysis/diagnose/facts/facts.ts';
import {
  activityOf,
  elapsed,
  type Activity,
  type Entry,
} from '#analysis/diagnose/rules/peers/activity.ts';
import { symptomOfError } from '#analysis/diagnose/rules/peers/broken-links.ts';
import { leasesOf } from '#analysis/diagnose/rules/peers/leases.ts';
import { LEADER_KNOWN, LINK_FAILURES } from '#analysis/diagnose/rules/peers/messages.ts';
import {
  attemptsOf,
  durationOf,
  LEADERLESS,
  linesOf,
  type Spell,
} from '#analysis/diagnose/rules/peers/spells.ts';
import { PEER_ACTIVE, SILENT_DRIFT, STREAM_TIMEOUT } from '#analysis/logs/messages/links.ts';
import { VOTE_ANSWERED } from '#analysis/logs/messages/raft.ts';
import { elementAt } from '#base/assert.ts';

/** A period in which some member logged that its lease had not expired. */
interface Lease {
  /** The line in which it found that leader, if its log goes back that far. */
  readonly elected: Entry | undefined;
  readonly first: Entry;
  readonly last: Entry;
}

const periodsOf = perFacts((facts): Lease[] => {
  const activity = activityOf(facts);
  const periods = leasesOf(facts).map((lines) => {
    const first = activity.entryOf(elementAt(lines, 0), LEADER_KNOWN);
    const last = activity.entryOf(elementAt(lines, lines.length - 1), LEADER_KNOWN);
    const elected = activity.entries
      .get(first.member)
      ?.findLast((line) => line.message === LEADER_KNOWN && elapsed(line, first) >= 0);
    return { elected, first, last };
  });
  return periods.toSorted((a, b) => elapsed(b.first, a.first));
});

/** Returns the part of a spell that consists of the matching lines, if they show no leader. */
function partOf(spell: Spell, holds: (line: Entry) => boolean): Spell | undefined {
  const lines = spell.lines.filter(holds);
  const signs = lines.filter(({ message }) => LEADERLESS.has(message));
  const [first, last] = [signs[0], signs.at(-1)];
  return first && last && { ...spell, lines, first, last, whole: spell.whole ?? spell };
}

/** Returns whether a lease starts and ends with a spell, which is unlikely with a wrong clock. */
function matches({ first, last }: Lease, spell: Spell, { entries }: Activity): boolean {
  const showsStart = entries
    .get(spell.member)
    ?.some((line) => line.message === LEADER_KNOWN && elapsed(line, spell.first) > 0);
  const gaps = [elapsed(spell.first, first), elapsed(spell.last, last)];
  return showsStart === true && gaps.every((gap) => Math.abs(gap) <= SILENT_DRIFT);
}

/**
 * Returns when a spell's own log contradicts a lease, because the peer answers or is unreachable.
 * Unlike the peer's lines, that time does not depend on another clock.
 */
function contradictedAt({ first }: Lease, spell: Spell): number {
  // A shorter log may lack the errors about a dead peer.
  if (durationOf(spell) < STREAM_TIMEOUT) return -Infinity;
  const lines = linesOf(spell, PEER_ACTIVE, VOTE_ANSWERED, ...LINK_FAILURES).filter(
    ({ peer, values }) => peer === first.member || values.voterId === first.values.selfId,
  );
  const isLater = (line: Entry): boolean => elapsed(first, line) > SILENT_DRIFT;
  const state = lines.findLast((line) => !isLater(line) && line.message !== VOTE_ANSWERED);
  if (state !== undefined && state.message !== PEER_ACTIVE) return -Infinity;
  const next = lines.find((line) => isLater(line) && line.message !== PEER_ACTIVE);
  if (next?.at === undefined) return Infinity;
  return symptomOfError(next.text) === 'silent' ? next.at - STREAM_TIMEOUT : next.at;
}

/** Returns the first line from which a lease suggests a leader during a spell. */
function startOf({ elected, first }: Lease, spell: Spell): Entry {
  const delay = elapsed(spell.first, elected);
  // Without a later term, the peer only rejoined its leader, or the clocks differ unnoticed.
  const isOldTerm = Number(first.values.term) <= Number(attemptsOf(spell)[0]?.values.term);
  if (isOldTerm && delay > SILENT_DRIFT) return first;
  // An earlier election does not rule out a pause of the leader since then.
  return elected !== undefined && delay > 0 ? elected : first;
}

/** Returns the parts of a spell in which the cluster may have had no leader. */
export function withoutLeases(spell: Spell, activity: Activity): Spell[] {
  const parts: Spell[] = [];
  let rest = spell;
  for (const lease of periodsOf(activity.facts)) {
    const start = startOf(lease, rest);
    const [from = NaN, first = NaN, last = NaN] = [start.at, lease.first.at, lease.last.at];
    const overlaps = (rest.first.at ?? NaN) <= last && first <= (rest.last.at ?? NaN);
    if (!overlaps) continue;
    const limit = matches(lease, spell, activity) ? Infinity : contradictedAt(lease, spell);
    const to = Math.min(last, limit);
    // The errors that led up to an outage belong to it, but not the last ignored election.
    const after = partOf(rest, ({ message, at = NaN }) =>
      LINK_FAILURES.includes(message) ? at > to - SILENT_DRIFT : at > to + SILENT_DRIFT,
    );
    const mayHaveJustEnded = after === undefined && spell.end === undefined && limit < Infinity;
    if (to < from || mayHaveJustEnded) continue;
    const before = partOf(rest, ({ at = NaN }) => at < from);
    if (before !== undefined) parts.push({ ...before, end: start });
    if (after === undefined) return parts;
    rest = { ...after, isAfterStart: false };
  }
  return [...parts, rest];
}
