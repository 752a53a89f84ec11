/** Counts the voting members that are left, from those that the findings name as down. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { isDownRule, MEMBER_FAILURES, type Candidate } from '#analysis/diagnose/rank-findings.ts';
import { lastMembership } from '#analysis/diagnose/repair/detect-setup.ts';
import { activityOf } from '#analysis/diagnose/rules/peers/activity.ts';
import { hasResponded } from '#analysis/diagnose/rules/peers/down-members.ts';
import { silentMembers } from '#analysis/diagnose/rules/peers/silent-members.ts';
import type { Values } from '#analysis/findings/diagnosis.ts';
import { majorityOf } from '#base/majority.ts';

const namesAsDown = ({ rule, member, errors, replaces = [] }: Candidate): boolean =>
  isDownRule(rule.id) ||
  rule.id.startsWith('member-unstarted') ||
  (errors !== undefined && MEMBER_FAILURES.includes(rule.cause)) ||
  replaces.some((one) => one.cause === 'member-down' && one.member === member);

/** Returns how many voters are left and needed, or nothing if that would be a guess. */
export function faultTolerance(facts: Facts, current: readonly Candidate[]): Values {
  const voters = lastMembership(facts)?.voters.map((id) => nameOfMember(facts.members, id));
  if (voters === undefined) return {};
  const down = new Set(current.filter(namesAsDown).map(({ member }) => member));
  const activity = activityOf(facts);
  const isUnclear = (name: string): boolean =>
    down.has(name)
      ? hasResponded(facts, name) || !silentMembers(facts).has(name)
      : silentMembers(facts).has(name) || activity.finalExit(name) !== undefined;
  if (voters.some(isUnclear)) return {};
  const size = voters.length;
  const left = voters.filter((name) => !down.has(name)).length;
  const quorum = majorityOf(size);
  const hasCommitted = facts.status.probes.some(
    ({ request, error }) => request === 'health' && error === undefined,
  );
  return left < quorum && hasCommitted ? {} : { size, left, quorum };
}
