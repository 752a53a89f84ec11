/**
 * Looks up etcd's RPC methods by gRPC path (`/etcdserverpb.KV/Put`). Clients use the path to
 * address a call, and members to find its handler. The typed per-service tables are generated.
 */

import {
  AuthService,
  ClusterService,
  ElectionService,
  KVService,
  LeaseService,
  LockService,
  MaintenanceService,
  WatchService,
} from '#etcd/api/gen/services.ts';
import type { MessageCodec } from '#etcd/api/wire.ts';

export {
  AuthService,
  ClusterService,
  ElectionService,
  KVService,
  LeaseService,
  LockService,
  MaintenanceService,
  WatchService,
};

export type MethodKind = 'unary' | 'server-stream' | 'bidi';

/** An RPC method. Generated entries such as `KVService.Put` supply the message types. */
export interface Method<Request = unknown, Response = unknown> {
  readonly path: string;
  readonly kind: MethodKind;
  readonly request: MessageCodec<Request>;
  readonly response: MessageCodec<Response>;
  /** Full message names, used as keys in the schema tables. */
  readonly requestType: string;
  readonly responseType: string;
}

const SERVICES: readonly Readonly<Record<string, Method>>[] = [
  KVService,
  WatchService,
  LeaseService,
  ClusterService,
  MaintenanceService,
  AuthService,
  LockService,
  ElectionService,
];

/** All methods by path, in service order. */
export const METHODS: ReadonlyMap<string, Method> = new Map(
  SERVICES.flatMap((service) =>
    Object.values(service).map((method) => [method.path, method] as const),
  ),
);

/**
 * Returns the method for a path, or undefined if etcd has none (gRPC then responds with
 * Unimplemented, code 12).
 */
export const methodByPath = (path: string): Method | undefined => METHODS.get(path);
