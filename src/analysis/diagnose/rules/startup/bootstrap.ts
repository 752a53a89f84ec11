/** Settings that keep a member without data from forming or joining a cluster. */

import type { Rule } from '#analysis/diagnose/rules/rule.ts';
import { ANY_PROGRAM as speakers, failure } from '#analysis/diagnose/rules/startup/failed-start.ts';
import { MEMBER_URL_RULES } from '#analysis/diagnose/rules/startup/member-urls.ts';

export const BOOTSTRAP_RULES: readonly Rule[] = [
  failure({
    id: 'start-name-not-listed',
    cause: 'bad-config',
    // etcdserver/config.go, and config/config.go since 3.5
    messages: [{ pattern: /couldn't find local name(?: "(?<name>[^"]*)")?/, speakers }],
  }),
  failure({
    id: 'start-peer-url-mismatch',
    cause: 'bad-config',
    // etcdserver/config.go. The last wording is that of 3.2 and early 3.3.
    messages: [
      { pattern: /--initial-cluster has (?<listed>\S+) but missing/, speakers },
      { pattern: /missing from --initial-advertise-peer-urls=(?<advertised>\S+)/, speakers },
      { pattern: /--initial-advertise-peer-urls has (?<advertised>\S+) but missing/, speakers },
      { pattern: /--initial-cluster (?:must include|has) /, speakers },
    ],
  }),
  failure({
    id: 'start-peer-url-unresolved',
    cause: 'bad-config',
    // etcdserver/config.go
    messages: [
      {
        pattern:
          /failed to resolve (?<advertised>https?:\/\/(?<hostName>[\w.-]+):\d+|\S+) to match --initial-cluster/,
        speakers,
      },
    ],
  }),
  failure({
    id: 'start-duplicate-url',
    cause: 'bad-config',
    // etcdserver/config.go and membership/cluster.go
    messages: [{ pattern: / has duplicate url|member exists with identical ID/ }],
  }),
  failure({
    id: 'start-member-count',
    cause: 'bad-config',
    // membership/cluster.go
    messages: [{ pattern: /member count is unequal/, speakers }],
  }),
  ...MEMBER_URL_RULES,
  failure({
    id: 'start-no-cluster-to-join',
    cause: 'bad-config',
    isCertain: false,
    // etcdserver/server.go, and bootstrap.go in 3.6
    messages: [{ pattern: /cannot fetch cluster info from peer urls/, speakers }],
    rivals: { why: 'same-member', causes: ['tls'] },
  }),
  failure({
    id: 'start-bootstrap-method',
    cause: 'bad-config',
    // embed/config.go and etcdserver/config.go
    messages: [
      { pattern: /multiple discovery or bootstrap flags are set/, speakers },
      { pattern: /initial cluster unset and no discovery|discovery URL should not be set/ },
      { pattern: /both (?:v2 discovery settings|--discovery-token and)/ },
    ],
  }),
  failure({
    id: 'start-srv-discovery',
    cause: 'bad-config',
    // embed/config.go. A failed lookup alone is harmless, because etcd tries two services.
    messages: [
      { pattern: /cannot find local etcd member .{0,200} in SRV records/ },
      { pattern: /error setting up initial cluster: .*(?:SRV|_etcd-server)/ },
    ],
  }),
  failure({
    id: 'start-discovery-service',
    cause: 'bad-config',
    // etcdmain/etcd.go with the errors of v2discovery and v3discovery
    messages: [
      { pattern: /failed to \w+ discovery cluster \((?!discovery: found duplicate id)/ },
      { pattern: /^member with duplicated name has|discovery token was already used/ },
      { pattern: /^discovery token \S+ was used, but failed to bootstrap/ },
    ],
  }),
];
