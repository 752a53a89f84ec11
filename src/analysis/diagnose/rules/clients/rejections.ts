/** Requests that a working etcd rejects. Usually only the client logs the error. */

import { callsEtcd, mayBeClient } from '#analysis/diagnose/input/client-signs.ts';
import { hasBurst, MINUTE } from '#analysis/diagnose/rules/performance/timing.ts';
import { isFinal } from '#analysis/diagnose/rules/recurring.ts';
import { countOf, firstValues, quoteKinds, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { ANY_PROGRAM as speakers } from '#analysis/diagnose/rules/startup/failed-start.ts';
import type { LogMessage } from '#analysis/logs/messages/log-message.ts';

/** Completes a rule that blames no member. */
const rejection = (rule: Omit<Rule, 'detect'>, isCertain = true): Rule => ({
  ...rule,
  detect: (facts) => {
    const lines = facts.occurrences(...rule.messages);
    if (lines.length === 0) return [];
    return [
      {
        member: undefined,
        isCertain,
        evidence: quoteKinds(lines),
        signs: lines,
        values: firstValues(lines),
      },
    ];
  },
});

const fromClient = (pattern: RegExp): LogMessage => ({ pattern, when: callsEtcd, speakers });

/** Kubernetes restarts such watches routinely, and compacting or hashing too late is harmless. */
const EXPECTED_COMPACTION = /watch chan error|watch of .{1,200} ended|compaction|\bcompact\b|hash/i;

/** mvcc/kvstore.go */
const COMPACTED: LogMessage = {
  pattern: /required revision has been compacted/,
  when: ({ message, fields }) => !EXPECTED_COMPACTION.test(message + fields),
  speakers,
};

export const REJECTION_RULES: readonly Rule[] = [
  rejection({
    id: 'client-v2-missing',
    cause: 'client-api-missing',
    // The v2 API itself returns 404 for a missing key, but with a JSON body.
    messages: [
      fromClient(/(?<=\/v2\b.{0,300})404 page not found/),
      fromClient(/\/v2\/(?:machines|members) HTTP\/1\.1" 404/),
      { pattern: /EtcdException\W{1,4}Bad response : 404 page not found/, speakers },
    ],
  }),
  rejection({
    id: 'client-gateway-missing',
    cause: 'client-api-missing',
    messages: [
      fromClient(
        /(?<=\/v3(?:alpha|beta)?[/:].{0,300})(?:404 page not found|404 Not Found|HTTP\/1\.1" 404|error: 'Not Found)(?<!\/v2\/keys\/.{0,300})/,
      ),
      fromClient(/404 Client Error.{0,300}\/v3(?:alpha|beta)?\//),
      fromClient(/failed to watch data, response code: 404/),
      { pattern: /gRPC gateway is not enabled in etcd/, speakers },
    ],
  }),
  rejection(
    {
      id: 'client-path-missing',
      cause: 'client-api-missing',
      messages: [
        { ...fromClient(/404 page not found|^Not Found$/), fields: { url: 'url' } },
        // client/v2, as in etcdctl and flannel
        { pattern: /response is invalid json\. The endpoint is probably not valid etcd/, speakers },
      ],
    },
    false,
  ),
  rejection({
    id: 'request-too-large',
    cause: 'request-too-large',
    // etcdserver/v3_server.go
    messages: [{ pattern: /(?:etcdserver: |^)request is too large/, speakers }],
  }),
  rejection({
    id: 'request-over-grpc-limit',
    cause: 'request-too-large',
    messages: [
      {
        pattern:
          /message larger than max \((?<size>\d+) vs\.? (?<limit>\d+)\)|message exceeds maximum size/,
        // Every gRPC service has this error. 2 MiB is the default of etcd and its Go client.
        when: (record) =>
          !mayBeClient(record) ||
          callsEtcd(record) ||
          /\betcd\b|vs\. 2097152\)/i.test(record.message + record.fields),
        speakers,
      },
    ],
  }),
  rejection({
    id: 'request-too-many-operations',
    cause: 'request-too-large',
    // v3rpc/key.go
    messages: [{ pattern: /too many operations in txn request/, speakers }],
  }),
  {
    id: 'revision-compacted',
    cause: 'revision-compacted',
    messages: [COMPACTED],
    detect: (facts) => {
      const lines = facts.occurrences(COMPACTED);
      const standsOut =
        3 * countOf(lines) >= facts.logEntries ||
        hasBurst(lines, 10, MINUTE) ||
        lines.some(isFinal);
      if (lines.length === 0 || !standsOut) return [];
      return [{ member: undefined, isSymptom: true, evidence: quoteKinds(lines), signs: lines }];
    },
  },
];
