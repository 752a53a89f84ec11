/** Member lists that do not match the members, and rejected changes to them. */

import { anyRenewed, started } from '#analysis/diagnose/endings.ts';
import type { Facts } from '#analysis/diagnose/facts/facts.ts';
import { hostOf } from '#analysis/diagnose/facts/find-member.ts';
import { latest, SERVING } from '#analysis/diagnose/facts/starts.ts';
import { CONNECTED, connectionsBeside } from '#analysis/diagnose/rules/clients/connection.ts';
import {
  fillsExcerpt,
  isNear,
  MINUTE,
  SECOND,
} from '#analysis/diagnose/rules/performance/timing.ts';
import { episodesOf, spanOf, unresolved } from '#analysis/diagnose/rules/recurring.ts';
import {
  countOf,
  quote,
  quoteKinds,
  type Detection,
  type Rule,
} from '#analysis/diagnose/rules/rule.ts';
import {
  ANY_PROGRAM as speakers,
  byMember,
  failure,
} from '#analysis/diagnose/rules/startup/failed-start.ts';
import { MEMBER_ADDED } from '#analysis/logs/messages/identity.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';
import { MEMBER_REMOVED, SIGNAL_RECEIVED } from '#analysis/logs/messages/server.ts';

/** k3s and RKE2. Older releases expect an address instead of a URL. */
const NOT_A_MEMBER: LogMessage = {
  pattern:
    /not a member of the etcd cluster(?:\. Found \[(?<listed>.{0,2000})\], expect: (?<name>[^\s=]{1,253})=(?<expected>[^\s"]+))?/,
  speakers,
};

/** @param isMoved whether to report servers whose address differs, or those that are not listed */
const detectUnlisted = (facts: Facts, isMoved: boolean): Detection[] =>
  byMember(facts, NOT_A_MEMBER).flatMap((all) => {
    const lines = unresolved(all, connectionsBeside(facts, all));
    const last = latest(lines.filter(({ values }) => values['name'] !== undefined)) ?? lines[0];
    if (last === undefined) return [];
    const { listed = '', name, expected = '' } = last.values;
    const listedUrl = listed
      .split(' ')
      .find((one) => one.startsWith(`${name}=`))
      ?.split('=')[1];
    if (isMoved !== (name === undefined || listedUrl !== undefined)) return [];
    return {
      member: last.member ?? name,
      isCertain: name !== undefined,
      evidence: quote(lines, last),
      signs: all,
      values: { name, listedUrl, newHost: hostOf(expected) || undefined },
    };
  });

// rafthttp/http.go
const UNKNOWN_SENDER: LogMessage = {
  pattern: /^failed to find (?:remote peer|member (?<sender>[0-9a-f]+)) in cluster/,
  fields: { sender: 'remote-peer-id-from' },
};
const WRONG_RECEIVER: LogMessage = {
  pattern:
    /^ignored streaming request; ID mismatch|^streaming request ignored \(ID mismatch got (?<wanted>[0-9a-f]+)/,
  fields: { wanted: 'remote-peer-id-header' },
};

/** Members reject streams for a moment whenever one of them joins or shuts down. */
const streamRule = (id: string, message: LogMessage): Rule => ({
  id,
  cause: 'membership-conflict',
  messages: [message, SERVING],
  // The member that logs this keeps running while the other one is repaired.
  proof: (facts, found) => [...started(facts, found), ...anyRenewed(facts)],
  rivals: {
    why: 'same-member',
    causes: ['member-removed', 'data-lost', 'cluster-id-mismatch', 'peer-url-changed'],
  },
  detect: (facts) => {
    const changes = facts.occurrences(SIGNAL_RECEIVED, MEMBER_ADDED, SERVING);
    return byMember(facts, message).flatMap((all) => {
      const isChosen =
        fillsExcerpt(facts, countOf(all)) &&
        !all.every((one) => changes.some((change) => isNear(one, change, 10 * SECOND)));
      const lasting = isChosen
        ? [all]
        : episodesOf(all, MINUTE).filter((one) => countOf(one) >= 3 && spanOf(one) >= MINUTE);
      const [lines, signs] = [lasting.at(-1), lasting.flat()];
      if (lines?.[0] === undefined) return [];
      const { member, values } = lines[0];
      return { member, values, isCertain: false, isSymptom: true, evidence: quote(lines), signs };
    });
  },
});

/** etcdserver/server.go, and the errors that its clients get */
const CHANGE_REJECTED: LogMessage = {
  pattern:
    /rejecting member add|etcdserver: unhealthy cluster|re-configuration failed due to not enough started/,
  // A leader that shuts down gets the same error if no member can take over.
  when: ({ message }) => !/leadership|move.?leader/i.test(message),
  speakers,
};
/** etcdctl and kubeadm */
const CHANGE_ACCEPTED: LogMessage = {
  pattern: /Member +[0-9a-f]+ (?:added to|removed from) cluster|Announced new etcd member/,
  speakers,
};

export const MEMBER_LIST_RULES: readonly Rule[] = [
  {
    id: 'peer-url-changed',
    cause: 'peer-url-changed',
    messages: [NOT_A_MEMBER, CONNECTED],
    detect: (facts) => detectUnlisted(facts, true),
  },
  {
    id: 'membership-not-listed',
    cause: 'membership-conflict',
    messages: [NOT_A_MEMBER, CONNECTED],
    detect: (facts) => detectUnlisted(facts, false),
    rivals: { why: 'same-member', causes: ['member-removed', 'data-lost'] },
  },
  failure({
    id: 'membership-duplicate-name',
    cause: 'membership-conflict',
    // membership/cluster.go
    messages: [
      {
        pattern: /two member with same name found|two members with the given name "(?<name>[^"]*)"/,
        fields: { name: 'name' },
        speakers,
      },
    ],
  }),
  failure({
    id: 'membership-not-applied',
    cause: 'membership-conflict',
    messages: [
      // membership/cluster.go, membership/storev2.go and raft/confchange
      {
        pattern: /failed to update; member unknown|error updating attributes of unknown member/,
        fields: { unknownId: 'unknown-remote-peer-id' },
        speakers,
      },
      {
        pattern:
          /failed to (?:save member to|delete member from) store|(?:create|delete) member should never fail/,
        speakers,
      },
      { pattern: /^removed all voters/, speakers },
    ],
    rivals: {
      why: 'same-member',
      causes: ['member-removed', 'data-lost', 'wal-damaged', 'db-damaged'],
    },
  }),
  streamRule('membership-wrong-receiver', WRONG_RECEIVER),
  streamRule('membership-unknown-sender', UNKNOWN_SENDER),
  {
    id: 'membership-change-rejected',
    cause: 'member-change-rejected',
    messages: [CHANGE_REJECTED, CHANGE_ACCEPTED, CONNECTED],
    detect: (facts) => {
      const successes = facts.occurrences(MEMBER_ADDED, MEMBER_REMOVED, CHANGE_ACCEPTED, CONNECTED);
      const signs = facts.occurrences(CHANGE_REJECTED);
      const evidence = quoteKinds(unresolved(signs, successes));
      return evidence.length === 0 ? [] : [{ member: undefined, isSymptom: true, evidence, signs }];
    },
  },
];
