/** The read-only methods. Without `--write` all others are refused. */

import { gatewayMethod } from '#etcd/api/json/gateway.ts';
import {
  AuthService,
  ClusterService,
  KVService,
  LeaseService,
  MaintenanceService,
  WatchService,
} from '#etcd/api/rpc.ts';

const READING: ReadonlySet<string> = new Set(
  [
    KVService.Range,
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

/** Whether a call of a method changes nothing. */
export const isReading = (method: string): boolean => READING.has(method);

/** The same for a POST to a path of the JSON gateway. */
export const isReadingPath = (path: string): boolean => isReading(gatewayMethod(path)?.path ?? '');
