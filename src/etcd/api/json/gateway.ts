/**
 * Routes and error bodies of the JSON gateway. The prefixes are `/v3` and `/v3beta`; 3.4 and 3.5 do
 * not serve `/v3alpha`.
 */

import { Code, httpStatus, type ApiError } from '#etcd/api/errors.ts';
import { goJsonString } from '#etcd/api/json/encode.ts';
import {
  AuthService,
  ClusterService,
  ElectionService,
  KVService,
  LeaseService,
  LockService,
  MaintenanceService,
  WatchService,
  type Method,
} from '#etcd/api/rpc.ts';

/** Methods by path, without the prefix. All use POST. */
export const GATEWAY_ROUTES: ReadonlyMap<string, Method> = new Map<string, Method>([
  ['/kv/range', KVService.Range],
  ['/kv/put', KVService.Put],
  ['/kv/deleterange', KVService.DeleteRange],
  ['/kv/txn', KVService.Txn],
  ['/kv/compaction', KVService.Compact],
  ['/watch', WatchService.Watch],
  ['/lease/grant', LeaseService.LeaseGrant],
  ['/lease/revoke', LeaseService.LeaseRevoke],
  ['/kv/lease/revoke', LeaseService.LeaseRevoke],
  ['/lease/keepalive', LeaseService.LeaseKeepAlive],
  ['/lease/timetolive', LeaseService.LeaseTimeToLive],
  ['/kv/lease/timetolive', LeaseService.LeaseTimeToLive],
  ['/lease/leases', LeaseService.LeaseLeases],
  ['/kv/lease/leases', LeaseService.LeaseLeases],
  ['/cluster/member/add', ClusterService.MemberAdd],
  ['/cluster/member/remove', ClusterService.MemberRemove],
  ['/cluster/member/update', ClusterService.MemberUpdate],
  ['/cluster/member/list', ClusterService.MemberList],
  ['/cluster/member/promote', ClusterService.MemberPromote],
  ['/maintenance/alarm', MaintenanceService.Alarm],
  ['/maintenance/status', MaintenanceService.Status],
  ['/maintenance/defragment', MaintenanceService.Defragment],
  ['/maintenance/hash', MaintenanceService.Hash],
  ['/maintenance/hashkv', MaintenanceService.HashKV],
  ['/maintenance/snapshot', MaintenanceService.Snapshot],
  ['/maintenance/transfer-leadership', MaintenanceService.MoveLeader],
  ['/maintenance/downgrade', MaintenanceService.Downgrade],
  ['/auth/enable', AuthService.AuthEnable],
  ['/auth/disable', AuthService.AuthDisable],
  ['/auth/status', AuthService.AuthStatus],
  ['/auth/authenticate', AuthService.Authenticate],
  ['/auth/user/add', AuthService.UserAdd],
  ['/auth/user/get', AuthService.UserGet],
  ['/auth/user/list', AuthService.UserList],
  ['/auth/user/delete', AuthService.UserDelete],
  ['/auth/user/changepw', AuthService.UserChangePassword],
  ['/auth/user/grant', AuthService.UserGrantRole],
  ['/auth/user/revoke', AuthService.UserRevokeRole],
  ['/auth/role/add', AuthService.RoleAdd],
  ['/auth/role/get', AuthService.RoleGet],
  ['/auth/role/list', AuthService.RoleList],
  ['/auth/role/delete', AuthService.RoleDelete],
  ['/auth/role/grant', AuthService.RoleGrantPermission],
  ['/auth/role/revoke', AuthService.RoleRevokePermission],
  ['/lock/lock', LockService.Lock],
  ['/lock/unlock', LockService.Unlock],
  ['/election/campaign', ElectionService.Campaign],
  ['/election/proclaim', ElectionService.Proclaim],
  ['/election/leader', ElectionService.Leader],
  ['/election/observe', ElectionService.Observe],
  ['/election/resign', ElectionService.Resign],
]);

/**
 * Returns the method for a full path such as `/v3/kv/put`, or undefined if there is no such route.
 */
export function gatewayMethod(path: string): Method | undefined {
  const route = /^\/v3(?:beta)?(\/.*)$/.exec(path)?.[1];
  return route === undefined ? undefined : GATEWAY_ROUTES.get(route);
}

type Status = Pick<ApiError, 'code' | 'message'>;

/**
 * The gateway variant. 3.4 and 3.5 use grpc-gateway v1, and 3.6 uses v2. Debian builds 3.5 with an
 * early v2, whose JSON has a space after each comma (the library's spacing depends on the build).
 */
export const GATEWAY_RELEASES = ['3.4', '3.5', '3.5 of Debian', '3.6'] as const;
export type GatewayRelease = (typeof GATEWAY_RELEASES)[number];

/** Returns whether the release uses grpc-gateway v2. */
export const isGateway2 = (gateway: GatewayRelease): boolean =>
  gateway === '3.5 of Debian' || gateway === '3.6';

/** Returns the body of a failed unary call, without a trailing newline. */
export function errorBody(error: Status, gateway: GatewayRelease): string {
  const message = goJsonString(error.message);
  switch (gateway) {
    case '3.4':
      return `{"error":${message},"message":${message},"code":${error.code}}`;
    case '3.5':
      return `{"error":${message},"code":${error.code},"message":${message}}`;
    case '3.5 of Debian':
      return `{"code":${error.code}, "message":${JSON.stringify(error.message)}}`;
    case '3.6':
      return `{"code":${error.code},"message":${JSON.stringify(error.message)}}`;
  }
}

/** Maps a gRPC code to an HTTP status. */
export function gatewayStatus(code: number, gateway: GatewayRelease): number {
  if (code === Code.FailedPrecondition && gateway !== '3.4') return 400;
  return code === Code.Canceled && isGateway2(gateway) ? 499 : httpStatus(code);
}

const STATUS_TEXTS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  303: 'See Other',
  304: 'Not Modified',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  408: 'Request Timeout',
  409: 'Conflict',
  410: 'Gone',
  411: 'Length Required',
  412: 'Precondition Failed',
  413: 'Request Entity Too Large',
  415: 'Unsupported Media Type',
  417: 'Expectation Failed',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

/** Returns Go's text for an HTTP status, or '' if it is unknown. */
export const goHttpStatusText = (status: number): string => STATUS_TEXTS[status] ?? '';

/** Returns the last line of a failed stream. Only grpc-gateway v2 ends it with a newline. */
export function streamErrorLine(error: Status, gateway: GatewayRelease): string {
  if (isGateway2(gateway))
    return `{"error":{"code":${error.code},"message":${goJsonString(error.message)}}}\n`;
  const status = gatewayStatus(error.code, gateway);
  return `{"error":{"grpc_code":${error.code},"http_code":${status},"message":${goJsonString(error.message)},"http_status":${goJsonString(goHttpStatusText(status))}}}`;
}

/**
 * Wraps one stream response as `{"result":…}`.
 * @param json the encoded message
 */
export const streamResultLine = (json: string): string => `{"result":${json}}\n`;
