/** Orders findings from root cause to consequences. */

import { follows } from '#analysis/diagnose/endings.ts';
import { earliest, latest } from '#analysis/diagnose/facts/starts.ts';
import { LOGGING_DELAY } from '#analysis/diagnose/recurrence.ts';
import type { Detection, Rule } from '#analysis/diagnose/rules/rule.ts';
import { CAUSES, UNUSABLE_DATA, type Cause } from '#analysis/findings/cause.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';

export interface Candidate extends Detection, Pick<Finding, 'replaces'> {
  readonly rule: Rule;
}

/** Causes that take a member out of the cluster until someone repairs it. */
export const MEMBER_FAILURES: readonly Cause[] = [
  'disk-full',
  'file-permissions',
  'port-in-use',
  'version-mismatch',
  'wal-damaged',
  'db-damaged',
  'disk-failing',
  'member-removed',
  'data-lost',
  'cluster-id-mismatch',
  'tls',
  'bad-config',
  'peer-url-changed',
  'membership-conflict',
  'snapshot-failed',
  'out-of-memory',
  'file-limit',
];

/** Returns whether a rule reports only that a member is down, without a reason. */
export const isDownRule = (id: string): boolean => id === 'member-down' || id === 'peer-down';

/** Causes that make a running member unresponsive for a while. */
export const DELAYS: readonly Cause[] = ['member-stalled', 'disk-slow'];

/** The causes that can lead to each cause, on any member. */
const CLUSTER_ORIGINS: Partial<Record<Cause, readonly Cause[]>> = {
  'no-quorum': [...MEMBER_FAILURES, ...DELAYS, 'stopped-from-outside', 'crashed', 'network'],
  'learner-stuck': ['tls', 'cluster-id-mismatch', 'network'],
  'member-change-rejected': [...MEMBER_FAILURES, 'network', 'no-quorum', 'member-down'],
  'client-cannot-connect': ['crashed'],
  'requests-slow': [...DELAYS, 'network', 'no-quorum', 'quota-full'],
};

/** The causes that can lead to each cause, on the same member. */
const MEMBER_ORIGINS: Partial<Record<Cause, readonly Cause[]>> = {
  'wal-damaged': ['disk-full', 'disk-failing'],
  'db-damaged': ['disk-full', 'disk-failing'],
  network: [...MEMBER_FAILURES, 'member-stalled', 'stopped-from-outside', 'crashed'],
  'member-down': [...MEMBER_FAILURES, 'crashed', 'member-not-serving'],
  'clock-drift': ['member-stalled'],
  'requests-slow': MEMBER_FAILURES,
};

/** Causes with which a cluster still works. */
const NUISANCES: readonly Cause[] = [
  'clock-drift',
  'auth',
  'client-api-missing',
  'request-too-large',
];

/** Findings that are more than this many milliseconds apart are unrelated. */
export const SAME_PERIOD = 10 * 60_000;

const timesOf = ({ evidence }: Candidate): number[] => evidence.flatMap(({ time }) => time ?? []);

/** Returns the time of a finding's last sign, which is unknown for lines without times. */
function lastTimeOf({ until, evidence }: Candidate): number {
  const times = evidence.flatMap((one) => one.last?.time ?? one.time ?? []);
  return until ?? (times.length === 0 ? Infinity : Math.max(...times));
}

/** Returns whether a finding is known to have ended well before another began. */
function endsBefore(earlier: Candidate, later: Candidate): boolean {
  const [own, other] = [timesOf(earlier), timesOf(later)];
  if (own.length === 0 || other.length === 0) return false;
  // A failed member stays down until the log shows otherwise.
  const lastSign = MEMBER_FAILURES.includes(earlier.rule.cause) ? Infinity : lastTimeOf(earlier);
  const end = earlier.until ?? earlier.end?.time ?? lastSign;
  return end + SAME_PERIOD < Math.min(...other);
}

export const isSamePeriod = (a: Candidate, b: Candidate): boolean =>
  !endsBefore(a, b) && !endsBefore(b, a);

const isCertain = (one: Candidate): boolean => one.isCertain ?? true;

/** Late heartbeats alone are common in any log, and say less than failing connections. */
const isSuspectedDelay = (one: Candidate): boolean =>
  !isCertain(one) && DELAYS.includes(one.rule.cause);

/** Returns false if a guess or a minor finding would account for a certain one. */
export const outweighs = (origin: Candidate, effect: Candidate): boolean =>
  (isCertain(origin) && origin.isMinor !== true) ||
  !isCertain(effect) ||
  // Even a suspicion about a member's data rules out the advice to start it with that data.
  (effect.rule.cause === 'member-down' &&
    origin.member === effect.member &&
    UNUSABLE_DATA.includes(origin.rule.cause));

/** Returns whether the log shows that one problem was over before the first sign of another. */
const wasOverBefore = (one: Candidate, other: Candidate, slack: number): boolean =>
  timesOf(other).length > 0 && (one.end?.time ?? Infinity) + slack < Math.min(...timesOf(other));

/** An outage shows within this many milliseconds of the delay that causes it. */
const OUTAGE_ONSET = 5000;

/** A delay is logged when it ends, so the cluster outlived one whose lines precede an outage. */
const hadPassed = (one: Candidate, outage: Candidate): boolean =>
  DELAYS.includes(one.rule.cause) &&
  ['no-quorum', 'network'].includes(outage.rule.cause) &&
  timesOf(outage).length > 0 &&
  lastTimeOf(one) + OUTAGE_ONSET < Math.min(...timesOf(outage));

/** Returns whether a problem continued after another, which therefore is not its cause. */
export function outlasts(one: Candidate, { end }: Candidate): boolean {
  if (end === undefined || one.end !== undefined) return false;
  // Status output and configuration files have no time, so they may be newer than any log.
  if (one.rule.messages.length === 0) return true;
  // A slow request is logged when it ends. Only a later leader ends an outage.
  if (one.rule.cause === 'requests-slow')
    return lastTimeOf(one) > (end.time ?? -Infinity) + LOGGING_DELAY;
  return one.rule.cause === 'no-quorum' || !follows(one)(end);
}

/** Returns whether a running member was unreachable long before another finding's fatal errors. */
function wasCutOffBefore(one: Candidate, { errors = [] }: Candidate): boolean {
  if (one.rule.cause !== 'network' || !isCertain(one) || one.end !== undefined) return false;
  return Math.min(...timesOf(one)) + SAME_PERIOD < (earliest(errors)?.time ?? -Infinity);
}

/** Returns whether a problem may be that of a different client than the one that got a status. */
const isOtherClient = (origin: Candidate, { rule, evidence }: Candidate): boolean =>
  origin.isClientOnly === true &&
  rule.messages.length === 0 &&
  origin.evidence.every(
    ({ file, text }) =>
      text.startsWith('rejected connection') || evidence.every((one) => one.file !== file),
  );

/** Returns false if one finding can neither replace another nor be its cause. */
export const mayAccountFor = (origin: Candidate, effect: Candidate): boolean =>
  origin.isSymptom !== true &&
  !isOtherClient(origin, effect) &&
  !outlasts(effect, origin) &&
  !hadPassed(origin, effect) &&
  !wasCutOffBefore(effect, origin);

function explains(origin: Candidate, effect: Candidate): boolean {
  const { cause } = effect.rule;
  if (!mayAccountFor(origin, effect) || effect.rivals?.except?.(origin) === true) return false;
  // A supervisor also kills a member because of a problem that it already had.
  const isFirst =
    cause === 'member-down' || Math.min(...timesOf(origin)) < Math.min(...timesOf(effect));
  if (['crashed', 'stopped-from-outside'].includes(origin.rule.cause) && !isFirst) return false;
  if (cause === 'no-quorum' && isSuspectedDelay(origin)) return false;
  // A member logs its failure at once, while other problems are often logged when they end.
  if (MEMBER_FAILURES.includes(origin.rule.cause) && wasOverBefore(effect, origin, 0)) return false;
  if (wasOverBefore(origin, effect, LOGGING_DELAY)) return false;
  const isRelated =
    origin.member === effect.member || origin.member === undefined || effect.member === undefined;
  const canLead =
    CLUSTER_ORIGINS[cause]?.includes(origin.rule.cause) === true ||
    (isRelated && MEMBER_ORIGINS[cause]?.includes(origin.rule.cause) === true);
  // These say nothing about their cause, so even a guess comes before them.
  const isStrongEnough =
    outweighs(origin, effect) ||
    (['requests-slow', 'member-down'].includes(cause) && origin.isMinor !== true);
  const times = timesOf(origin);
  const isTooLate =
    times.length > 0 && Math.min(...times) > (effect.until ?? Infinity) + LOGGING_DELAY;
  return canLead && isStrongEnough && !isTooLate && isSamePeriod(origin, effect);
}

/** Returns a root cause's urgency. Lower numbers come first. */
function tierOf(one: Candidate, all: readonly Candidate[]): number {
  const isOutage = (other: Candidate): boolean =>
    isCertain(other) &&
    other.isMinor !== true &&
    other.isSymptom !== true &&
    ![...NUISANCES, 'requests-slow', 'crashed'].includes(other.rule.cause);
  if (one.rivals?.why === 'misleading') return -1;
  if (one.isSymptom === true) return 7;
  if (one.rule.cause === 'requests-slow') return 6;
  const hasPassed = all.some((other) => other.isMinor !== true && hadPassed(one, other));
  if (isSuspectedDelay(one) || hasPassed) return 5;
  // Any named cause says more than a crash without one.
  if (one.rule.cause === 'crashed') return 4;
  // Restarting a member that has data is the surest way back to a quorum.
  const hasDownMember = all.some(({ rule }) => isDownRule(rule.id));
  if (one.rule.id === 'member-unstarted-no-quorum' && hasDownMember) return 4;
  if (!isCertain(one)) return 3;
  if (!isOutage(one)) return 2;
  return all.some((other) => isOutage(other) && endsBefore(one, other)) ? 1 : 0;
}

export interface RankedCandidate extends Candidate {
  readonly role: Finding['role'];
}

/** Ends each consequence together with the last of its origins, except for damage. */
export function withInheritedEnds(candidates: readonly Candidate[]): readonly Candidate[] {
  const next = candidates.map((one) => {
    if (one.end !== undefined || UNUSABLE_DATA.includes(one.rule.cause)) return one;
    const origins = candidates.filter((other) => explains(other, one));
    const ends = origins.flatMap(({ end }) => end ?? []);
    return ends.length > 0 && ends.length === origins.length ? { ...one, end: latest(ends) } : one;
  });
  return next.every((one, at) => one === candidates[at]) ? next : withInheritedEnds(next);
}

/** Returns the root causes by urgency, each followed by its consequences. */
function rankByCause(candidates: readonly Candidate[]): RankedCandidate[] {
  const byCause = candidates.toSorted(
    (a, b) => CAUSES.indexOf(a.rule.cause) - CAUSES.indexOf(b.rule.cause),
  );
  const roots = byCause
    .filter((one) => !byCause.some((other) => explains(other, one)))
    .toSorted((a, b) => tierOf(a, byCause) - tierOf(b, byCause));
  const ranked = new Map<Candidate, Finding['role']>();
  for (const [index, root] of roots.entries()) {
    ranked.set(root, 'cause');
    // A consequence waits for all its origins, such as each failed member of a lost quorum.
    const waiting = roots.slice(index + 1);
    for (const one of byCause) {
      const origins = byCause.filter((other) => explains(other, one));
      const isReady = origins.every((origin) => ranked.has(origin));
      if (!ranked.has(one) && !waiting.includes(one) && isReady) ranked.set(one, 'consequence');
    }
  }
  return [...ranked].map(([one, role]) => ({ ...one, role }));
}

/** Ranks the current problems before those that are over. */
export function rankFindings(all: readonly Candidate[]): RankedCandidate[] {
  const [current, over] = [true, false].map((isCurrent) =>
    all.filter(({ end }) => (end === undefined) === isCurrent),
  );
  return [current, over].flatMap((group = []) => rankByCause(group));
}
