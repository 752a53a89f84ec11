/** Judges the findings for logs without their beginning by the diagnosis of the whole logs. */

import { MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import type { Cause } from '#analysis/findings/cause.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import type { IncidentEvent } from '#analysis/incident/incident.ts';
import { namerOf } from '#node/cli/incident/testing/late-starts.ts';

type Subject = Pick<Finding, 'cause' | 'member'>;

export const isSameFinding = (a: Subject, b: Subject, whole: Diagnosis): boolean =>
  a.cause === b.cause && namerOf(whole)(a.member ?? '') === namerOf(whole)(b.member ?? '');

/** Returns the members that a finding concerns. A broken link has two ends. */
function membersOf({ cause, member, values }: Finding, whole: Diagnosis): string[] {
  const names = [member ?? values['peer'], cause === 'network' ? values['peer'] : undefined];
  return names.flatMap((name) => (name === undefined ? [] : namerOf(whole)(String(name))));
}

/** Returns the findings of the whole logs that state the same, perhaps about more members. */
const counterpartsOf = (found: Finding, whole: Diagnosis): Finding[] =>
  whole.findings.filter(
    (one) =>
      one.cause === found.cause &&
      (one.member === undefined ||
        found.member === undefined ||
        membersOf(found, whole).includes(namerOf(whole)(one.member))),
  );

const hasEvent = (
  whole: Diagnosis,
  members: readonly string[],
  kinds: readonly IncidentEvent['what'][],
): boolean =>
  (whole.timeline?.incident.events ?? []).some(
    ({ member, what }) =>
      kinds.includes(what) && (members.length === 0 || members.includes(namerOf(whole)(member))),
  );

/** Returns whether the whole logs show that one of the members exited, failed or never started. */
const wasOut = (members: readonly string[], whole: Diagnosis): boolean =>
  hasEvent(whole, members, ['kill', 'stop']) ||
  whole.findings.some(
    ({ rule, cause, member }) =>
      (MEMBER_FAILURES.includes(cause) || rule.startsWith('member-unstarted')) &&
      (member === undefined || members.includes(namerOf(whole)(member))),
  );

/**
 * The other explanation that the text of an uncertain finding names. The finding is vaguer, rather
 * than false, if the whole logs show that explanation.
 */
const DOUBTS: Partial<Record<Cause, typeof wasOut>> = {
  // The peer's process may not be running.
  network: wasOut,
  // The others may have a quorum without this member.
  'no-quorum': (members, whole) => hasEvent(whole, members, ['cut']) || wasOut(members, whole),
  // The reason may be in earlier lines.
  'member-not-serving': wasOut,
};

/** Uncertain findings that only repeat etcd's own measurements, and name no single cause. */
const isMeasurement = ({ rule, cause }: Finding): boolean =>
  cause === 'requests-slow' || rule === 'disk-slow-heartbeats';

/** Returns what is false about a finding, if anything. */
export function errorIn(found: Finding, whole: Diagnosis): string | undefined {
  const same = counterpartsOf(found, whole);
  if (same.length === 0) {
    const replaced = whole.findings.flatMap(({ replaces = [] }) => replaces);
    if (replaced.some((one) => isSameFinding(one, found, whole))) return undefined;
    if (found.isCertain) return 'is certain, but the whole logs do not show it';
    const isVaguer = isMeasurement(found) || DOUBTS[found.cause]?.(membersOf(found, whole), whole);
    return isVaguer === true ? undefined : 'does not name the true explanation';
  }
  if (found.isOver !== true)
    return same.every(({ isOver }) => isOver) ? 'is open, but has ended' : undefined;
  // A problem that keeps coming back stays open, although its last episode has ended.
  const hasEnded = ({ isOver, values }: Finding): boolean =>
    isOver === true || values['lastTo'] !== undefined || values['restartedAt'] !== undefined;
  return same.some(hasEnded) ? undefined : 'has ended, but is ongoing';
}
