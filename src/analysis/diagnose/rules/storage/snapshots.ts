/** Failures while etcd replaces a database file, with the leader's or with a defragmented copy. */

import { nameOfMember } from '#analysis/diagnose/facts/find-member.ts';
import { CONNECTED, connectionsBeside } from '#analysis/diagnose/rules/clients/connection.ts';
import { unresolved } from '#analysis/diagnose/rules/recurring.ts';
import { groupBy } from '#base/group-by.ts';
import { quoteKinds, type Rule } from '#analysis/diagnose/rules/rule.ts';
import {
  ANY_PROGRAM as speakers,
  asFallback,
  byMember,
  failure,
} from '#analysis/diagnose/rules/startup/failed-start.ts';
import type { Cause } from '#analysis/findings/cause.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';

// rafthttp/snapshot_sender.go
const NOT_SENT: LogMessage = {
  pattern:
    /^failed to send database snapshot|^database snapshot \[index: \d+, to: (?<peerId>[0-9a-f]+)\] failed to be sent/,
  fields: { peerId: 'remote-peer-id', size: 'size' },
};
const SENT: LogMessage = {
  pattern:
    /^sent database snapshot$|^database snapshot \[index: \d+, to: (?<peerId>[0-9a-f]+)\] sent out/,
  fields: { peerId: 'remote-peer-id' },
};

// v3rpc/maintenance.go, etcdctl and k3s
const NOT_DEFRAGMENTED: LogMessage = {
  pattern: /^failed to defragment(?:$|: | the storage)|[Ff]ailed to defragment etcd/,
  speakers,
};
const DEFRAGMENTED: LogMessage = { pattern: /^finished defragment/ };

const HOST_FAILURES: readonly Cause[] = [
  'disk-full',
  'disk-failing',
  'file-permissions',
  'file-limit',
  'out-of-memory',
];

/** @param damageRules the rules that know the errors inside these messages */
export const snapshotRules = (damageRules: readonly Rule[]): Rule[] => [
  ...[
    failure({
      id: 'snapshot-not-applied',
      cause: 'snapshot-failed',
      // etcdserver/server.go
      messages: [
        {
          pattern:
            /^(?:failed to open snapshot backend|failed to restore mvcc store|restore KV error)/,
          speakers,
        },
      ],
      rivals: { why: 'same-crash', causes: HOST_FAILURES },
    }),
    failure({
      id: 'snapshot-index-mismatch',
      cause: 'snapshot-failed',
      messages: [
        {
          pattern: /^unexpected (?:leader snapshot from outdated|committed entry) index/,
          speakers,
        },
        {
          pattern:
            /^(?:snapshot index |first index of committed entry)\[\d+\] should [<>]=? appliedi/,
          speakers,
        },
      ],
    }),
  ].map((rule) => asFallback(rule, damageRules)),
  {
    id: 'snapshot-not-sent',
    cause: 'snapshot-failed',
    messages: [NOT_SENT, SENT],
    detect: (facts) =>
      [...groupBy(facts.occurrences(NOT_SENT), ({ values }) => values.peerId)].flatMap(
        ([id, all]) => {
          const lines = unresolved(
            all,
            facts.occurrences(SENT).filter(({ values }) => values.peerId === id),
          );
          if (lines.length === 0) return [];
          return {
            member: id && nameOfMember(facts.members, id),
            isCertain: false,
            isSymptom: true,
            evidence: quoteKinds(lines),
            signs: all,
            values: { size: lines[0]?.values['size'] },
          };
        },
      ),
  },
  {
    id: 'defrag-failed',
    cause: 'defrag-failed',
    messages: [NOT_DEFRAGMENTED, DEFRAGMENTED, CONNECTED],
    detect: (facts) =>
      byMember(facts, NOT_DEFRAGMENTED).flatMap((all) => {
        const writer = all[0]?.member;
        const lines = unresolved(all, [
          ...facts.occurrences(DEFRAGMENTED).filter(({ member }) => member === writer),
          // k3s and RKE2 defragment as part of their connection test.
          ...connectionsBeside(
            facts,
            all.filter(({ text }) => text.startsWith('Failed to test')),
          ),
        ]);
        if (lines.length === 0) return [];
        const member = lines.every((one) => facts.isInEtcdLog(one)) ? writer : undefined;
        return { member, isSymptom: true, evidence: quoteKinds(lines), signs: all };
      }),
    rivals: { why: 'same-member', causes: HOST_FAILURES },
  },
];
