/** etcd's names of the requests in its log, as the label `op` of `etcd_server_apply_duration_seconds` has them. */

import type { InternalRaftRequest } from '#etcd/api/gen/raft-internal.ts';

/** The frequent ones first. */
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

/** `Put`, `AuthRoleAdd`; of the v2 store its method, in capitals. */
export const operationName = (request: InternalRaftRequest): string =>
  request.v2?.Method ??
  NAMES[FIELDS.findIndex((field) => request[field] !== undefined)] ??
  'unknown';
