/** Finds the periods in which a member ran without a leader. */

import { elapsed, isStart, type Entry } from '#analysis/diagnose/rules/peers/activity.ts';
import { symptomOfError } from '#analysis/diagnose/rules/peers/broken-links.ts';
import {
  LEADER_KNOWN,
  LINK_FAILURES,
  NO_LEADER,
  PUBLISH_FAILED,
  SHUTDOWN,
} from '#analysis/diagnose/rules/peers/messages.ts';
import { PEER_ACTIVE } from '#analysis/logs/messages/links.ts';
import type { MessageKind } from '#analysis/logs/messages/log-message.ts';
import {
  BECAME_CANDIDATE,
  ELECTION_STARTED,
  STEPPED_DOWN,
  VOTE_REQUESTED,
} from '#analysis/logs/messages/raft.ts';

/** A period in which a member ran without a leader. */
export interface Spell {
  readonly member: string | undefined;
  readonly first: Entry;
  /** The last line that shows it without a leader. */
  last: Entry;
  /** Its lines from `first` on, and the connection errors that led up to it. */
  readonly lines: Entry[];
  /** The line that shows a leader, or the member stopping. */
  end?: Entry;
  /** Whether the process has not had a leader since it started. */
  readonly isAfterStart: boolean;
  /** The longer spell that it is a part of, if a peer had a lease for the rest of that time. */
  readonly whole?: Spell;
}

export const LEADERLESS: ReadonlySet<MessageKind> = new Set([
  ELECTION_STARTED,
  BECAME_CANDIDATE,
  VOTE_REQUESTED,
  STEPPED_DOWN,
  NO_LEADER,
]);

/** The last members of a cluster that shuts down may campaign for this many milliseconds. */
export const SHUTDOWN_GRACE = 30_000;

export function spellsOf(own: readonly Entry[]): Spell[] {
  const spells: Spell[] = [];
  let open: Spell | undefined;
  let state: 'unknown' | 'starting' | 'led' | 'stopping' = 'unknown';
  let errors: Entry[] = [];
  for (const entry of own) {
    const { member, message } = entry;
    if (isStart(entry)) state = 'starting';
    if (message === PEER_ACTIVE) errors = errors.filter(({ peer }) => peer !== entry.peer);
    if (message === LEADER_KNOWN || message === SHUTDOWN) {
      if (open !== undefined) open.end = entry;
      [open, errors] = [undefined, []];
      state = message === SHUTDOWN ? 'stopping' : 'led';
    }
    // With a leader, a proposal times out for other reasons, such as a slow disk.
    const isLeaderless = LEADERLESS.has(message) || (message === PUBLISH_FAILED && state !== 'led');
    if (isLeaderless && state !== 'stopping') {
      if (open === undefined) {
        const lines = errors.filter((error) => elapsed(error, entry) < SHUTDOWN_GRACE);
        open = { member, first: entry, last: entry, lines, isAfterStart: state === 'starting' };
        spells.push(open);
      }
      open.last = entry;
    }
    if (open !== undefined) open.lines.push(entry);
    else if (LINK_FAILURES.includes(message)) errors.push(entry);
  }
  return spells;
}

export const linesOf = ({ lines }: Spell, ...messages: readonly MessageKind[]): Entry[] =>
  lines.filter(({ message }) => messages.includes(message));

export const attemptsOf = (spell: Spell): Entry[] => {
  const started = linesOf(spell, ELECTION_STARTED);
  return started.length > 0 ? started : linesOf(spell, BECAME_CANDIDATE);
};

export const failuresOf = (spell: Spell): Entry[] =>
  linesOf(spell, ...LINK_FAILURES).filter(({ text }) => symptomOfError(text) !== undefined);

export const durationOf = ({ first, last, end }: Spell): number => elapsed(first, end ?? last);
