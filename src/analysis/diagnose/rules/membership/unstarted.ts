/** Members that were added to a cluster, and have never started. */

import { noProof } from '#analysis/diagnose/endings.ts';
import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import { findMemberAt, nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { connectionsTo, departureOf } from '#analysis/diagnose/facts/repairs.ts';
import { additionsOf, isAfter, latest } from '#analysis/diagnose/facts/starts.ts';
import { symptomOfError } from '#analysis/diagnose/rules/peers/broken-links.ts';
import { LINK_FAILURES, PEER_MESSAGES } from '#analysis/diagnose/rules/peers/messages.ts';
import { detectLostQuorum } from '#analysis/diagnose/rules/peers/quorum.ts';
import { clockTime } from '#analysis/diagnose/rules/performance/timing.ts';
import {
  bystanders,
  quote,
  type Detection,
  type Rivals,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import type { Occurrence } from '#analysis/logs/messages/log-message.ts';
import { MEMBER_START, urlsIn } from '#analysis/logs/messages/identity.ts';
import { CONFIGURATION_SWITCHED, hexIds } from '#analysis/logs/messages/raft.ts';
import { majorityOf } from '#base/majority.ts';

interface Unstarted extends Detection {
  readonly id: string;
  readonly isLearner: boolean;
}

const hasStarted = (facts: Facts, id: string): boolean =>
  connectionsTo(facts, id).length > 0 ||
  facts.occurrences(MEMBER_START).some(({ origin }) => origin.writerId === id) ||
  facts.status.memberLists.flat().some((one) => one.id === id && one.name !== undefined);

/** If the member was started and failed, its own error says more. */
const ownErrors = (member: string, started: readonly string[]): Rivals => ({
  why: 'same-period',
  causes: ['bad-config', 'tls', 'cluster-id-mismatch'],
  except: bystanders(started),
  isGuess: (other) => other.member !== member && other.errors === undefined,
});

function fromLog(facts: Facts, added: Occurrence): Unstarted[] {
  const { peerId: id, peerUrls } = added.values;
  // A member logs its own addition when it starts.
  if (id === undefined || id === added.origin.writerId || hasStarted(facts, id)) return [];
  const failures = facts
    .occurrences(...LINK_FAILURES)
    .filter(({ values, text }) => values.peerId === id && symptomOfError(text) !== undefined);
  if (failures.length === 0) return [];
  const [peerUrl] = urlsIn(peerUrls);
  const member = findMemberAt(facts.members, peerUrl)?.name ?? nameOfMember(facts.members, id);
  const { learners } = latest(facts.occurrences(CONFIGURATION_SWITCHED))?.values ?? {};
  return [
    {
      id,
      isLearner: hexIds(learners).includes(id),
      member,
      evidence: [...quote([added]), ...quote(failures)],
      values: { addedAt: clockTime(added), peerUrl },
      // A firewall can also hide a member that is running.
      isCertain: failures.some(({ text }) => symptomOfError(text) === 'refused'),
      end: departureOf(facts, id),
      rivals: ownErrors(
        member,
        failures.flatMap((one) => one.member ?? []),
      ),
    },
  ];
}

function fromList(facts: Facts): Unstarted[] {
  const listed = facts.status.memberLists.at(-1) ?? [];
  const voters = listed.filter(({ isLearner }) => !isLearner);
  // `status-unstarted-members` reports a list without a quorum.
  if (voters.filter(({ name }) => name !== undefined).length < majorityOf(voters.length)) return [];
  const started = listed.flatMap(({ id, name }) =>
    name === undefined ? [] : nameOfMember(facts.members, id),
  );
  return listed.flatMap(({ id, isLearner, peerUrls: [peerUrl], evidence }) => {
    if (hasStarted(facts, id)) return [];
    const member = nameOfMember(facts.members, id);
    const end = departureOf(facts, id);
    const rivals = ownErrors(member, started);
    return { id, isLearner, member, values: { peerUrl }, evidence: [evidence], end, rivals };
  });
}

export const unstartedMembers = perFacts((facts): Unstarted[] => [
  ...additionsOf(facts).flatMap((added) => fromLog(facts, added)),
  ...fromList(facts),
]);

function detect(facts: Facts, hasQuorum: boolean): Detection[] {
  const all = unstartedMembers(facts);
  const outage = all.length === 0 ? undefined : detectLostQuorum(facts).find(({ end }) => !end);
  if (hasQuorum) return all.filter(({ end }) => outage === undefined || end !== undefined);
  const [sign] = outage?.evidence ?? [];
  return all.flatMap((one) => {
    const [added] = one.evidence;
    if (sign === undefined || one.end !== undefined || one.isLearner) return [];
    if (added?.time !== undefined && isAfter(added, sign)) return [];
    return {
      ...one,
      evidence: [...one.evidence, sign],
      until: Infinity,
      restsOnWarnings: outage?.restsOnWarnings,
    };
  });
}

export const UNSTARTED_RULES: readonly Rule[] = [
  {
    id: 'member-unstarted',
    cause: 'membership-conflict',
    messages: PEER_MESSAGES,
    proof: noProof,
    detect: (facts) => detect(facts, true),
  },
  {
    id: 'member-unstarted-no-quorum',
    cause: 'no-quorum',
    messages: PEER_MESSAGES,
    proof: noProof,
    detect: (facts) => detect(facts, false),
  },
];
