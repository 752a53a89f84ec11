/** etcd's request names, as used in the `op` label of `etcd_server_apply_duration_seconds`. */

import type { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';

/** Most frequent first. */
const FIELDS = [
  'put',
  'txn',
  'deleteRange',
  'leaseGrant',
  'leaseRevoke',
  'leaseCheckpoint',
  'compaction',
  'alarm',
  'authenticate',
  'authEnable',
  'authDisable',
  'authUserAdd',
  'authUserDelete',
  'authUserChangePassword',
  'authUserGrantRole',
  'authUserGet',
  'authUserRevokeRole',
  'authUserList',
  'authRoleAdd',
  'authRoleGrantPermission',
  'authRoleGet',
  'authRoleRevokePermission',
  'authRoleDelete',
  'authRoleList',
  'clusterVersionSet',
  'clusterMemberAttrSet',
  'downgradeInfoSet',
] as const;
const NAMES = FIELDS.map((field) => `${field.charAt(0).toUpperCase()}${field.slice(1)}`);

/** Returns a name such as `Put` or `AuthRoleAdd`, or the uppercase method for a v2 request. */
export const operationName = (request: InternalRaftRequest): string =>
  request.v2?.Method ??
  NAMES[FIELDS.findIndex((field) => request[field] !== undefined)] ??
  'unknown';
