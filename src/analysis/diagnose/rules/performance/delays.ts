/**
 * Separates a slow disk from a paused process. Both make heartbeats late, and etcd blames the disk
 * either way. However, etcd also logs every WAL sync that takes longer than a second, so a longer
 * delay without that line was spent elsewhere.
 */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { isAfter, latest } from '#analysis/diagnose/facts/starts.ts';
import type { LogMessage, Occurrence, MessageKind } from '#analysis/logs/messages/log-message.ts';
import {
  clockTime,
  isExcerpt,
  isNear,
  MINUTE,
  overlapsAny,
  SECOND,
} from '#analysis/diagnose/rules/performance/timing.ts';
import { groupBy } from '#base/group-by.ts';
import { quote } from '#analysis/diagnose/rules/rule.ts';
import type { Evidence, Values } from '#analysis/findings/diagnosis.ts';
import {
  CONNECTION_FAILED,
  PEER_ACTIVATED,
  PEER_DEACTIVATED,
  STREAM_LOST,
  STREAM_TIMEOUT,
} from '#analysis/logs/messages/links.ts';
import { findNetworkError } from '#analysis/logs/messages/network-error.ts';
import {
  BECAME_LEADER,
  LEADER_CHANGED,
  LEADER_ELECTED,
  LEADER_LOST,
  STEPPED_DOWN,
  TRANSFER_STARTED,
} from '#analysis/logs/messages/raft.ts';
import { tookMillis, LATE_HEARTBEAT, SLOW_SYNC } from '#analysis/logs/messages/server.ts';

// Linux: kernel/time/hrtimer.c and kernel/watchdog.c.
const MACHINE_PAUSED: LogMessage = {
  pattern:
    /hrtimer: interrupt took (?<nanos>\d{10,}) ns|soft lockup - CPU#\d+ stuck for (?<took>\d+s)/,
  speakers: ['system', 'other'],
};
// Linux: kernel/hung_task.c, about a thread in uninterruptible sleep.
const BLOCKED_ON_IO: LogMessage = {
  pattern: /task etcd:\d+ blocked for more than (?<seconds>\d+) seconds/,
  speakers: ['system', 'other'],
};
const STREAM_FAILED = [STREAM_LOST, PEER_DEACTIVATED, CONNECTION_FAILED];
const LEADER_GONE = [LEADER_CHANGED, LEADER_LOST];
const LEADER_FOUND = [LEADER_ELECTED, LEADER_CHANGED, BECAME_LEADER];
const GAVE_UP_LEADERSHIP = [STEPPED_DOWN, TRANSFER_STARTED];

export const DELAY_MESSAGES: readonly MessageKind[] = [
  SLOW_SYNC,
  LATE_HEARTBEAT,
  MACHINE_PAUSED,
  BLOCKED_ON_IO,
  STREAM_FAILED,
  PEER_ACTIVATED,
  LEADER_GONE,
  LEADER_FOUND,
  GAVE_UP_LEADERSHIP,
];

/** A stream may have been idle for a third of its timeout before a pause. */
const STREAM_SILENCE_MIN = 0.6 * STREAM_TIMEOUT;

/** Streams carry keepalives that never wait for the disk. Dials and writes can fail at any time. */
const isStreamTimeout = ({ text }: Occurrence): boolean =>
  findNetworkError(text)?.symptom === 'silent' && /^lost |failed to read /.test(text);

/** The signs of delay in one member's log. */
export interface Delays {
  readonly member: string | undefined;
  /** Slow WAL syncs, except those that a pause interrupted. */
  readonly syncs: readonly Occurrence[];
  readonly blockedTasks: readonly Occurrence[];
  /** Late heartbeats that no pause explains. */
  readonly heartbeats: readonly Occurrence[];
  /** Heartbeats that were late because the process was paused. */
  readonly pauses: readonly Occurrence[];
  /** The kernel's reports that the machine stood still. */
  readonly machinePauses: readonly Occurrence[];
  /** Stream timeouts that the process noticed only when it resumed. */
  readonly wakeUps: readonly Occurrence[];
  /** Step-downs that came `took` after the other members had replaced this leader. */
  readonly missedElections: readonly Occurrence[];
  /** The lines in which the member gives up its leadership. */
  readonly stepDowns: readonly Occurrence[];
}

/** Keeps one of the lines that a leader writes for each follower about the same heartbeat. */
export const distinctHeartbeats = (all: readonly Occurrence[]): Occurrence[] =>
  all.filter((one, index) => {
    const previous = all[index - 1];
    if (previous === undefined || !isNear(one, previous, 50)) return true;
    return Math.abs(tookMillis(one) - tookMillis(previous)) > 10;
  });

/** Gives the kernel's durations the form of etcd's. */
function withTook(one: Occurrence): Occurrence {
  const { nanos, seconds, took } = one.values;
  const converted = nanos === undefined ? seconds?.concat('s') : `${nanos}ns`;
  return { ...one, values: { took: took ?? converted } };
}

/**
 * A member that is cut off starts elections long before its streams time out. A paused one logs
 * nothing, then finds the streams of several peers timed out, and reconnects at once.
 */
function findWakeUps(timeouts: readonly Occurrence[], active: readonly Occurrence[]): Occurrence[] {
  const afterSilence = timeouts.filter((one) => (one.silenceBefore ?? 0) >= STREAM_SILENCE_MIN);
  return afterSilence.filter(
    (one) =>
      timeouts.some(
        (other) => other.values['peerId'] !== one.values['peerId'] && isNear(one, other, 200),
      ) && active.some((other) => isNear(one, other, SECOND)),
  );
}

/**
 * A leader that resumes may learn of its successor before it can send a late heartbeat. Had it been
 * running, it would have stepped down within an election timeout, even on a slow disk.
 */
function findMissedElections(facts: Facts, stepDowns: readonly Occurrence[]): Occurrence[] {
  const timeout = facts.incident?.electionTimeout ?? SECOND;
  const gapMin = 1.5 * timeout;
  const silent = stepDowns.filter(({ silenceBefore }) => (silenceBefore ?? Infinity) >= gapMin);
  if (silent.length === 0) return [];
  const changes = facts.occurrences(LEADER_GONE);
  const gaveUp = facts.occurrences(GAVE_UP_LEADERSHIP);
  const wins = facts.occurrences(LEADER_FOUND);
  const winnerOf = ({ values }: Occurrence): string | undefined => values.leaderId ?? values.selfId;
  return silent.flatMap((one) => {
    const { time, values, member } = one;
    if (time === undefined) return [];
    // The log of a quiet leader can begin when it resumes, so it may be silent since its election.
    const elected = latest(
      wins.filter((win) => winnerOf(win) === values.selfId && isAfter(one, win)),
    );
    const silenceBefore = one.silenceBefore ?? time - (elected?.time ?? -Infinity);
    if (gaveUp.some((other) => other.member === member && isNear(one, other, SECOND))) return [];
    // A follower that is cut off also gives up on a running leader, but cannot replace it.
    const isEarlierWin = (win: Occurrence): boolean => {
      const age = time - (win.time ?? time);
      return winnerOf(win) !== values.selfId && age >= timeout / 2 && age <= silenceBefore;
    };
    if (!one.text.includes('changed leader') && !wins.some(isEarlierWin)) return [];
    const gap = changes
      .filter((other) => other.values.formerId === values.selfId)
      .map((other) => time - (other.time ?? time))
      .filter((millis) => millis >= gapMin && millis <= silenceBefore)
      .toSorted((a, b) => a - b)[0];
    return gap === undefined ? [] : { ...one, values: { ...values, took: `${Math.round(gap)}ms` } };
  });
}

function classify(
  facts: Facts,
  member: string | undefined,
  own: (message: MessageKind) => readonly Occurrence[],
): Delays {
  const machinePauses = own(MACHINE_PAUSED);
  const wakeUps = findWakeUps(own(STREAM_FAILED).filter(isStreamTimeout), own(PEER_ACTIVATED));
  const stepDowns = own(LEADER_GONE).filter(({ values }) => values.selfId === values.formerId);
  // A pause can interrupt one sync. An excerpt may have left out the other slow ones.
  const mayBeInterrupted = own(SLOW_SYNC).length === 1 && !isExcerpt(facts);
  const isNearAnySync = overlapsAny(own(SLOW_SYNC), MINUTE);
  const missedElections = findMissedElections(facts, stepDowns).filter(
    (one) => mayBeInterrupted || !isNearAnySync(one),
  );
  const resumptions = [...wakeUps, ...missedElections];
  const isDuringMachinePause = overlapsAny(machinePauses, SECOND);
  const wasFrozen = (one: Occurrence): boolean =>
    isDuringMachinePause(one) || resumptions.some((other) => isNear(one, other, SECOND));
  const syncs = own(SLOW_SYNC).filter((one) => !wasFrozen(one));
  const isNearSync = overlapsAny(syncs, MINUTE);
  const late = own(LATE_HEARTBEAT);
  const distinct = distinctHeartbeats(late);
  const brief = distinct.filter((one) => tookMillis(one) < SECOND);
  const isPause = (one: Occurrence): boolean => {
    const took = tookMillis(one);
    if (took < SECOND) return false;
    if (wasFrozen(one)) return true;
    if (isNearSync(one) || (one.silenceBefore ?? Infinity) < 0.8 * took) return false;
    if (took >= 3 * SECOND) return true;
    // Several syncs of under a second each add up to a second or two on a busy disk, so such a
    // delay counts as a pause only if the log shows the silence.
    return (
      one.silenceBefore !== undefined && !brief.some((other) => isNear(one, other, 5 * MINUTE))
    );
  };
  const firstOfPauses = distinct.filter(isPause);
  const isPartOfPause = (one: Occurrence): boolean =>
    firstOfPauses.some(
      (first) => isNear(one, first, SECOND) && tookMillis(one) >= 0.8 * tookMillis(first),
    );
  return {
    member,
    syncs,
    blockedTasks: own(BLOCKED_ON_IO).map(withTook),
    heartbeats: late.filter((one) => !isPartOfPause(one)),
    pauses: late.filter(isPartOfPause),
    machinePauses,
    wakeUps,
    missedElections,
    stepDowns,
  };
}

const cache = new WeakMap<Facts, readonly Delays[]>();

/** Returns the delays of each member. Several rules need them, so they are computed once. */
export function findDelays(facts: Facts): readonly Delays[] {
  const cached = cache.get(facts);
  if (cached !== undefined) return cached;
  const byMessage = new Map(
    DELAY_MESSAGES.map((one) => [one, groupBy(facts.occurrences(one), ({ member }) => member)]),
  );
  // The kernel's lines carry a host name at best, so they may have to be matched by time.
  const machinePauses = facts.occurrences(MACHINE_PAUSED).map(withTook);
  const delayed = facts
    .occurrences(LATE_HEARTBEAT, SLOW_SYNC)
    .filter((one) => tookMillis(one) >= SECOND);
  const sufferer = (pause: Occurrence): string | undefined => {
    if (delayed.some(({ member }) => member === pause.member)) return pause.member;
    const hasOwnLog = facts.members.some(({ name, hasLog }) => hasLog && name === pause.member);
    return (hasOwnLog ? pause : (delayed.find(overlapsAny([pause], SECOND)) ?? pause)).member;
  };
  byMessage.set(MACHINE_PAUSED, groupBy(machinePauses, sufferer));
  const members = new Set([...byMessage.values()].flatMap((groups) => [...groups.keys()]));
  const delays = [...members].map((member) =>
    classify(facts, member, (message) => byMessage.get(message)?.get(member) ?? []),
  );
  cache.set(facts, delays);
  return delays;
}

const LISTED_LOSSES_MAX = 3;

/** Describes how often a member lost its leadership during or right after the given delays. */
export function leadershipCost(
  { stepDowns }: Delays,
  during: readonly Occurrence[],
): { readonly values: Values; readonly evidence: readonly Evidence[] } {
  const long = during.filter((one) => tookMillis(one) >= SECOND / 2);
  const losses = stepDowns.filter(overlapsAny(long, 2 * SECOND));
  if (losses.length === 0) return { values: {}, evidence: [] };
  const times = losses.flatMap((one) => clockTime(one) ?? []);
  const listed =
    times.length > LISTED_LOSSES_MAX ? [...times.slice(0, LISTED_LOSSES_MAX), '…'] : times;
  return {
    values: { losses: losses.length, lostAt: listed.length === 0 ? undefined : listed.join(', ') },
    evidence: quote(losses),
  };
}
