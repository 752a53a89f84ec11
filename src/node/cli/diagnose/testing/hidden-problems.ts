/** Checks that more evidence never hides a problem. It does not rely on the rules' own rivals. */

import { findMember } from '#analysis/diagnose/facts/find-member.ts';
import { MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import { resultOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import { subsetsOf, type Files } from '#analysis/diagnose/testing/subsets.ts';
import type { Cause } from '#analysis/findings/cause.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';

const NOT_RUNNING: readonly Cause[] = [
  ...MEMBER_FAILURES,
  'member-down',
  'member-not-serving',
  'crashed',
];

/** The causes that explain a symptom of the same member. */
const EXPLANATIONS: Partial<Record<Cause, readonly Cause[]>> = {
  network: [...NOT_RUNNING, 'member-stalled'],
  'member-down': NOT_RUNNING,
  'member-not-serving': [...NOT_RUNNING, 'no-quorum'],
};

/** Returns whether a finding may be about the member that has one of these names or IDs. */
const concerns = ({ member }: Finding, { members }: Diagnosis, keys: readonly unknown[]): boolean =>
  member === undefined ||
  [member, ...(findMember(members, member)?.aliases ?? [])].some((key) => keys.includes(key));

/** Returns whether a current finding says that a member is down or unreachable, or why. */
export const reportsDown = (diagnosis: Diagnosis, ...keys: readonly string[]): boolean =>
  diagnosis.findings.some(
    (one) =>
      one.isOver !== true &&
      (one.member !== undefined || one.cause !== 'network') &&
      [...NOT_RUNNING, 'network'].includes(one.cause) &&
      concerns(one, diagnosis, keys),
  );

function isAccountedFor({ cause, member, values }: Finding, after: Diagnosis): boolean {
  const causes = new Set([cause, ...(EXPLANATIONS[cause] ?? [])]);
  return after.findings.some(
    (one) =>
      causes.has(one.cause) &&
      (member === undefined ||
        cause === 'quota-full' ||
        concerns(one, after, [member, values['memberId']])),
  );
}

/**
 * Returns `RULE by RULE` for each time that one more file removes a finding without a successor.
 * @param recovered members whose problems are known to be over
 */
export function hiddenProblems(files: Files, recovered: readonly string[] = []): string[] {
  const all = subsetsOf(files).flatMap((subset) => {
    const result = resultOf(subset);
    return result.type === 'ok' ? { names: Object.keys(subset), ...result.diagnosis } : [];
  });
  return all.flatMap(({ names, findings }) =>
    all
      .filter(
        (after) =>
          after.names.length === names.length + 1 &&
          names.every((name) => after.names.includes(name)),
      )
      .flatMap((after) =>
        findings
          .filter((one) => one.isOver !== true && !isAccountedFor(one, after))
          .filter(({ member = '' }) => !recovered.includes(member))
          .map(({ rule }) => `${rule} by ${after.findings[0]?.rule ?? 'nothing'}`),
      ),
  );
}
