/** Decides whether a member can be replaced without comparing its data with the others'. */

import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMember } from '#analysis/diagnose/facts/find-member.ts';
import { connectionsTo } from '#analysis/diagnose/facts/repairs.ts';
import {
  earliest,
  firstAfter,
  isAfter,
  latest,
  loggedBy,
  SERVING,
  startsOf,
} from '#analysis/diagnose/facts/starts.ts';
import type { Candidate } from '#analysis/diagnose/rank-findings.ts';
import { lastMembership } from '#analysis/diagnose/repair/detect-setup.ts';
import {
  DIVERGED,
  hasEmptiedPeers,
  provenFaulty,
} from '#analysis/diagnose/repair/prove-targets.ts';
import type { KnownMember } from '#analysis/findings/diagnosis.ts';
import type { Setup } from '#analysis/findings/setup.ts';
import { MEMBER_START, SERVER_SETTINGS } from '#analysis/logs/messages/identity.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { RAFT_LOADED } from '#analysis/logs/messages/raft.ts';
import { LOG_MESSAGES } from '#analysis/logs/occurrences/match-messages.ts';

function showsChange(found: Candidate, all: readonly Candidate[], facts: Facts): boolean {
  const subject = findMember(facts.members, found.member);
  const isRewritten = ({ name, flags }: KnownMember): boolean =>
    flags['force-new-cluster'] === 'true' ||
    startsOf(facts, name).some(
      ({ kind, isRebuilt }, at) =>
        isRebuilt === true || (name !== subject?.name && at > 0 && kind === 'bootstrap'),
    );
  const isAboutOthers = ({ member }: Candidate): boolean =>
    member === undefined ? facts.members.length > 1 : member !== found.member;
  return (
    facts.members.some(isRewritten) ||
    all.some(({ rule }) => DIVERGED.includes(rule.cause)) ||
    all.some((one) => one.rule.cause === 'data-lost' && isAboutOthers(one)) ||
    (subject !== undefined && subject.hasLog && hasEmptiedPeers(subject, found, facts))
  );
}

const lastLines = perFacts((facts) => {
  const last = new Map<string | undefined, Occurrence>();
  for (const line of facts.occurrences(LOG_MESSAGES)) {
    const known = last.get(line.member);
    if (known === undefined || isAfter(line, known)) last.set(line.member, line);
  }
  return last;
});

/**
 * Returns whether the logs show the whole life of the member's data: it started empty, and every
 * other member ran without a restart from their first contact until after the failure. Logs that
 * start later could hide a restore, because a member can serve on top of a different history.
 */
function provesKept(found: Candidate, facts: Facts): boolean {
  const subject = provenFaulty(found, facts);
  if (subject === undefined) return false;
  const starts = startsOf(facts, subject.name);
  // In a crash loop, the latest error is often newer than the end of the other logs.
  const served = latest(loggedBy(facts, subject.name, SERVING));
  const failure = served && firstAfter(found.errors ?? [], served);
  const [first] = starts;
  if (first === undefined || first.kind === 'restart' || failure === undefined) return false;
  const { clusterId } = first.line.values;
  if (starts.some((one) => one.isAlone || one.line.values.clusterId !== clusterId)) return false;
  const ranThroughout = (peer: KnownMember | undefined): boolean => {
    if (peer === undefined || peer.clusterId !== clusterId) return false;
    const contact = earliest(
      connectionsTo(facts, peer.id).filter(({ member }) => member === subject.name),
    );
    const start = latest(loggedBy(facts, peer.name, SERVER_SETTINGS, MEMBER_START, RAFT_LOADED));
    const end = lastLines(facts).get(peer.name);
    if (contact === undefined || start === undefined || end === undefined) return false;
    return isAfter(contact, first.line) && isAfter(contact, start) && isAfter(end, failure);
  };
  const voters = lastMembership(facts)?.voters.map((id) => findMember(facts.members, id)) ?? [];
  const peers = [...voters, ...facts.members].filter((one) => one !== subject);
  return voters.length > 1 && peers.every(ranThroughout);
}

/** @param all every current finding */
export function judgeHistory(
  found: Candidate,
  all: readonly Candidate[],
  facts: Facts,
): Setup['history'] {
  if (showsChange(found, all, facts)) return 'changed';
  return provesKept(found, facts) ? 'kept' : 'unknown';
}
