/** Finds the periods in which one member could not reach another, other than routine restarts. */

import { earliest } from '#analysis/diagnose/facts/starts.ts';
import {
  elapsed,
  isStart,
  LAST_WORDS,
  type Activity,
  type Entry,
} from '#analysis/diagnose/rules/peers/activity.ts';
import {
  LINK_FAILURES,
  PEER_ADDED,
  PEER_INACTIVE,
  PEER_REMOVED,
  SHUTDOWN,
  VERSION_REQUEST_FAILED,
} from '#analysis/diagnose/rules/peers/messages.ts';
import { groupBy } from '#base/group-by.ts';
import {
  BUFFER_FULL,
  PEER_ACTIVE,
  PROBE_FAILED,
  STREAM_LOST,
} from '#analysis/logs/messages/links.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { findNetworkError, type NetworkError } from '#analysis/logs/messages/network-error.ts';

/**
 * `closed` is a new connection that is accepted and then closed, as by a proxy without a backend.
 * `dropped` is a working connection that breaks.
 */
export type Symptom = NonNullable<NetworkError['symptom']> | 'closed' | 'overloaded' | 'dropped';

/** The most telling first. */
const PRECEDENCE: readonly Symptom[] = [
  'dns',
  'no-route',
  'dial-timeout',
  'refused',
  'silent',
  'closed',
  'overloaded',
  'dropped',
];

export const symptomOfError = (text: string): Symptom | undefined =>
  findNetworkError(text)?.symptom;

function symptomOf({ message, text }: Entry): Symptom | undefined {
  if (message === BUFFER_FULL) return 'overloaded';
  if (/x509: |tls: /.test(text)) return undefined;
  const error = findNetworkError(text);
  if (error?.isClosed !== true) return error?.symptom;
  if (message === PROBE_FAILED || message === VERSION_REQUEST_FAILED) return 'closed';
  return message === PEER_INACTIVE ? 'dropped' : undefined;
}

export interface BrokenLink {
  readonly reporter: string | undefined;
  readonly peer: string;
  readonly symptom: Symptom;
  /** The lines with that symptom, in time order. */
  readonly failures: readonly Entry[];
  /** Whether the peer's own log shows that it was running. */
  readonly isPeerRunning: boolean;
  /** Whether the period began with the loss of a connection. */
  readonly wasWorking?: boolean;
  /** Whether it keeps breaking, so that a new connection does not show that it is repaired. */
  readonly isFlapping?: boolean;
}

interface Outage {
  readonly peer: string;
  readonly lines: Entry[];
  /** The line that shows the peer back or removed, or the reporter stopping. */
  end?: Entry;
  /** Whether the reporter had not reached the peer since either of them joined. */
  readonly isFirstContact: boolean;
}

/** How long a restart, a bootstrap or a shutdown may leave a peer unreachable, in milliseconds. */
export const GRACE = 120_000;
/** The prober reports a result that is up to this many milliseconds old. */
export const PROBE_AGE = 6000;

/** Returns the latest time at which a connection is known to have failed. */
export function lastFailureTime(lines: readonly Occurrence[]): number | undefined {
  const times = lines.flatMap(({ time, text }) =>
    time === undefined ? [] : time - (PROBE_FAILED.pattern.test(text) ? PROBE_AGE : 0),
  );
  const first = earliest(lines)?.time;
  return first === undefined ? undefined : times.reduce((a, b) => Math.max(a, b), first);
}

export function outagesIn(own: readonly Entry[]): Outage[] {
  const all: Outage[] = [];
  const open = new Map<string, Outage>();
  const added = new Set<string>();
  const recovered = new Map<string, Entry>();
  for (const entry of own) {
    const { message, peer } = entry;
    if (message === SHUTDOWN || isStart(entry)) {
      for (const outage of open.values()) if (message === SHUTDOWN) outage.end = entry;
      open.clear();
    }
    if (peer === undefined) continue;
    const outage = open.get(peer);
    if (message === PEER_ADDED) added.add(peer);
    if (message === PEER_ACTIVE || message === PEER_REMOVED) {
      if (outage !== undefined) outage.end = entry;
      open.delete(peer);
      added.delete(peer);
      recovered.set(peer, entry);
    }
    if (!LINK_FAILURES.includes(message)) continue;
    const isStale =
      message === PROBE_FAILED &&
      recovered.has(peer) &&
      elapsed(recovered.get(peer), entry) < PROBE_AGE;
    if (outage !== undefined) outage.lines.push(entry);
    else if (!isStale) {
      const started = { peer, lines: [entry], isFirstContact: added.has(peer) };
      all.push(started);
      open.set(peer, started);
    }
  }
  return all;
}

/** Returns whether an outage looks like a restart, a bootstrap, a removal or a shutdown. */
function isRoutine({ lines, end, isFirstContact }: Outage, symptom: Symptom): boolean {
  if (end?.message === PEER_REMOVED) return true;
  if (end === undefined || elapsed(lines[0], end) > GRACE) return false;
  // A process that exits closes its connections, while a partition leaves them to time out.
  const hasExited = lines.some(
    ({ message, text }) => message !== BUFFER_FULL && findNetworkError(text)?.isClosed === true,
  );
  return isFirstContact || hasExited || ['refused', 'dns', 'closed'].includes(symptom);
}

/** Returns whether a peer's process logged anything during an outage, rather than after it. */
function wasRunning(peerEntries: readonly Entry[], since: number, { end }: Outage): boolean {
  const next = peerEntries.find(({ at = -Infinity }) => at >= since);
  if (next === undefined || isStart(next) || next.message === SHUTDOWN) return false;
  return end === undefined || elapsed(next, end) > 1000;
}

/** Returns the lines that errors preceded, and followed for longer than a stale probe can. */
function linesAmid(lines: readonly Entry[], failures: readonly Entry[]): Entry[] {
  const periodOf = ({ at = 0 }: Entry): number => Math.floor(at / PROBE_AGE);
  const failed = new Set(failures.map(periodOf));
  return lines.filter((line) => [-1, 0, 1, 2].every((step) => failed.has(periodOf(line) + step)));
}

/** Returns whether the peer's own log shows that it was down when an error occurred. */
export const isExplained = (activity: Activity, peer: string, { at }: Entry): boolean =>
  at !== undefined && activity.wasDown(peer, at - PROBE_AGE, at + 1000);

function linkOf(activity: Activity, outage: Outage): BrokenLink | undefined {
  const { peer, lines, end } = outage;
  const unexplained = lines.filter((entry) => !isExplained(activity, peer, entry));
  const symptoms = unexplained.map(symptomOf);
  const symptom = PRECEDENCE.find((one) => symptoms.includes(one));
  if (symptom === undefined) return undefined;
  const failures = unexplained.filter((_, index) => symptoms[index] === symptom);
  const [first] = failures;
  // A timeout is logged seconds after its cause, while a dying process logs a little longer.
  const lag = ['refused', 'closed', 'dropped'].includes(symptom) ? -LAST_WORDS : PROBE_AGE / 2;
  const peerEntries = activity.entries.get(peer) ?? [];
  const startsLater = symptom === 'dropped' && elapsed(first, peerEntries[0]) > LAST_WORDS;
  const mayHaveRestarted = startsLater || (lag < 0 && activity.hasOnlyWarnings(peer));
  const signs = mayHaveRestarted ? linesAmid(peerEntries, failures) : peerEntries;
  const isPeerRunning = wasRunning(signs, (first?.at ?? Infinity) - lag, outage);
  if (symptom === 'dropped' && (!isPeerRunning || end !== undefined)) return undefined;
  // A partitioned peer would have logged timeouts too, so one that stayed silent was paused.
  if (!isPeerRunning && end?.message === PEER_ACTIVE && peerEntries.length > 0) return undefined;
  const isShort = elapsed(lines[0], end ?? lines.at(-1)) < PROBE_AGE / 2;
  if (isRoutine(outage, symptom) && (!isPeerRunning || isShort)) return undefined;
  const wasWorking = !outage.isFirstContact && lines.some(({ message }) => message === STREAM_LOST);
  return { reporter: first?.member, peer, symptom, failures, isPeerRunning, wasWorking };
}

/** One reset is a restart, but this many suggest a firewall or proxy that drops connections. */
const RESETS_MIN = 3;

function flappingLinks(activity: Activity, own: readonly Entry[]): BrokenLink[] {
  const resets = own.filter(
    ({ message, text }) => message === PEER_INACTIVE && text.includes('read: connection reset'),
  );
  return [...groupBy(resets, ({ peer }) => peer)].flatMap(([peer, all]): BrokenLink[] => {
    if (peer === undefined) return [];
    const failures = all.filter((entry) => !isExplained(activity, peer, entry));
    const isFrequent = failures.some((last, index) => {
      const first = failures[index - RESETS_MIN + 1];
      return first !== undefined && elapsed(first, last) < GRACE;
    });
    const link = { reporter: all[0]?.member, peer, failures, isPeerRunning: false };
    return isFrequent ? [{ ...link, symptom: 'dropped', isFlapping: true }] : [];
  });
}

export const brokenLinks = (activity: Activity): BrokenLink[] =>
  [...activity.entries.values()].flatMap((own) => [
    ...outagesIn(own).flatMap((outage) => linkOf(activity, outage) ?? []),
    ...flappingLinks(activity, own),
  ]);
