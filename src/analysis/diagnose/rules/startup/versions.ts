/** Binaries that do not fit the data or the cluster. A rolling upgrade only logs warnings. */

import type { Rule } from '#analysis/diagnose/rules/rule.ts';
import {
  ANY_PROGRAM as speakers,
  failure,
  firstThatApplies,
} from '#analysis/diagnose/rules/startup/failed-start.ts';

export const VERSION_RULES: readonly Rule[] = firstThatApplies([
  failure({
    id: 'version-downgrade',
    cause: 'version-mismatch',
    messages: [
      // membership/cluster.go, and version/downgrade.go in 3.6
      {
        pattern: /cluster cannot be downgraded(?: \(current version: (?<version>[\d.]+))?/,
        speakers,
      },
      { pattern: /lower than determined cluster version: (?<clusterVersion>\d+\.\d+)/, speakers },
      {
        pattern: /invalid downgrade; server version is lower/,
        fields: { version: 'current-server-version', clusterVersion: 'determined-cluster-version' },
        speakers,
      },
      // The fields of a zap line whose start was not pasted
      {
        pattern: /"(?<version>[\d.]+)","determined-cluster-version":"(?<clusterVersion>[\d.]+)/,
      },
      // storage/schema in 3.6
      { pattern: /version "(?<clusterVersion>3\.\d+)\.0" is not supported/ },
      { pattern: /^Failed to validate schema: .*(?:not supported|downgrade|storage version)/ },
    ],
  }),
  failure({
    id: 'version-cannot-join',
    cause: 'version-mismatch',
    messages: [
      // etcdserver/server.go and cluster_util.go
      { pattern: /incompatible with current running cluster/, speakers },
      {
        pattern: /^cluster version of remote member is not compatible/,
        fields: { clusterVersion: 'remote-member-cluster-version' },
      },
      { pattern: /^the running cluster version\((?<clusterVersion>[\d.]+)\) is (?:lower|higher)/ },
      // membership/downgrade.go, since 3.5
      { pattern: /server version is not allowed to join when downgrade is enabled/ },
    ],
  }),
  failure({
    id: 'version-peer-rejected',
    cause: 'version-mismatch',
    // rafthttp/http.go, stream.go and util.go
    messages: [
      { pattern: /^request version incompatibility|^failed to check version compatibility/ },
      { pattern: /^failed version compatibility check/ },
      { pattern: /^request sent was ignored .*server version incompatib/ },
    ],
  }),
  failure({
    id: 'version-v2-data',
    // `version-mismatch` means a binary that is too old. Here, `--v2-deprecation` refuses the data.
    cause: 'bad-config',
    // storage/util.go and etcdserver/apply_v2.go in 3.6
    messages: [
      {
        pattern: /illegal v2store content|detected disallowed (?:custom content|v2 WAL)/,
        speakers,
      },
    ],
  }),
]);
