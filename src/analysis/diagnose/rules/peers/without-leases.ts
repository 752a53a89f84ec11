/** Removes the time in which a peer's lease proves a leader from a member's time without one. */

import { perFacts } from '#analysis/diagnose/facts/facts.ts';
import {
  activityOf,
  elapsed,
  type Activity,
  type Entry,
} from '#analysis/diagnose/rules/peers/activity.ts';
import { symptomOfError } from '#analysis/diagnose/rules/peers/broken-links.ts';
import { leasesOf } from '#analysis/diagnose/rules/peers/leases.ts';
import {
  LEADER_KNOWN,
  LINK_FAILURES,
  PEER_INACTIVE,
} from '#analysis/diagnose/rules/peers/messages.ts';
import {
  attemptsOf,
  durationOf,
  LEADERLESS,
  linesOf,
  type Spell,
} from '#analysis/diagnose/rules/peers/spells.ts';
import {
  PEER_ACTIVE,
  SILENT_DRIFT,
  STREAM_LOST,
  STREAM_TIMEOUT,
} from '#analysis/logs/messages/links.ts';
import { findNetworkError } from '#analysis/logs/messages/network-error.ts';
import { elementAt } from '#base/assert.ts';

/** A period in which some member had a leader. Its lines stand for that fact. */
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

/** A few more elections, with no new error, show only that the peer's log was copied earlier. */
const isCopyLag = (rest: Spell): boolean =>
  durationOf(rest) < STREAM_TIMEOUT && linesOf(rest, PEER_INACTIVE).length === 0;

/** The shift of a log that ends early can be wrong by minutes, so a lease needs the same clock. */
const hasSameClock = (one: Entry, other: Entry): boolean =>
  Math.abs(shiftOf(one) - shiftOf(other)) <= SILENT_DRIFT;

const shiftOf = ({ at = NaN, time = NaN }: Entry): number => at - time;

/** A peer cannot receive requests after its connection has closed, so the clocks must differ. */
function outlastsLink(last: Entry, spell: Spell): boolean {
  const change = linesOf(spell, PEER_INACTIVE, PEER_ACTIVE).findLast(
    ({ peer }) => peer === last.member,
  );
  // Requests travel on the outgoing stream, whose loss is logged without an error.
  const cannotSend = linesOf(spell, STREAM_LOST).some(
    (line) =>
      line.peer === last.member &&
      findNetworkError(line.text) === undefined &&
      elapsed(change, line) >= 0,
  );
  return (
    cannotSend &&
    last.peer === spell.member &&
    change?.message === PEER_INACTIVE &&
    symptomOfError(change.text) !== 'silent' &&
    elapsed(change, last) > STREAM_TIMEOUT
  );
}

/** Returns the first line from which a lease proves a leader during a spell. */
function startOf({ elected, first }: Lease, spell: Spell): Entry {
  const delay = elapsed(spell.first, elected);
  // Without a later term, the peer only rejoined its leader, or the clocks differ unnoticed.
  const isOldTerm = Number(first.values.term) <= Number(attemptsOf(spell)[0]?.values.term);
  if (isOldTerm && delay > SILENT_DRIFT) return first;
  // An earlier election does not rule out a pause of the leader since then.
  return elected !== undefined && delay > 0 ? elected : first;
}

/** Returns the parts of a spell in which the cluster may have had no leader. */
export function withoutLeases(spell: Spell, { facts }: Activity): Spell[] {
  const parts: Spell[] = [];
  let rest = spell;
  for (const lease of periodsOf(facts)) {
    const { first, last } = lease;
    const start = startOf(lease, rest);
    const [from = NaN, to = NaN] = [start.at, last.at];
    const overlaps = (rest.first.at ?? NaN) <= to && from <= (rest.last.at ?? NaN);
    if (!overlaps || !hasSameClock(first, rest.first) || outlastsLink(last, spell)) continue;
    const before = partOf(rest, ({ at = NaN }) => at < from);
    if (before !== undefined) parts.push({ ...before, end: start });
    // The errors that led up to an outage belong to it, but not the last ignored election.
    const after = partOf(rest, ({ message, at = NaN }) =>
      LINK_FAILURES.includes(message) ? at > to - SILENT_DRIFT : at > to + SILENT_DRIFT,
    );
    if (after === undefined) return parts;
    rest = { ...after, isAfterStart: false };
  }
  return rest !== spell && isCopyLag(rest) ? parts : [...parts, rest];
}
