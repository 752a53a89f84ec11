/** Looks for signs that the other members lack a member's writes. No log can rule that out. */

import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember } from '#analysis/diagnose/facts/find-member.ts';
import { startsOf } from '#analysis/diagnose/facts/starts.ts';
import type { Candidate } from '#analysis/diagnose/rank-findings.ts';
import { DIVERGED, hasEmptiedPeers } from '#analysis/diagnose/repair/prove-targets.ts';
import type { KnownMember } from '#analysis/findings/diagnosis.ts';
import type { Setup } from '#analysis/findings/setup.ts';

/** @param all every current finding */
export function judgeHistory(
  found: Candidate,
  all: readonly Candidate[],
  facts: Facts,
): Setup['history'] {
  const subject = findMember(facts.members, found.member);
  const isRewritten = ({ name, flags }: KnownMember): boolean =>
    flags['force-new-cluster'] === 'true' ||
    startsOf(facts, name).some(
      ({ kind, isRebuilt }, at) =>
        isRebuilt === true || (name !== subject?.name && at > 0 && kind === 'bootstrap'),
    );
  const isAboutOthers = ({ member }: Candidate): boolean =>
    member === undefined ? facts.members.length > 1 : member !== found.member;
  const isChanged =
    facts.members.some(isRewritten) ||
    all.some(({ rule }) => DIVERGED.includes(rule.cause)) ||
    all.some((one) => one.rule.cause === 'data-lost' && isAboutOthers(one)) ||
    (subject !== undefined && subject.hasLog && hasEmptiedPeers(subject, found, facts));
  return isChanged ? 'changed' : 'unknown';
}
