/** The read-only methods. For a real cluster, all others are rejected without `--write`. */

import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import {
  AuthService,
  ClusterService,
  KVService,
  LeaseService,
  MaintenanceService,
  WatchService,
} from '#etcd/api/rpc.ts';

const READ_ONLY_METHODS: ReadonlySet<string> = new Set(
  [
    KVService.Range,
    KVService.RangeStream,
    WatchService.Watch,
    LeaseService.LeaseLeases,
    LeaseService.LeaseTimeToLive,
    ClusterService.MemberList,
    MaintenanceService.Status,
    AuthService.Authenticate,
    AuthService.AuthStatus,
    AuthService.UserList,
    AuthService.UserGet,
    AuthService.RoleList,
    AuthService.RoleGet,
  ].map(({ path }) => path),
);

/** Returns whether a method is read-only. */
export const isReadOnlyMethod = (method: string): boolean => READ_ONLY_METHODS.has(method);

/** Returns whether a POST to this JSON gateway path is read-only. */
export const isReadOnlyPath = (path: string): boolean =>
  isReadOnlyMethod(gatewayMethod(path)?.path ?? '');
